package dev.vedette.store.family.server;

/** Locale-independent number formatting for INFO and the human-readable reports. */
final class ReadableNumbers {

    private ReadableNumbers() {}

    /** Formats a byte count with a unit, such as 943.30K. */
    static String human(long bytes) {
        String units = "BKMGTP";
        int unit = 0;
        double value = bytes;
        while (value >= 1024 && unit < units.length() - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + "B" : fixed(value, 2) + units.charAt(unit);
    }

    /** Formats a number with a fixed number of decimals. */
    static String fixed(double value, int digits) {
        long scale = 1;
        for (int i = 0; i < digits; i++) {
            scale *= 10;
        }
        long scaled = Math.round(Math.abs(value) * scale);
        String fraction = Long.toString(scaled % scale);
        return (value < 0 && scaled > 0 ? "-" : "") + scaled / scale + "." + "0".repeat(digits - fraction.length())
                + fraction;
    }

    /** Formats a number with up to six decimals and no trailing zeros. */
    static String shortest(double value) {
        String text = fixed(value, 6);
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end);
    }
}
