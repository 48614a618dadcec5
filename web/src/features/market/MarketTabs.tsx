import { t } from "../../ui/language";
import { Tabs } from "../../ui/parts";
import { appLinks } from "../../chain/deployedApps";

export const MarketTabs = () => <Tabs label={t("Market")} of={{ "/market": t("Items"), ...appLinks("market") }} />;
