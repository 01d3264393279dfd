package dev.paxoskv.node.platform.tls;

import java.security.cert.X509Certificate;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** The common name (CN) in the subject of a certificate; empty if it has none. */
public final class CommonName {
    private CommonName() {}

    public static String of(X509Certificate certificate) {
        return in(certificate.getSubjectX500Principal().getName());
    }

    /** The most specific common name, like etcd: the last one, because {@link LdapName} begins at the end of the text. */
    public static String in(String subject) {
        try {
            String found = "";
            for (Rdn part : new LdapName(subject).getRdns()) {
                if (part.size() == 0) {
                    return ""; // a comma at the end
                }
                Attribute name = part.toAttributes().get("CN");
                found = name == null ? found : String.valueOf(name.get());
            }
            return found;
        } catch (NamingException | RuntimeException unreadable) { // the latter for a lone #
            return "";
        }
    }
}
