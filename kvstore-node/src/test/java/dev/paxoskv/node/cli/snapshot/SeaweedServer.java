package dev.paxoskv.node.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The S3 server of SeaweedFS, with the bucket {@code backups}. It checks signatures. */
public final class SeaweedServer implements AutoCloseable {
    private static final String BUCKET = "backups";

    private final Process process;
    private final String url;

    /** Creates and lists what the commands cannot. */
    private final S3Client client;

    public SeaweedServer(Path directory) throws IOException {
        Path users = Files.writeString(directory.resolve("users.json"), """
            {"identities": [{"name": "backup", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "id", "secretKey": "secret"}]}]}
            """);
        List<NodePorts> ports = NodePorts.free(3);
        url = "http://127.0.0.1:" + ports.get(2).peer();
        this.process = new ProcessBuilder(
                        "weed",
                        "server",
                        "-dir=" + Files.createDirectory(directory.resolve("data")),
                        "-ip=127.0.0.1",
                        "-ip.bind=127.0.0.1",
                        "-master.volumeSizeLimitMB=64",
                        "-master.port=" + ports.get(0).peer(),
                        "-master.port.grpc=" + ports.get(0).http(),
                        "-volume.port=" + ports.get(0).grpc(),
                        "-volume.port.grpc=" + ports.get(1).peer(),
                        "-volume.preStopSeconds=0",
                        "-filer.port=" + ports.get(1).http(),
                        "-filer.port.grpc=" + ports.get(1).grpc(),
                        "-s3",
                        "-s3.config=" + users,
                        "-s3.port=" + ports.get(2).peer(),
                        "-s3.port.grpc=" + ports.get(2).http(),
                        "-s3.port.iceberg=0")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile())
                .start();
        this.client = S3Client.builder()
                .endpointOverride(URI.create(url))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
                .build();
        Await.until("the S3 server creates a bucket", TestCluster.PATIENCE, this::createBucket);
        BucketSettings.use(url);
    }

    /** The environment with which another process uses this server. */
    public Map<String, String> variables() {
        return Map.of(
                "AWS_ENDPOINT_URL_S3", url,
                "AWS_REGION", "us-east-1",
                "AWS_ACCESS_KEY_ID", "id",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    /** Freezes the server while an action runs, so that requests get no answer. */
    public void whileFrozen(Runnable action) {
        String pid = Long.toString(process.pid());
        assertThat(Commands.succeeds("kill", "-STOP", pid)).isTrue();
        try {
            action.run();
        } finally {
            boolean _ = Commands.succeeds("kill", "-CONT", pid);
        }
    }

    private boolean createBucket() {
        try {
            var _ = client.createBucket(request -> request.bucket(BUCKET));
            return true;
        } catch (SdkException notReady) {
            return false;
        }
    }

    /** The number of uploads that were neither completed nor aborted. */
    int openUploads() {
        return client.listMultipartUploads(request -> request.bucket(BUCKET))
                .uploads()
                .size();
    }

    @Override
    public void close() {
        BucketSettings.clear();
        client.close();
        process.destroyForcibly(); // its data is discarded, so a graceful shutdown would only take time
        try {
            int _ = process.waitFor();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
