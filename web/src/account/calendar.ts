import type { Position } from "../chain/position";

const stamp = (seconds: bigint): string => new Date(1_000 * Number(seconds)).toISOString().replace(/[-:]|\.\d+/g, "");
const escaped = (text: string): string => text.replace(/[\\;,]/g, "\\$&").replace(/[\r\n]+/g, "\\n");

/**
 * Returns an iCalendar file (RFC 5545) with a reminder at the end of a lock period.
 * @param uid An ID that is unique to the position.
 */
export function calendarFile(text: string, lock: NonNullable<Position["lock"]>, uid: string, url: string): string {
  const summary = escaped(text);
  const lines = [
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    "PRODID:-//COS GameNet//Pledge//EN",
    "BEGIN:VEVENT",
    `UID:${escaped(uid)}`,
    `DTSTAMP:${stamp(lock.from)}`,
    `DTSTART:${stamp(lock.until)}`,
    "DURATION:PT30M",
    `SUMMARY:${summary}`,
    `URL:${url}`,
    "BEGIN:VALARM",
    "ACTION:DISPLAY",
    "TRIGGER:PT0S",
    `DESCRIPTION:${summary}`,
    "END:VALARM",
    "END:VEVENT",
    "END:VCALENDAR",
  ];
  // Lines are limited to 75 bytes. Fold them at 64 characters, because a few characters take three bytes.
  return lines.map((line) => `${line.replace(/.{64}(?=.)/gu, "$&\r\n ")}\r\n`).join("");
}
