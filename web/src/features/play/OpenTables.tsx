import { useLocation } from "preact-iso/router";
import { useStanding } from "../../account/standing";
import { Lazy } from "../../ui/Lazy";
import { doubtedTables } from "./signedSeats";
import { backdropPath } from "./tablePaths";

/** Each one takes two topics of the page's socket. */
const MAX_TABLES = 3;

const openTable = async () => (await import("./table/OpenTable")).OpenTable;
const hiddenTable = async () => (await import("./table/OpenTable")).HiddenTable;

/** The tables at which the account has a seat, but for the one that is shown. */
export function OpenTables() {
  const { path, query } = useLocation();
  const shown = Number.parseInt((backdropPath() ? query.sit : /^\/table\/(.*)/.exec(path)?.[1]) ?? "");
  const [told, doubted] = [useStanding().value?.tables ?? [], doubtedTables()];
  const hidden = doubted.filter((name) => ![...told, shown].includes(Number.parseInt(name)));
  const tables = told.filter((index) => index !== shown);
  return [
    ...tables.slice(0, MAX_TABLES).map((index) => <Lazy key={index} load={openTable} props={{ index }} />),
    ...hidden.slice(0, MAX_TABLES).map((name) => <Lazy key={name} load={hiddenTable} props={{ name }} />),
  ];
}
