package dev.paxoskv.operator.users;

import static java.util.Objects.requireNonNullElse;

import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.api.v1alpha1.ClassSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.util.List;

/** Applies {@code spec.classes} to the members. */
@Singleton
public final class ClassKeeper {

    private final NodeAdmin admin;

    @Inject
    public ClassKeeper(NodeAdmin admin) {
        this.admin = admin;
    }

    /** Sets the classes that differ, and only then removes the others, so that a renamed class keeps its limits. */
    public Reply keep(List<ClassSpec> spec, NodeAddress member) {
        List<ClassRule> present = admin.classes(member).orElse(null);
        if (present == null) {
            return Reply.rejected("cannot read the classes of the cluster: the member does not answer");
        }
        Reply firstFailure = Reply.DONE;
        for (ClassSpec each : spec) {
            Reply reply = set(each, present, member);
            if (!reply.done() && firstFailure.done()) {
                firstFailure = Reply.rejected("cannot set the class " + each.name() + ": " + reply.text());
            }
            if (!reply.done() && admin.classes(member).isEmpty()) {
                break; // the member no longer answers
            }
        }
        if (!firstFailure.done()) {
            return firstFailure;
        }
        List<String> listed = spec.stream().map(ClassSpec::name).toList();
        for (ClassRule each : present) {
            Reply reply = listed.contains(each.name()) ? Reply.DONE : admin.removeClass(member, each.name());
            if (!reply.done()) {
                return Reply.rejected("cannot remove the class " + each.name() + ": " + reply.text());
            }
        }
        return Reply.DONE;
    }

    private Reply set(ClassSpec spec, List<ClassRule> present, NodeAddress member) {
        if (bytesPerSecond(spec).bitLength() >= Long.SIZE) {
            return Reply.rejected(
                    "maxBytesPerSecond " + spec.maxBytesPerSecond() + " is too large; omit it for no limit");
        }
        ClassRule desired = desired(spec);
        return present.contains(desired) ? Reply.DONE : admin.setClass(member, desired);
    }

    private static ClassRule desired(ClassSpec spec) {
        List<String> prefixes = requireNonNullElse(spec.prefixes(), List.of());
        return new ClassRule(
                spec.name(),
                requireNonNullElse(spec.users(), List.of()),
                requireNonNullElse(spec.roles(), List.of()),
                prefixes.stream().map(Bytes::of).toList(),
                requireNonNullElse(spec.weight(), ClassSpec.DEFAULT_WEIGHT),
                requireNonNullElse(spec.maxRequestsPerSecond(), 0L),
                bytesPerSecond(spec).longValueExact());
    }

    private static BigInteger bytesPerSecond(ClassSpec spec) {
        return new Quantity(requireNonNullElse(spec.maxBytesPerSecond(), "0"))
                .getNumericalAmount()
                .toBigInteger();
    }
}
