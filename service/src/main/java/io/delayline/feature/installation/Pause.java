package io.delayline.feature.installation;

import io.delayline.runtime.Sleeper;
import java.time.Duration;

/** Waits between two readings. */
public interface Pause {
  /** Returns true if the readings are no longer wanted. */
  boolean await(Duration time) throws InterruptedException;

  /** Returns the pause of a command, which only an interrupt ends early. */
  static Pause real() {
    Sleeper sleeper = Sleeper.real();
    return time -> {
      sleeper.sleep(time);
      return false;
    };
  }
}
