/** Figures and reports as text. */
export { escapeHtml as escaped } from "../../../protocol/model/index.ts";
export { type PlotData, type PlotPoint, plotSvg, type Series } from "./plot.ts";
export { type ReportData, reportHtml, type ReportTable } from "./report.ts";
