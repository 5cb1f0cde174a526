// Saves lists as CSV (RFC 4180).

export type CsvValue = string | number | undefined;
/** Maps each heading to the function that yields its value. */
export type CsvColumns<Row> = Record<string, (row: Row) => CsvValue>;

function field(value: CsvValue): string {
  if (typeof value !== "string") return `${value ?? ""}`;
  // A spreadsheet runs a cell that begins like a formula. Some split cells at semicolons or tabs,
  // whatever the quotes say, so the text after those is guarded too.
  const guarded = value.replace(/(^|[;\t\r\n])(?=[\s"]*[=+\-@\uff1d\uff0b\uff0d\uff20])/g, "$1'");
  return /[",;\s]/.test(guarded) ? `"${guarded.replaceAll('"', '""')}"` : guarded;
}

export function toCsv<Row>(columns: CsvColumns<Row>, rows: Row[]): string {
  const values = Object.values(columns);
  const lines = [Object.keys(columns), ...rows.map((row) => values.map((value) => value(row)))];
  return lines.map((line) => `${line.map(field).join(",")}\r\n`).join("");
}

export function saveCsv(name: string, text: string): void {
  // Without a byte order mark, Excel would not read the file as UTF-8.
  const url = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/csv" }));
  Object.assign(document.createElement("a"), { href: url, download: `${name}.csv` }).click();
  window.setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
