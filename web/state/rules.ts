/** The contest's rules and each problem's limits. */
import { computed } from "@preact/signals";
import { isHiddenFreeze } from "../../protocol/model/hidden-scoreboard.ts";
import { resource } from "../resource.ts";

export const rules = resource("rules", {});

/** The protocol hides a scoreboard with an endless freeze, but the page never calls it one. */
export const isHiddenBoard = computed(() => isHiddenFreeze(rules.value?.rules.freezeMs ?? null));
