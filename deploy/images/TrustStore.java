import java.security.cert.Certificate;

/** Writes the PEM certificates of standard input to the named file, in the format of Java's {@code cacerts}. */
void main(String[] arguments) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(System.in)) {
        store.setCertificateEntry("authority-" + store.size(), authority);
    }
    if (store.size() == 0) {
        throw new IOException("standard input has no certificate");
    }
    try (OutputStream file = Files.newOutputStream(Path.of(arguments[0]))) {
        store.store(file, "changeit".toCharArray());
    }
}
