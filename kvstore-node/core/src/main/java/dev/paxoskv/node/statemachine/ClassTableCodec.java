package dev.paxoskv.node.statemachine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The classes in bytes, before those of {@link QuotaTableCodec}. A state without classes consists of the latter alone, which
 * versions without classes can read.
 */
final class ClassTableCodec {
    /** The first byte; the other tables use other ones. */
    private static final int WITH_CLASSES = 20;

    private ClassTableCodec() {}

    static BinaryWriter encode(ClassTable classes, BinaryWriter others) {
        List<RequestClass> all = classes.state().all();
        if (all.isEmpty()) {
            return others;
        }
        BinaryWriter out = new BinaryWriter().putByte(WITH_CLASSES).putVarint(all.size());
        for (RequestClass rule : all) {
            out.putBytes(rule.name().getBytes(UTF_8));
            for (List<String> names : List.of(rule.users(), rule.roles())) {
                out.putVarint(names.size());
                names.forEach(name -> out.putBytes(name.getBytes(UTF_8)));
            }
            out.putVarint(rule.prefixes().size());
            rule.prefixes().forEach(out::putBytes);
            out.putVarint(rule.weight()).putVarint(rule.maxRequestsPerSecond()).putVarint(rule.maxBytesPerSecond());
        }
        return out.putBytesOf(others);
    }

    /** Reads the classes into the table. Returns the bytes that follow. */
    static byte[] decode(byte[] bytes, ClassTable into) {
        if (bytes.length == 0 || bytes[0] != WITH_CLASSES) {
            return bytes;
        }
        BinaryReader in = new BinaryReader(bytes, "classes of requests");
        in.getByte();
        into.replace(list(in, ClassTableCodec::rule));
        byte[] others = in.getBytes();
        in.requireEnd();
        return others;
    }

    private static RequestClass rule(BinaryReader in) {
        RequestClass rule = new RequestClass(
                text(in),
                list(in, ClassTableCodec::text),
                list(in, ClassTableCodec::text),
                list(in, BinaryReader::getBytes),
                Math.clamp(in.getVarint(), 0, Integer.MAX_VALUE),
                in.getVarint(),
                in.getVarint());
        String problem = rule.problem();
        if (problem != null) {
            throw in.damaged(problem);
        }
        return rule;
    }

    private static String text(BinaryReader in) {
        return new String(in.getBytes(), UTF_8);
    }

    private static <T> List<T> list(BinaryReader in, Function<BinaryReader, T> element) {
        List<T> all = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            all.add(element.apply(in));
        }
        return all;
    }
}
