package dev.paxoskv.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

class EtcdJsonDialectTest {
    @Test
    void translatesOperationsForTheJsonGateway() {
        EtcdJsonDialect dialect = new EtcdJsonDialect();
        BenchOperation get = new BenchOperation.Get(new byte[] {'k'}, false);

        HttpDialect.Request put = dialect.request(new BenchOperation.Put(new byte[] {'k'}, new byte[] {(byte) 0xff}));

        assertThat(put.uri()).isEqualTo("/v3/kv/put");
        assertThat(put.body().toString()).isEqualTo("{\"key\":\"aw==\",\"value\":\"/w==\"}");
        assertThat(dialect.errorIn(get, 200, Buffer.buffer("{\"header\":{}}"))).isEqualTo("key is missing");
        assertThat(dialect.errorIn(get, 503, Buffer.buffer())).isEqualTo("HTTP 503");
    }
}
