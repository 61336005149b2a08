package plane;

import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.UUID;

/** Decides the result of `UUID.randomUUID` in this process, so that a new member gets the same id from Kafka and from the model. */
public final class Draws extends SecureRandomSpi {
    static UUID next = new UUID(0, 0);

    static void install() {
        var provider = new Provider("plane", "1", "the ids of members") {};
        provider.put("SecureRandom.plane", Draws.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    @Override
    protected void engineNextBytes(byte[] bytes) {
        byte[] own = ByteBuffer.allocate(16).putLong(next.getMostSignificantBits()).putLong(next.getLeastSignificantBits()).array();
        System.arraycopy(own, 0, bytes, 0, Math.min(own.length, bytes.length));
    }

    @Override
    protected void engineSetSeed(byte[] seed) {}

    @Override
    protected byte[] engineGenerateSeed(int count) {
        return new byte[count];
    }
}
