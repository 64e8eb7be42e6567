package io.delayline.sim.used;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a command has said.
 *
 * @param subject the messages that the question was about, oldest first
 * @param statements in any order, and in the words that {@link Question} gives
 * @param notes its warnings, and the reasons for which it calls itself incomplete
 */
record Answer(
    Question question,
    Instant at,
    List<PlannedMessage> subject,
    List<String> statements,
    List<String> notes) {
  /** A question, with the statements of its answer. */
  enum Question {
    /** {@code ID@DUE STATE} for each message of the id. */
    FIND_BY_ID,
    /** {@code ID@DUE STATE} of the one message. */
    FIND_BY_DUE_TIME,
    /** {@code ID@DUE STATE} of the one message. */
    FIND_BY_POSITION,
    /** {@code ID@DUE} for each message on all pages. */
    PENDING,
    /** {@code ID@DUE} for each message, and for each series' first occurrence after its skips. */
    EXPORT,
    /** The total. */
    BACKLOG,
    /** The result for one id. */
    CANCEL,
    /** The number of records that one line would send. */
    SEND_IF_ABSENT,
    /** The number of records that one line would send. */
    SEND_IF_PENDING,
    /** The number of records that an export would send to its own installation with --if-absent. */
    SEND_EXPORT
  }

  /** An invalid record has no due time. */
  static String name(String id, @Nullable Instant due) {
    return due == null ? id : id + "@" + due;
  }
}
