import { printError } from "./terminal";

const FIRST_NOTICE_MS = 3_000;
const REMINDER_MS = 60_000;

/**
 * Tells the user of a command what it is waiting for, and returns the result of `work`. It prints nothing if `work`
 * settles within three seconds. Otherwise it prints one line, and then a reminder every minute.
 * @param what Completes the sentence "Waiting for", such as "funds from the faucet".
 * @param say Prints a line. The default is standard error, so that scripts can still parse standard output.
 */
export async function announceWait<Result>(
  what: string,
  work: Promise<Result>,
  say: (line: string) => void = printError,
): Promise<Result> {
  let minutes = 0;
  const notice = setTimeout(() => say(`Waiting for ${what}...`), FIRST_NOTICE_MS);
  const reminder = setInterval(() => say(`Still waiting for ${what} (${++minutes} min)...`), REMINDER_MS);
  try {
    return await work;
  } finally {
    clearTimeout(notice);
    clearInterval(reminder);
  }
}
