package com.example.billing;

import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Stands in for a mail server. */
@Component
public class Mailer {
  /** The mail server has refused the recipient, and would do so again. */
  public static class InvalidAddressException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  public void send(String text) {
    LoggerFactory.getLogger(Mailer.class).info("Mail: {}", text);
  }
}
