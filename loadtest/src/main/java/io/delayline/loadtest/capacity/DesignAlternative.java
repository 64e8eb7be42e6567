package io.delayline.loadtest.capacity;

/** The architectures whose costs are compared. The constant names appear in the JSON output. */
enum DesignAlternative {
  /** The default: records are bundled, and promoted rows are deleted after some hours. */
  BUNDLES("Delayline"),
  /** Records are bundled, and DynamoDB TTL removes the rows. */
  TTL("CLEANUP=ttl"),
  /** A message and a row for each record, in the same batch calls. */
  PLAIN("one by one"),
  /** A schedule of EventBridge Scheduler for each record, which puts it into a queue when due. */
  SCHEDULER("EventBridge");

  private final String title;

  DesignAlternative(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  int maxRecordsPerBundle(RecordSizeModel size) {
    return usesBundles() ? size.maxRecordsPerBundle() : 1;
  }

  /** The maximum number of records per promoted bundle, given the records per row. */
  double maxRecordsPerMergedBundle(RecordSizeModel size, double records) {
    return usesBundles() ? size.maxRecordsPerMergedBundle(records) : 1;
  }

  /** Deleting an item costs as many write units as writing it. */
  int writesPerItem() {
    return this == TTL ? 1 : 2;
  }

  /** A row is read when it is promoted, and again to be deleted. */
  int readsPerRow() {
    return this == TTL ? 1 : 2;
  }

  /** A row passes through the network when it is written, and with each read. */
  int transfersPerRow() {
    return 1 + readsPerRow();
  }

  /** How long a row is stored after its promotion. */
  double rowRetentionDays() {
    return this == TTL ? DefaultSettings.TTL_GRACE_DAYS : DefaultSettings.ROW_RETENTION_DAYS;
  }

  boolean usesBundles() {
    return this == BUNDLES || this == TTL;
  }
}
