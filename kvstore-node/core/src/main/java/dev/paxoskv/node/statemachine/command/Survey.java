package dev.paxoskv.node.statemachine.command;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a cut-over has found etcd and its clients. The cluster only keeps it for later commands.
 *
 * @param host the name of the machine from which the addresses were tried
 */
public record Survey(String host, List<Member> members, List<String> clientAddresses) {
    public static final Survey NONE = new Survey("", List.of(), List.of());

    private static final int MOST_ITEMS = 256;
    private static final int LONGEST_TEXT = 300;

    /**
     * A member of etcd.
     *
     * @param ownUrls refuse connections once it has stopped
     */
    public record Member(long id, List<String> clientUrls, List<String> ownUrls) {}

    boolean fits() {
        List<String> texts = new ArrayList<>(clientAddresses);
        texts.add(host);
        for (Member member : members) {
            texts.addAll(member.clientUrls());
            texts.addAll(member.ownUrls());
        }
        return members.size() + texts.size() <= MOST_ITEMS
                && texts.stream().allMatch(text -> text.length() <= LONGEST_TEXT);
    }
}
