package dev.paxoskv.node.tools.desired;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Reads a JSON object. A number or a literal keeps its spelling. */
record JsonObjectSource(JsonParser parser, DesiredKeys keys) {

    void read() throws IOException {
        if (parser.nextToken() == null) {
            return;
        }
        if (!parser.isExpectedStartObjectToken()) {
            throw keys.invalid(line(), "expected a JSON object with names and values");
        }
        Tree.Folder root = folder(1);
        if (parser.nextToken() != null) {
            throw keys.invalid(line(), "more text follows the object; if this is an export, add --format jsonl");
        }
        root.flatten();
    }

    private Tree.Folder folder(int depth) throws IOException {
        keys.requireDepth(line(), depth);
        Tree.Folder folder = new Tree.Folder(keys);
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            long line = line();
            byte[] name = keys.bytesOf(parser.currentName(), line);
            JsonToken start = parser.nextToken();
            if (start == JsonToken.START_ARRAY) {
                throw keys.invalid(
                        line, "a list is neither a key nor a value; write it as a string, or give each item a name");
            }
            folder.add(
                    name,
                    start.isStructStart() ? folder(depth + 1) : new Tree.Leaf(keys.bytesOf(parser.getText(), line)),
                    line);
        }
        return folder;
    }

    private long line() {
        return parser.currentTokenLocation().getLineNr();
    }
}
