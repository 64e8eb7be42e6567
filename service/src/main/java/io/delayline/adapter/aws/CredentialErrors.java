package io.delayline.adapter.aws;

import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE;

import io.delayline.model.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Describes the error of a credentials provider in one line, without secrets. */
final class CredentialErrors {
  private static final int MAX_CHARS = 600;
  private static final Pattern URL = Pattern.compile("https?://\\S+");

  private CredentialErrors() {}

  static String describe(Throwable failure) {
    String text = withCauses(failure);
    for (String secret : secrets()) {
      text = text.replace(secret, "***");
    }
    text =
        URL.matcher(PrintableText.withoutTokens(text))
            .replaceAll(
                url -> Matcher.quoteReplacement(PrintableText.withoutCredentials(url.group())));
    return PrintableText.sanitize(text, MAX_CHARS);
  }

  private static String withCauses(Throwable failure) {
    if (failure.getClass().getName().contains(".jackson.")) {
      return "the response is not valid JSON"; // the parser's message quotes the credentials
    }
    String message =
        failure instanceof AwsServiceException response
            ? AwsErrorClassifier.describe(response)
            : Objects.requireNonNullElse(failure.getMessage(), "");
    if (failure instanceof IOException || message.isBlank()) {
      // The message of an IOException may be only a path.
      message = failure.getClass().getSimpleName() + " " + message;
    }
    // Omits the list of all profiles, and the final full stop.
    String text = message.replaceFirst("(?s): ProfileFile\\(.*|\\.?\\s*$", "");
    Throwable cause = failure.getCause();
    if (cause == null) {
      return text;
    }
    return message.equals(cause.toString()) ? withCauses(cause) : text + ": " + withCauses(cause);
  }

  private static List<String> secrets() {
    return Stream.of(
            AWS_CONTAINER_AUTHORIZATION_TOKEN.getStringValue(),
            AWS_CONTAINER_CREDENTIALS_RELATIVE_URI.getStringValue(),
            AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE.getStringValue().flatMap(CredentialErrors::read),
            AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().flatMap(CredentialErrors::read))
        .flatMap(Optional::stream)
        .flatMap(String::lines)
        .map(String::strip)
        .filter(secret -> !secret.isEmpty())
        .toList();
  }

  private static Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(Path.of(file)));
    } catch (IOException | InvalidPathException _) {
      return Optional.empty(); // The credentials provider could not read the file either.
    }
  }
}
