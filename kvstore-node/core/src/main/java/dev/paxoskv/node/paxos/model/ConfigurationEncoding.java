package dev.paxoskv.node.paxos.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of a {@link Configuration} in entries, in the genesis and in the data directory. Fields that are newer
 * than the base level follow the members, and only if they have a value. So a base configuration has exactly one format,
 * which every version reads.
 */
final class ConfigurationEncoding {
    private static final byte LEARNER = 0;
    private static final byte VOTER = 1;
    private static final byte DEMOTED = 2;

    private static final int NOT_RESERVED = 0;
    private static final int RESERVED_LEARNER = 1;
    private static final int RESERVED_VOTER = 2;

    private ConfigurationEncoding() {}

    static byte[] encode(Configuration configuration) {
        List<byte[]> fields = new ArrayList<>();
        int size = Long.BYTES + Integer.BYTES;
        for (Member member : configuration.members()) {
            for (String text : texts(member)) {
                byte[] field = text.getBytes(StandardCharsets.UTF_8);
                fields.add(field);
                size += Integer.BYTES + field.length;
            }
            size += Long.BYTES + 1;
        }
        byte[] reservations = reservations(configuration.members());
        size += reservations.length;
        boolean extended = reservations.length > 0
                || configuration.featureLevel() != Configuration.BASE_LEVEL
                || !configuration.removed().isEmpty();
        if (extended) {
            size += 2 * Integer.BYTES + Long.BYTES * configuration.removed().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size).putLong(configuration.epoch());
        out.putInt(configuration.members().size());
        int next = 0;
        for (Member member : configuration.members()) {
            out.putLong(member.id().value()).put(role(member));
            for (int i = 0; i < texts(member).size(); i++) {
                byte[] field = fields.get(next++);
                out.putInt(field.length).put(field);
            }
        }
        if (extended) {
            out.putInt(configuration.featureLevel());
            out.putInt(configuration.removed().size());
            configuration.removed().forEach(id -> out.putLong(id.value()));
        }
        return out.put(reservations).array();
    }

    private static byte role(Member member) {
        return member.role() == Member.Role.VOTER ? VOTER : member.demoted() ? DEMOTED : LEARNER;
    }

    /** The reservation and the client URLs of each member; nothing if no member has either. */
    private static byte[] reservations(List<Member> members) {
        if (members.stream()
                .allMatch(member ->
                        member.reservation() == null && member.clientUrls().isEmpty())) {
            return new byte[0];
        }
        List<byte[]> parts =
                members.stream().map(ConfigurationEncoding::reservation).toList();
        ByteBuffer out =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(out::put);
        return out.array();
    }

    private static byte[] reservation(Member member) {
        List<byte[]> urls = member.clientUrls().stream()
                .map(url -> url.getBytes(StandardCharsets.UTF_8))
                .toList();
        int urlBytes = urls.stream().mapToInt(url -> Integer.BYTES + url.length).sum();
        Member.Reservation reserved = member.reservation();
        int kind = reserved == null ? NOT_RESERVED : reserved.asVoter() ? RESERVED_VOTER : RESERVED_LEARNER;
        ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + urlBytes);
        out.put((byte) kind).putLong(member.directory().value()).putInt(urls.size());
        urls.forEach(url -> out.putInt(url.length).put(url));
        return out.array();
    }

    private static Member withReservation(Member member, ByteBuffer in) {
        int kind = in.get();
        MemberId directory = new MemberId(in.getLong());
        int count = in.getInt();
        if (kind < NOT_RESERVED || kind > RESERVED_VOTER || count < 0 || count > Member.MAX_CLIENT_URLS) {
            throw new IllegalArgumentException("a member cannot have reservation " + kind + " and " + count + " URLs");
        }
        List<String> urls = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            urls.add(text(in));
        }
        return member.with(
                urls, kind == NOT_RESERVED ? null : new Member.Reservation(directory, kind == RESERVED_VOTER));
    }

    static Configuration decode(ByteBuffer in) {
        long epoch = in.getLong();
        int count = in.getInt();
        if (count < 0 || count > Configuration.MAX_MEMBERS) {
            throw new IllegalArgumentException("a configuration cannot have " + count + " members");
        }
        List<Member> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            MemberId id = new MemberId(in.getLong());
            byte kind = in.get();
            Member.Role role = kind == VOTER ? Member.Role.VOTER : Member.Role.LEARNER;
            members.add(new Member(id, text(in), role, text(in), text(in), text(in), List.of(), null, kind == DEMOTED));
        }
        return in.hasRemaining() ? extended(epoch, members, in) : new Configuration(epoch, members);
    }

    private static Configuration extended(long epoch, List<Member> members, ByteBuffer in) {
        int featureLevel = in.getInt();
        int count = in.getInt();
        if (count < 0 || count > Configuration.MAX_REMOVED) {
            throw new IllegalArgumentException("a configuration cannot remember " + count + " removed members");
        }
        List<MemberId> removed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            removed.add(new MemberId(in.getLong()));
        }
        if (in.hasRemaining()) {
            members.replaceAll(member -> withReservation(member, in));
        }
        return new Configuration(epoch, members, removed, featureLevel);
    }

    private static List<String> texts(Member member) {
        return List.of(member.name(), member.peerAddress(), member.httpAddress(), member.grpcAddress());
    }

    private static String text(ByteBuffer in) {
        return new String(EntryEncoding.bytes(in), StandardCharsets.UTF_8);
    }
}
