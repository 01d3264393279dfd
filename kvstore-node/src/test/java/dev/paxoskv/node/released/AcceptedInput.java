package dev.paxoskv.node.released;

import dev.paxoskv.node.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of input that releases accepted, and the files that they name. */
final class AcceptedInput {
    private AcceptedInput() {}

    /** Returns the cells of each row after the release. */
    static Stream<List<String>> rows(String table) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/released/accepted-" + table + ".txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> Stream.of(line.split("\\|", -1))
                        .skip(1)
                        .map(cell -> cell.strip().translateEscapes())
                        .toList());
    }

    /** Reads variables without their prefix, in which {@code @} stands for the directory with the files. */
    static Map<String, String> variables(String cell, Path files) {
        return words(cell).stream()
                .map(word -> word.replace("@", files.toString()).split("=", 2))
                .collect(Collectors.toMap(pair -> "PAXOSKV_" + pair[0], pair -> pair[1]));
    }

    /** Splits at the spaces outside of quotes. */
    static List<String> words(String line) {
        return Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^ ])+")
                .matcher(line)
                .results()
                .map(word -> word.group().replaceFirst("^(['\"])(.*)\\1$", "$2"))
                .toList();
    }

    static void writeFiles(Path files) throws IOException {
        TestCertificates node = TestCertificates.NODE;
        String cut = "-----BEGIN CERTIFICATE-----\nMIIB";
        Files.copy(node.certificate(), files.resolve("node.pem"));
        Files.copy(node.key(), files.resolve("key.pem"));
        Files.copy(node.authority(), files.resolve("ca.pem"));
        Files.writeString(files.resolve("cut-node.pem"), Files.readString(node.certificate()) + cut);
        Files.writeString(files.resolve("cut-ca.pem"), Files.readString(node.authority()) + cut);
        Files.writeString(
                files.resolve("twice.json"),
                "[{\"data\": \"first\", \"data\": \"second\", \"rpc\": \"localhost:3000\"}]");
    }
}
