package dikast.kotlinc;

import java.util.Comparator;
import java.util.List;
import org.jetbrains.kotlin.KtInMemoryTextSourceFile;
import org.jetbrains.kotlin.KtSourceFile;
import org.jetbrains.kotlin.cli.common.messages.CompilerMessageSeverity;
import org.jetbrains.kotlin.cli.common.messages.CompilerMessageSourceLocation;
import org.jetbrains.kotlin.cli.common.messages.MessageCollector;
import org.jetbrains.kotlin.diagnostics.KtDiagnostic;
import org.jetbrains.kotlin.diagnostics.Severity;
import org.jetbrains.kotlin.diagnostics.impl.BaseDiagnosticsCollector;

/** Prints errors as kotlinc does, with the line and a mark below it. Warnings are left out. */
final class Messages implements MessageCollector {
  private static final int ERRORS_SHOWN_MAX = 100;

  private int errors;

  public void clear() { errors = 0; }
  public boolean hasErrors() { return errors > 0; }

  public void report(CompilerMessageSeverity severity, String message, CompilerMessageSourceLocation location) {
    if (severity.isError() && errors++ < ERRORS_SHOWN_MAX) System.err.println("error: " + message);
  }

  void reportAll(BaseDiagnosticsCollector diagnostics, List<KtSourceFile> sources) {
    diagnostics.getDiagnosticsByFilePath().forEach((path, found) -> {
      String text = "";
      for (KtSourceFile source : sources)
        if (source.getPath().equals(path)) text = ((KtInMemoryTextSourceFile) source).getText().toString();
      // The compiler counts positions after it has made all line ends one character long.
      String lines = text.replace("\r\n", "\n");
      found.stream()
          .filter(diagnostic -> diagnostic.getSeverity() == Severity.ERROR)
          .sorted(Comparator.comparingInt(diagnostic -> diagnostic.getFirstRange().getStartOffset()))
          .forEach(diagnostic -> print(diagnostic, path, lines));
    });
  }

  private void print(KtDiagnostic diagnostic, String path, String text) {
    if (errors++ >= ERRORS_SHOWN_MAX) return;
    int start = Math.clamp(diagnostic.getFirstRange().getStartOffset(), 0, text.length());
    int lineStart = text.lastIndexOf('\n', start - 1) + 1;
    int lineEnd = text.indexOf('\n', start) < 0 ? text.length() : text.indexOf('\n', start);
    long line = 1 + text.substring(0, lineStart).chars().filter(letter -> letter == '\n').count();
    int width = Math.max(1, Math.min(lineEnd, diagnostic.getFirstRange().getEndOffset()) - start);
    System.err.println(path + ":" + line + ":" + (start - lineStart + 1) + ": error: " + diagnostic.renderMessage());
    System.err.println(text.substring(lineStart, lineEnd));
    System.err.println(" ".repeat(start - lineStart) + "^".repeat(width));
  }
}
