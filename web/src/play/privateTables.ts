import type { SessionId } from "../../../sdk/layer2/terms";
import { tableName } from "./tableName";

const name = (session: SessionId): string => `private:${tableName(session)}`;

/** Marks a table as private in all tabs: it stays out of the lobby, and only its link leads there. */
export function rememberPrivate(session: SessionId): void {
  localStorage.setItem(name(session), "");
}

export function isPrivate(session: SessionId): boolean {
  return localStorage.getItem(name(session)) !== null;
}
