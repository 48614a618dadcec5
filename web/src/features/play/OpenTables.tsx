import { useLocation } from "preact-iso/router";
import { useAccountSummary } from "../../account/accountSummary";
import { t } from "../../ui/language";
import { Lazy } from "../../ui/Lazy";
import { doubts } from "./signedSeats";
import { backdropPath } from "./tablePaths";

/** Maximum number of open tables to show. Each uses two subscription topics on the page's WebSocket. */
const MAX_TABLES = 3;

const openTable = async () => (await import("./table/OpenTable")).OpenTable;
const hiddenTable = async () => (await import("./table/OpenTable")).HiddenTable;

/** Shows a reminder for each table where the account has a seat, except the table that is currently displayed. */
export function OpenTables() {
  const { path, query } = useLocation();
  const shown = Number.parseInt((backdropPath() ? query.sit : /^\/table\/(.*)/.exec(path)?.[1]) ?? "");
  const told = useAccountSummary().value?.tables ?? [];
  const hidden = doubts();
  const tables = told.filter((index) => index !== shown);
  if (tables.length + hidden.length === 0) return null;
  return (
    <nav aria-label={t("Your games")}>
      {tables.slice(0, MAX_TABLES).map((index) => (
        <Lazy key={index} isQuiet load={openTable} props={{ index }} />
      ))}
      {hidden.slice(0, MAX_TABLES).map(({ opening }) => (
        <Lazy key={opening} isQuiet load={hiddenTable} props={{ opening, known: [...told, shown] }} />
      ))}
    </nav>
  );
}
