/** The entry of a static website. It is the usual page, but this browser answers its operations. */
/* oxlint-disable import/no-unassigned-import -- both modules start the page, in this order */
import "./start.ts";
import "../main.tsx";
import "./site.css";
