import type { Position } from "../chain/position";

const stamp = (seconds: bigint): string => new Date(1_000 * Number(seconds)).toISOString().replace(/[-:]|\.\d+/g, "");
const escaped = (text: string): string => text.replace(/[\\;,]/g, "\\$&").replace(/[\r\n]+/g, "\\n");

/** Returns a calendar file (RFC 5545) with a reminder at the end of a lock. @param uid Unique for the position. */
export function calendarFile(text: string, lock: NonNullable<Position["lock"]>, uid: string, url: string): string {
  const summary = escaped(text);
  const lines = [
    ...["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//COS GameNet//Pledge//EN", "BEGIN:VEVENT"],
    ...[`UID:${escaped(uid)}`, `DTSTAMP:${stamp(lock.from)}`, `DTSTART:${stamp(lock.until)}`, "DURATION:PT30M"],
    ...[`SUMMARY:${summary}`, `URL:${url}`],
    ...["BEGIN:VALARM", "ACTION:DISPLAY", "TRIGGER:PT0S", `DESCRIPTION:${summary}`, "END:VALARM"],
    ...["END:VEVENT", "END:VCALENDAR"],
  ];
  // A line has at most 75 bytes; a few characters take three.
  return lines.map((line) => `${line.replace(/.{64}(?=.)/gu, "$&\r\n ")}\r\n`).join("");
}
