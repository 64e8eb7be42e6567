package io.delayline.testkit.table;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Splits the expressions of one request into tokens, and resolves their placeholders. */
final class ExpressionReader {
  private static final Pattern TOKEN = Pattern.compile("[#:]?\\w+|[<>]=|<>|\\S");

  /** Names that need no placeholder, because they are not among DynamoDB's reserved words. */
  private static final Pattern UNRESERVED = Pattern.compile("[a-z]\\d\\d|pk|sk|bundle|listed");

  private static final int MAX_EXPRESSION_BYTES = 4_096;

  private final Map<String, String> names;
  private final Map<String, AttributeValue> values;
  private final Set<String> used = new HashSet<>();
  private final Deque<String> tokens = new ArrayDeque<>();
  private String expression = "";

  ExpressionReader(Map<String, String> names, Map<String, AttributeValue> values) {
    this.names = names;
    this.values = values;
  }

  /** Parses one whole expression. */
  <T> T parse(String text, Function<ExpressionReader, T> grammar) {
    if (text.length() > MAX_EXPRESSION_BYTES) {
      throw TableErrors.invalid("the expression is longer than 4 KB");
    }
    expression = text;
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      tokens.add(token.group());
    }
    T parsed = grammar.apply(this);
    if (!isAtEnd()) {
      throw unsupported();
    }
    return parsed;
  }

  /** DynamoDB rejects a request with a placeholder that none of its expressions uses. */
  void checkAllPlaceholdersUsed() {
    if (used.size() < names.size() + values.size()) {
      throw TableErrors.invalid("a placeholder is unused in: " + expression);
    }
  }

  boolean isAtEnd() {
    return tokens.isEmpty();
  }

  boolean isAtValue() {
    return !isAtEnd() && tokens.element().startsWith(":");
  }

  String next() {
    if (isAtEnd()) {
      throw unsupported();
    }
    return tokens.remove();
  }

  /** Consumes the next token if it is the given one. */
  boolean accept(String token) {
    boolean matches = token.equals(tokens.peek());
    if (matches) {
      tokens.remove();
    }
    return matches;
  }

  void expect(String token) {
    if (!accept(token)) {
      throw unsupported();
    }
  }

  String name() {
    String token = next();
    if (token.startsWith("#")) {
      return resolve(names, token);
    }
    if (!UNRESERVED.matcher(token).matches()) {
      throw unsupported();
    }
    return token;
  }

  /** Reads the only argument of a function, with its parentheses. */
  String nameArgument() {
    expect("(");
    String name = name();
    expect(")");
    return name;
  }

  AttributeValue value() {
    if (!isAtValue()) {
      throw unsupported();
    }
    return resolve(values, next());
  }

  private <T> T resolve(Map<String, T> placeholders, String token) {
    T resolved = placeholders.get(token);
    if (resolved == null) {
      throw TableErrors.invalid("the placeholder " + token + " is not defined");
    }
    used.add(token);
    return resolved;
  }

  AssertionError unsupported() {
    return TableErrors.unsupported("the expression '" + expression + "'");
  }
}
