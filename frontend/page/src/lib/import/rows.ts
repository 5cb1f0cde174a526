// Turns a file or a pasted text into rows of cells, whatever its encoding and separator.

import Papa from "papaparse";
import { isAddress, isIdentifier, isValue } from "./cells";
import { routerOsLeasesIn, withFlagsBesideLeases } from "./router_os";
import { staticMappingsIn } from "./static_mappings";

export interface Row {
  /** As a spreadsheet shows it: empty rows count, and a cell's line breaks do not. */
  number: number;
  cells: string[];
}

const SEPARATORS = ["\t", ";", ",", "|"];
const SAMPLE_LENGTH = 30_000;
const SAMPLE_LINES = 500;
/** The first octets of xlsx and ods files, which are ZIP archives, and of xls files. */
const WORKBOOKS = ["80,75,3,4", "208,207,17,224"];
const UTF8_MARK = "239,187,191";
const ADVICE = "Save the sheet as CSV, or copy its cells and paste them here";

/** Spreadsheets save plain CSV in the system's encoding, and nothing in the file tells which. */
export const LEGACY_ENCODINGS = {
  "windows-1252": "Western European (Windows-1252)",
  "windows-1250": "Central European (Windows-1250)",
  "windows-1251": "Cyrillic (Windows-1251)",
  "windows-1253": "Greek (Windows-1253)",
  "windows-1254": "Turkish (Windows-1254)",
  "windows-1255": "Hebrew (Windows-1255)",
  "windows-1256": "Arabic (Windows-1256)",
  "windows-1257": "Baltic (Windows-1257)",
  macintosh: "Mac Roman",
  shift_jis: "Japanese (Shift JIS)",
  gbk: "Simplified Chinese (GBK)",
  big5: "Traditional Chinese (Big5)",
  "euc-kr": "Korean (EUC-KR)",
};
export const USUAL_ENCODING = "windows-1252";

function encodingOf(octets: Uint8Array): string {
  if (octets[0] === 0xff && octets[1] === 0xfe) return "utf-16le";
  if (octets[0] === 0xfe && octets[1] === 0xff) return "utf-16be";
  if (octets.subarray(0, 100).filter((octet) => octet === 0).length < 10) return "utf-8";
  return octets.indexOf(0) % 2 === 1 ? "utf-16le" : "utf-16be";
}

/** Uses the `legacy` encoding unless the file is in Unicode. Throws for a workbook. */
export function decode(
  octets: Uint8Array,
  legacy = USUAL_ENCODING,
): { text: string; isUnicode: boolean } {
  if (WORKBOOKS.includes(octets.subarray(0, 4).join())) {
    throw new Error(`This page cannot open workbooks (xlsx, xls, ods). ${ADVICE}`);
  }
  try {
    const text = new TextDecoder(encodingOf(octets), { fatal: true }).decode(octets);
    return { text, isUnicode: true };
  } catch {
    if (octets.includes(0)) throw new Error(`This is not a text file. ${ADVICE}`);
    if (octets.subarray(0, 3).join() === UTF8_MARK) {
      throw new Error(`This file mixes UTF-8 with another encoding. ${ADVICE}`);
    }
    return { text: new TextDecoder(legacy).decode(octets), isUnicode: false };
  }
}

