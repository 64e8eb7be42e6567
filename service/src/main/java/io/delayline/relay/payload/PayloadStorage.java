package io.delayline.relay.payload;

/** The write, load and delete sides of one chunk store. */
public record PayloadStorage(PayloadWriter writer, PayloadLoader loader, PayloadDeleter deleter) {}
