package dev.paxoskv.node.undo;

import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.tools.undo.PlanFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The reader of the file that {@code revert --resume} gets. */
public final class PlanTargets {
    private PlanTargets() {}

    public static List<FuzzTarget> all() {
        try {
            Path file = Files.createTempFile("fuzzed", ".plan");
            file.toFile().deleteOnExit();
            try (PlanFile.Writer plan = new PlanFile.Writer(file, "cluster")) {
                plan.add(new Step(new byte[] {'a'}, new byte[] {1, 2}, 0, true));
                plan.add(new Step(new byte[] {'b'}, null, 7, false));
                plan.finish(true);
            }
            byte[] plain = Files.readAllBytes(file);
            PlanFile.Anchor anchor = new PlanFile.Anchor(new byte[] {'b'}, new byte[] {3}, 7, 1);
            try (PlanFile.Writer plan = new PlanFile.Writer(file, "cluster", anchor)) {
                plan.add(0, List.of(new Step(new byte[] {'a'}, new byte[] {1, 2}, 0, true)));
                plan.add(1, List.of(new Step(anchor.key(), anchor.value(), 0, true)));
                plan.finish(true);
            }
            return List.of(new FuzzTarget(
                    "plan of a revert",
                    List.of(plain, Files.readAllBytes(file)),
                    Set.of(IOException.class),
                    input -> PlanFile.open(Files.write(file, input)).close()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
