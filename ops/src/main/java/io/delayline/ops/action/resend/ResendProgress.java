package io.delayline.ops.action.resend;

/** How many of the selected dead letters a resend has handled. */
public record ResendProgress(int total, int sent, int failed) {}