function parse(text: string, delimiter: string): Papa.ParseResult<string[]> {
  // The parser expects one kind of line end, and no space before an opening quote.
  const even = text.replace(
    /(?<=^|[\t;,|\r\n]) *("[^"]*(?:""[^"]*)*")|\r\n?/g,
    (_, quoted) => quoted ?? "\n",
  );
  return Papa.parse<string[]>(even, { delimiter, newline: "\n" });
}

/** Splits at runs of spaces. Where the columns are aligned, a gap is an empty cell. */
function splitAligned(text: string): string[][] {
  const lines = text.split(/\r\n?|\n/).map((line) => [...line.matchAll(/\S+(?: \S+)*/g)]);
  const widest = lines.reduce((a, b) => (b.length > a.length ? b : a));
  const starts = new Set(widest.map(({ index }) => index));
  return lines.map((line) => {
    const cells = new Map(line.map((cell) => [cell.index, cell[0]]));
    const isAligned = line.length > 1 && line.every(({ index }) => starts.has(index));
    return isAligned ? [...starts].map((start) => cells.get(start) ?? "") : [...cells.values()];
  });
}

function splitWords(text: string): string[][] {
  return text.split(/\r\n?|\n/).map((line) => line.trim().split(/\s+/));
}

function scoreOf(table: string[][]): number {
  const split = table.filter((cells) => cells.length > 1);
  return split.reduce((sum, cells) => sum + +cells.some(isAddress) + +cells.some(isIdentifier), 0);
}

function splitAtSpaces(text: string): string[][] {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const isAligned = scoreOf(splitAligned(sample)) >= scoreOf(splitWords(sample));
  return isAligned ? splitAligned(text) : splitWords(text);
}

const isGapBefore = (line: string, start: number) => (line[start - 1] ?? " ") === " ";
const holdsForMost = (lines: string[], test: (line: string) => boolean) =>
  2 * lines.filter(test).length > lines.length;

/** Finds the starts of the second and later columns in the lines above the data. */
function columnStarts(above: string[], data: string[]): number[] {
  const startsIn = (line: string) => [...line.matchAll(/\S+/g)].slice(1).map(({ index }) => index);
  // PowerShell rules its headings, and RouterOS writes them in capitals.
  const guide = above.findLast((line) => /^ *(-+ +-[- ]*|# +[A-Z][^a-z]+)$/.test(line));
  if (guide) return startsIn(guide);
  // One space may part two headings, or the words of one. The cells below tell which.
  const headings = above.findLast((line) => /\S {2,}\S/.test(line)) ?? "";
  return startsIn(headings).filter(
    (start) =>
      headings[start - 2] === " " ||
      (holdsForMost(data, (line) => isGapBefore(line, start)) &&
        data.some((line) => isGapBefore(line, start) && line[start]?.trim())),
  );
}

/** A cell that overflows its column pushes the rest of the line to the right. */
function cutAt(line: string, starts: number[]): string[] {
  let overflow = 0;
  const ends = starts.map((start) => {
    while (!isGapBefore(line, start + overflow)) overflow++;
    return start + overflow;
  });
  return [0, ...ends].map((start, at) => line.slice(start, ends[at]).trim());
}

/**
 * Cuts a console's table where its headings begin, because a full cell is only one space from the
 * next. Returns undefined unless most rows fit.
 */
function splitUnderHeadings(text: string): string[][] | undefined {
  const lines = withFlagsBesideLeases(text).split(/\r\n?|\n/);
  const isComment = (line: string) => /^ *;;;/.test(line);
  const isData = (line: string) => !isComment(line) && line.split(" ").some(isValue);
  const above = lines.slice(0, Math.max(lines.findIndex(isData), 0));
  const data = lines.slice(0, SAMPLE_LINES).filter(isData);
  const starts = columnStarts(above, data);
  const fits = (line: string) => starts.every((start) => isGapBefore(line, start));
  if (starts.length === 0 || !holdsForMost(data, fits)) return undefined;
  return lines.map((line) => {
    if (!isData(line)) return fits(line) && !isComment(line) ? cutAt(line, starts) : [line];
    const cut = cutAt(line, starts);
    if (cut.some(isAddress) && cut.some(isIdentifier)) return cut;
    const loose = splitAtSpaces(line).flat();
    return scoreOf([cut]) < scoreOf([loose]) ? loose : cut;
  });
}

function splitAt(text: string, separator: string): string[][] {
  const { data, errors } = parse(text, separator);
  if (!errors[0]) return data;
  const row = (errors[0].row ?? 0) + 1;
  throw new Error(`Row ${row} has a cell that begins with a quote but does not end with one`);
}

/** Titles and comments mislead a count of separators, so this counts the addresses they yield. */
function split(text: string): string[][] {
  // Excel obeys this line, and does not show it as a row.
  const [hint, named] = /^"?sep=(.).*(?:\r\n?|\n)/i.exec(text) ?? [];
  if (hint && named) return splitAt(text.slice(hint.length), named);
  const sample = text.slice(0, SAMPLE_LENGTH);
  const scores = SEPARATORS.map((separator) => scoreOf(parse(sample, separator).data));
  const best = Math.max(...scores);
  // Tables with separators have spaces too, so spaces must do much better.
  if (scoreOf(splitAtSpaces(sample)) > 2 * best && !/(^|\t)"/m.test(sample)) {
    return splitUnderHeadings(text) ?? splitAtSpaces(text);
  }
  const separator = SEPARATORS.find((each, at) => scores[at] === best && sample.includes(each));
  return splitAt(text, separator ?? ",");
}

/** Leaves out empty rows and ruled lines. Throws if the text is not a table. */
export function rowsIn(text: string): Row[] {
  if (/^\s*<(\?xml|pfsense|opnsense|dhcpd|staticmap)/.test(text)) return staticMappingsIn(text);
  if (/^\/ip[ /]dhcp-server[ /]lease\s+add /m.test(text)) return routerOsLeasesIn(text);
  if (/^dhcp-host=|^[ \t]*hardware ethernet \S+;/m.test(text)) {
    throw new Error("This is a configuration of dnsmasq or dhcpd. Use leasehold-admin convert");
  }
  if (/^dhcp server .* add reservedip /im.test(text)) {
    throw new Error("This is a dump of netsh. Use leasehold-admin convert");
  }
  return split(text.replace(/^\ufeff+/, ""))
    .map((cells, index) => ({ number: index + 1, cells }))
    .filter(({ cells }) => cells.some((cell) => /[\p{L}\p{N}]/u.test(cell)));
}
