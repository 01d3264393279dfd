package dev.paxoskv.node.faults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command for a data directory that a node has advised, as somebody runs it who skips the conditions around it. */
record AdvisedCommand(List<String> words) {
    private static final Pattern QUOTED = Pattern.compile("'paxoskv ((?:recover|readmit)[^']*)'");
    private static final String KEEP_MEMBERS = "--keep-members";

    static List<AdvisedCommand> in(String advice) {
        return QUOTED.matcher(advice)
                .results()
                .map(found -> found.group(1).replace(" --data-dir DIR", ""))
                .flatMap(line -> line.startsWith("recover") && advice.contains(KEEP_MEMBERS)
                        ? Stream.of(line + " " + KEEP_MEMBERS, line)
                        : Stream.of(line))
                .distinct()
                .map(line -> new AdvisedCommand(List.of(line.split(" ", -1))))
                .toList();
    }

    boolean isRecovery() {
        return words.getFirst().equals("recover");
    }

    /** Adds the directory, and each option that a refusal would name. */
    String[] completed(Path directory, String cluster) {
        List<String> all = new ArrayList<>(words);
        all.add("--data-dir=" + directory);
        if (isRecovery()) {
            all.add("--acknowledge-data-loss=" + cluster);
        }
        if (words.contains(KEEP_MEMBERS)) {
            all.add("--allow-rolled-back");
        }
        return all.toArray(String[]::new);
    }
}
