import { execFileSync } from "node:child_process";
import { cpSync, existsSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { playGuestMatch } from "../../test/support/processes/guestMatch";
import { npmStart } from "../../test/support/processes/npmStart";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { usageOf } from "./processTree";
import { record } from "./record";

// Measures a first start of `npm start`, without any build, and then a second one. Its optional argument is the folder
// of another checkout with installed dependencies, which it measures too. Requires Linux's /proc.

const REPOSITORY = resolve(__dirname, "../..");
/** The line after which a game can be played. Release 3.0.0 prints only the second one. */
const PLAYABLE = /(http\S+): (turn-based games can be played|ready for players)/;

/** The time since the command began, and the CPU time of all its processes until then. */
interface Moment {
  readonly seconds: number;
  readonly cpuSeconds: number;
}

type Timeline = Readonly<Record<"firstLine" | "playable" | "guestsFinished" | "ready", Moment>>;

const round = (value: number): number => Number(value.toFixed(2));

/** Copies a checkout without its builds and its data, so that the benchmark changes nothing in it. */
function copyOf(checkout: string): string {
  const copy = temporaryFolder("bench-start-");
  const listing = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", listing, { cwd: checkout, encoding: "utf8" }).split("\0");
  for (const file of files.filter((each) => each !== "" && existsSync(join(checkout, each)))) {
    cpSync(join(checkout, file), join(copy, file));
  }
  symlinkSync(join(checkout, "node_modules"), join(copy, "node_modules"));
  return copy;
}

/** Starts a network, and has two guests play as soon as it says that they can. */
async function measureStart(title: string, checkout: string): Promise<Timeline> {
  const began = performance.now();
  const network = npmStart([], checkout);
  const after = async (event: Promise<unknown>): Promise<Moment> => {
    await event;
    return { seconds: round((performance.now() - began) / 1_000), cpuSeconds: usageOf(network.pid).cpuSeconds };
  };
  try {
    const announced = network.waitForLine(PLAYABLE);
    const [firstLine, playable, guestsFinished, ready] = await Promise.all([
      after(network.waitForLine(/./)),
      after(announced),
      after(announced.then((line) => playGuestMatch(PLAYABLE.exec(line)?.[1] ?? ""))),
      after(network.waitForLine(/ready for players/)),
    ]);
    const timeline = { firstLine, playable, guestsFinished, ready };
    console.log(title);
    console.table(timeline);
    return timeline;
  } finally {
    await network.stop();
  }
}

async function measureCheckout(checkout: string) {
  const copy = copyOf(checkout);
  const first = await measureStart(`First start of ${checkout}`, copy);
  const second = await measureStart(`Second start of ${checkout}`, copy);
  return { first, second };
}

async function main(otherFolder: string | undefined): Promise<void> {
  if (process.platform !== "linux") throw new Error("this benchmark reads processor times from Linux's /proc");
  const own = await measureCheckout(REPOSITORY);
  if (otherFolder === undefined) return record("start", own);
  const other = await measureCheckout(resolve(process.env.INIT_CWD ?? "", otherFolder));
  const ratioOf = (start: "first" | "second") => ({
    seconds: round(own[start].playable.seconds / other[start].playable.seconds),
    cpuSeconds: round(own[start].playable.cpuSeconds / other[start].playable.cpuSeconds),
  });
  const playableRatio = { first: ratioOf("first"), second: ratioOf("second") };
  console.log("Time until a game can be played, as a share of the other checkout's");
  console.table(playableRatio);
  record("start", { ...own, other, playableRatio });
}

void main(process.argv[2]);
