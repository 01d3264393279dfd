package dev.paxoskv.node.server.api.decisions;

/** Who sends a request. */
enum Caller {
    WHILE_DISABLED(0, ""),
    WITHOUT_LOGIN(1, ""),
    FORGED_TOKEN(1, ""),
    WRONG_PASSWORD(1, "root"),
    ROOT(2, "root"),
    READER(3, "reader"),
    WRITER(4, "writer"),
    WITHOUT_ROLES(5, "guest");

    static final String PASSWORD = "secret";

    private final int column;
    private final String user;

    Caller(int column, String user) {
        this.column = column;
        this.user = user;
    }

    /** The place of this caller's decision in a {@link Row}. */
    int column() {
        return column;
    }

    /** Empty if the caller has no user name and password. */
    String user() {
        return user;
    }

    String password() {
        return this == WRONG_PASSWORD ? "wrong" : PASSWORD;
    }

    /** Returns what all doors must decide; {@code -} if they may differ. */
    String expected(Row row) {
        String decision = row.decisions().get(column);
        if (this == WRONG_PASSWORD) {
            return "login_failed";
        }
        return this == FORGED_TOKEN && decision.equals("login_required") ? "invalid_token" : decision;
    }
}
