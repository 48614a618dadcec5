import { expect } from "chai";
import { readRecord, recordKey } from "../../../web/src/features/play/progress/botRecords";
import { recordBotGame } from "../../../web/src/features/play/progress/recordBotGame";

const HEIST = { id: 4, path: "heist" };

describe("Web app: records against bots", () => {
  const items = new Map<string, string>();
  let isFull = false;
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, text: string): void {
      if (isFull) throw new Error("The storage is full.");
      items.set(key, text);
    },
  };

  beforeEach(() => {
    items.clear();
    isFull = false;
  });

  it("counts wins and streaks, and lists each beaten level once from the easiest", () => {
    for (const level of ["medium", "easy", "easy"] as const) recordBotGame(storage, HEIST, { hasWon: true, level });
    recordBotGame(storage, HEIST, { hasWon: false, level: "hard" });
    recordBotGame(storage, HEIST, { hasWon: true });
    const record = { games: 5, wins: 4, streak: 1, bestStreak: 3, beaten: ["easy", "medium"] };
    expect(readRecord(storage, HEIST)).to.deep.equal(record);
  });

  it("counts an online game once if two tabs show its result", () => {
    for (const table of ["1-a", "1-a", "1-b"]) recordBotGame(storage, HEIST, { hasWon: true, table });
    expect(readRecord(storage, HEIST)).to.include({ games: 2 });
  });

  it("keeps a record when a sample gets its ID or a studio publishes a version, and shares none between games", () => {
    recordBotGame(storage, { ...HEIST, id: 0 }, { hasWon: true });
    recordBotGame(storage, { id: 7, path: "7" }, { hasWon: false });
    expect(readRecord(storage, HEIST)).to.include({ games: 1, wins: 1 });
    expect(readRecord(storage, { id: 9, path: "9", versions: [7, 9] })).to.include({ games: 1, wins: 0 });
    expect(readRecord(storage, { id: 8, path: "8" })).to.equal(undefined);
  });

  it("treats a corrupt record as none, and replaces it after the next game, keeping a copy", () => {
    const valid = { games: 1, wins: 1, streak: 1, bestStreak: 1, beaten: [] };
    const faults = [{ wins: "1" }, { games: -1 }, { streak: 0.5 }, { beaten: null }];
    for (const text of ["", "{", "null", "7", "[]", ...faults.map((fault) => JSON.stringify({ ...valid, ...fault }))]) {
      items.set(recordKey(HEIST), text);
      expect(readRecord(storage, HEIST), text).to.equal(undefined);
      recordBotGame(storage, HEIST, { hasWon: true });
      expect(readRecord(storage, HEIST), text).to.deep.equal(valid);
      expect(items.get(`unreadable ${recordKey(HEIST)}`)).to.equal(text);
    }
  });

  it("leaves a record that states a newer version unchanged", () => {
    const newer = JSON.stringify({ version: 2, games: 1, wins: 1, streak: 1, bestStreak: 1, beaten: [] });
    items.set(recordKey(HEIST), newer);
    recordBotGame(storage, HEIST, { hasWon: true });
    expect(readRecord(storage, HEIST)).to.equal(undefined);
    expect(items.get(recordKey(HEIST))).to.equal(newer);
  });

  it("keeps the old record if the storage is full", () => {
    recordBotGame(storage, HEIST, { hasWon: true });
    isFull = true;
    recordBotGame(storage, HEIST, { hasWon: true });
    expect(readRecord(storage, HEIST)).to.include({ games: 1 });
  });
});
