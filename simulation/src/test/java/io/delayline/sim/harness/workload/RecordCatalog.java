package io.delayline.sim.harness.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.feature.tier.SliceReader;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SliceReference;
import io.delayline.sim.harness.fake.SimDynamoTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Generates record ids and values, and identifies the records in a bundle without using a replica.
 */
public final class RecordCatalog {
  private static final String PREFIX = "r";

  /** Larger than a small record, and far smaller than a real chunk. */
  private static final int CHUNK_BYTES = 600;

  private static final int HUGE_CHUNK_BYTES = 390_000;

  private static final Pattern GENERATED_ID = Pattern.compile(PREFIX + "\\d{1,7}(#\\d+)?");

  private final BundleCodec codec = new BundleCodec();
  private final Map<String, Integer> replacements = new HashMap<>();
  private final Map<String, Integer> origins = new HashMap<>();
  private final Map<RecordOrigin, Integer> written = new HashMap<>();
  private final FakeObjectStore intactObjects = new FakeObjectStore();
  private final Set<Integer> small = new HashSet<>();
  private final Map<Integer, byte[]> values = new HashMap<>();
  private int randomValueBytes;
  private int largeInterval;
  private int chunkBytes = CHUNK_BYTES;

  /** Makes every n-th record too large for a bundle, by shrinking the chunk size. */
  public void useLargeRecords(int each, SimDynamoTable table) {
    largeInterval = each;
    table.chunkBytes(chunkBytes);
  }

  /**
   * Like {@link #useLargeRecords} with full-size chunks, so a few records fill the minimum memory.
   */
  public void useHugeRecords(int each, SimDynamoTable table) {
    chunkBytes = HUGE_CHUNK_BYTES;
    useLargeRecords(each, table);
  }

  /** Gives every record an incompressible value of this size. */
  public void useRandomValues(int bytes) {
    randomValueBytes = bytes;
  }

  /** Gives a record a value of this size that compresses to almost nothing. */
  public void useZeros(int number, int bytes) {
    useValue(number, new byte[bytes]);
  }

  public void useValue(int number, byte[] value) {
    values.put(number, value);
  }

  /** Every object as it was written, to identify the records behind a reference. */
  public FakeObjectStore intactObjects() {
    return intactObjects;
  }

  public boolean isLarge(int number) {
    return largeInterval > 0 && number % largeInterval == 0 && !small.contains(number);
  }

  /** Exempts a record from {@link #useLargeRecords}. */
  public void keepSmall(int number) {
    small.add(number);
  }

  /** The value that a record is produced with, and must arrive with. */
  public byte[] value(int number) {
    if (values.containsKey(number)) {
      return values.get(number).clone();
    }
    if (randomValueBytes > 0) {
      return SampleMessages.random(new Random(number), randomValueBytes);
    }
    if (!isLarge(number)) {
      return ("value of " + number).getBytes(UTF_8);
    }
    byte[] value = new byte[chunkBytes + number * 97 % (3 * chunkBytes)];
    new SplittableRandom(number).nextBytes(value);
    return value;
  }

  /** The id that a record is produced with. */
  public static String id(int number) {
    return PREFIX + number;
  }

  /** Registers a record whose id is not its number, such as a replacement. */
  public void registerReplacement(String id, Instant due, int number) {
    replacements.put(id + "@" + due.toEpochMilli(), number);
  }

  /**
   * Registers a record that only its origin identifies, because others share its id and due time.
   */
  public void registerOrigin(RecordOrigin origin, int number) {
    origins.put(origin.toString(), number);
  }

  public Optional<Integer> numberByOrigin(String origin) {
    return Optional.ofNullable(origins.get(origin));
  }

  /** Notes where a record is in its delay topic. */
  public void written(RecordOrigin origin, int number) {
    written.put(origin, number);
  }

  public Optional<Integer> numberAt(RecordOrigin origin) {
    return Optional.ofNullable(written.get(origin));
  }

  public int number(DelayedMessage message) {
    if (WaitingDeadLetter.is(message)) {
      return numberAt(message.source().origin()).orElseThrow();
    }
    return numberByOrigin(message.source().origin().toString())
        .orElseGet(() -> number(message.id().toString()));
  }

  /** Returns the record number for a message id, which includes the due time. */
  public int number(String id) {
    Integer other = replacements.get(id);
    return other == null ? ownNumber(id.substring(PREFIX.length(), id.lastIndexOf('@'))) : other;
  }

  private static int ownNumber(String id) {
    int retry = id.indexOf('#'); // Delayline appends the retry suffix
    return Integer.parseInt(retry < 0 ? id : id.substring(0, retry));
  }

  /** Returns the record numbers; empty if the bundle cannot be decoded. */
  public List<Integer> recordsIn(Bundle bundle) {
    return messages(bundle).stream().filter(this::isGenerated).map(this::number).toList();
  }

  /** Whether the message has a record number. */
  public boolean isGenerated(DelayedMessage message) {
    return GENERATED_ID.matcher(message.id().delayId()).matches()
        || (WaitingDeadLetter.is(message) && written.containsKey(message.source().origin()))
        || replacements.containsKey(message.id().toString())
        || origins.containsKey(message.source().origin().toString());
  }

  /** Empty if the bundle cannot be decoded. */
  public List<DelayedMessage> messages(Bundle bundle) {
    try {
      return bundle.isReference() ? referredMessages(bundle) : codec.decode(bundle);
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      return List.of();
    }
  }

  /** Empty if the slice cannot be decoded. */
  public List<Integer> recordsInSlice(byte[] slice) {
    try {
      return codec.decodeSlice(slice).stream().filter(this::isGenerated).map(this::number).toList();
    } catch (UnreadableBundleException e) {
      return List.of();
    }
  }

  public List<Integer> recordsInBody(String body) {
    try {
      return recordsIn(BundleBase64.parse(body));
    } catch (UnreadableBundleException e) {
      return List.of();
    }
  }

  public List<DelayedMessage> messagesInBody(String body) {
    try {
      return messages(BundleBase64.parse(body));
    } catch (UnreadableBundleException e) {
      return List.of();
    }
  }

  private List<DelayedMessage> referredMessages(Bundle bundle) throws UnreadableBundleException {
    List<DelayedMessage> messages = new ArrayList<>();
    for (SliceReference slice : SliceReferenceCodec.decode(bundle)) {
      messages.addAll(new SliceReader(intactObjects, codec).read(slice));
    }
    return messages;
  }
}
