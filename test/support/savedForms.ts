/** Returns a text file in each form in which editors and shells save it, by the name of the form. */
export function savedForms(text: string): Readonly<Record<string, Buffer>> {
  const windows = text.replaceAll("\n", "\r\n");
  return {
    "UTF-8": Buffer.from(text),
    "UTF-8 with a byte order mark": Buffer.from(`\ufeff${text}`),
    "UTF-16LE": Buffer.from(`\ufeff${windows}`, "utf16le"),
    "UTF-16BE": Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
    CRLF: Buffer.from(windows),
    CR: Buffer.from(text.replaceAll("\n", "\r")),
    "blank lines at the end": Buffer.from(`${text}\n\n`),
  };
}
