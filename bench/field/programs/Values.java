import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/** Values like JSON: repeated keys, and ids that do not compress. */
final class Values {
    static byte[] of(int bytes) {
        var random = ThreadLocalRandom.current();
        StringBuilder text = new StringBuilder(bytes + 100);
        while (text.length() < bytes) {
            text.append("{\"id\":\"").append(Long.toHexString(random.nextLong())).append("\",\"host\":\"node-").append(random.nextInt(200))
                .append("\",\"state\":\"active\",\"offset\":").append(random.nextInt(1 << 30)).append("},");
        }
        return Arrays.copyOf(text.toString().getBytes(StandardCharsets.ISO_8859_1), bytes);
    }
}
