/** A ghost file. Swift solves Sum in minute 1. Steady fails it in minute 3, and solves it in minute 55. */
export const REGIONAL = `@contest "Regional 2018"
@contlen 60
@p A,Maze,20,0
@p B,Sum,20,0
@t 1,0,1,"Swift"
@t 2,0,1,"Steady"
@t 3,0,1,"Absent"
@s 1,B,1,60,OK
@s 2,A,1,90,OK
@s 2,B,1,180,WA
@s 2,B,2,3300,OK
`;
