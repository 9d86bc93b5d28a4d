import { testPackLanguage } from "../../../compliance/pack-language.ts";

testPackLanguage("go");
