/* sources 9867ca31ae5bc9ce4f94fe3ae8e0b54a4380e8283156d6a368bce233ff2b4f86

three
The MIT License

Copyright © 2010-2026 three.js authors

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.

uplot
The MIT License (MIT)

Copyright (c) 2022 Leon Sorokin

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE. */
"use strict";(()=>{var sh=class{constructor(t,e,n){this.session=t;this.panel=e;this.showPanel=n;addEventListener("hashchange",()=>{location.hash.slice(1)!==this.written&&(this.isPending=!0,this.open(),this.apply())})}session;panel;showPanel;timer=0;written="";runs="";isPending=!0;open(){let t=this.read(),[e,n]=this.session.backend.initial,s=t.get("run")??e,r=t.get("with")??(t.has("run")?void 0:n),o=[s,r].filter(a=>a!==void 0);this.runs=o.join(),o.join()!==this.session.wanted.join()&&this.session.open(o)}apply(){let{session:t}=this,e=t.runs[0]?.header;if(!this.isPending||e===void 0||e.run.id!==t.wanted[0])return;this.isPending=!1;let n=this.read(),s=l=>{let c=Number.parseFloat(n.get(l)??"");return Number.isFinite(c)?c:null},r=s("speed");r!==null&&r>0&&t.setSpeed(r);let o=s("t");o!==null&&(t.play(!1),t.seek(o));for(let l of["agent","task"]){let c=e[`${l}s`].indexOf(n.get(l)??"");c>=0&&t.select({run:0,kind:l,index:c})}let a=n.get("panel");a!==null&&this.showPanel(a)}update(){let{wanted:t,runs:e,time:n}=this.session;if(t.join()!==this.runs){this.runs=t.join();let s=e[0]?.header.run.id===t[0];this.written=my([["run",t[0]],["with",t[1]],["t",s?gy(n):null]]),this.remember("pushState")}clearTimeout(this.timer),this.timer=setTimeout(()=>{!this.session.isPlaying&&!this.isPending&&this.write()},400)}write(){let{session:t}=this,{runs:e,selection:n,backend:s}=t;if(e.length>0){let[r,o]=t.wanted.join()===s.initial.join()?[]:t.wanted;this.written=my([["run",r],["with",o],["t",gy(t.time)],["speed",String(t.speed)],[n?.kind??"",n&&e[n.run]?.header[`${n.kind}s`][n.index]],["panel",this.panel()]]),this.remember("replaceState")}return location.href}remember(t){location.protocol!=="about:"&&history[t](null,"",`#${this.written}`)}read(){return new URLSearchParams(location.hash.slice(1))}};function my(i){return i.filter(([,t])=>t).map(([t,e])=>`${t}=${encodeURIComponent(e)}`).join("&")}function gy(i){return String(Number(i.toPrecision(9)))}var PM={u8:Uint8Array,u16:Uint16Array,u32:Uint32Array,i32:Int32Array,f32:Float32Array,f64:Float64Array};function _i(i){return i!==2&&i!==3}function Xo(i){return i!==0&&_i(i)}var Zs=class extends Error{},yl=class i{constructor(t,e){this.header=t;this.columns=e;this.pathHints=new Uint32Array(t.agentCount),this.statusHints=new Uint32Array(t.agentCount),this.hasAbsences=e.has("absent.first")}header;columns;pathHints;statusHints;hasAbsences;static decode(t){let e=new DataView(t);if(t.byteLength<12||e.getUint32(0,!0)!==1112560468)throw new Zs("This is not a recorded run.");let n=e.getUint32(4,!0);if(n!==1)throw new Zs(`The run is in format ${n}; this page reads format 1. Reload the page.`);let s=e.getUint32(8,!0);if(12+s>t.byteLength)throw new Zs("The run is cut off in its header.");let r;try{r=JSON.parse(new TextDecoder().decode(new Uint8Array(t,12,s)))}catch{throw new Zs("The run has a damaged header.")}let o=new Map;for(let[a,{type:l,offset:c,length:h}]of Object.entries(r.columns)){let u=PM[l];if(u===void 0||c%u.BYTES_PER_ELEMENT!==0||c+h*u.BYTES_PER_ELEMENT>t.byteLength)throw new Zs(`The run is cut off: its column ${a} is not complete.`);o.set(a,new u(t,c,h))}return new i(r,o)}static async unpack(t){let e=Uint8Array.from(atob(t),s=>s.charCodeAt(0)),n=new Blob([e]).stream().pipeThrough(new DecompressionStream("gzip"));return i.decode(await new Response(n).arrayBuffer())}column(t){return this.columns.get(t)??new Uint32Array(0)}get agentCount(){return this.header.agentCount}get taskCount(){return this.header.tasks.length}seconds(t){return t===4294967295?1/0:t*this.header.tick}ticks(t){return Math.min(Math.max(Math.floor(t/this.header.tick),0),4294967294)}rows(t,e){let n=this.column(`${t}.first`);return n.length===0?[0,0]:[n[e],n[e+1]]}get size(){let{min:t,max:e}=this.header.box;return[e[0]-t[0],e[1]-t[1],e[2]-t[2]]}get space(){let[t,e,n]=this.size,{space:s}=this.header;return s==="volume"&&n<.01*Math.max(t,e)?"map":s}place(t,e){let{min:n,max:s}=this.header.box;return n[e]+t/65535*(s[e]-n[e])}positionsAt(t,e,n){let s=this.column("path.first"),r=this.column("path.time"),o=[this.column("path.x"),this.column("path.y"),this.column("path.z")],a=t/this.header.tick;for(let l=0;l<this.agentCount;l++){let c=s[l]??0,h=s[l+1]??0;if(c===h){e.fill(NaN,3*l,3*l+3);continue}let u=this.rowAt(r,c,h,a,this.pathHints,l),d=Math.min(u+1,h-1),f=r[d]-r[u],p=f>0?Math.min(Math.max((a-r[u])/f,0),1):0;for(let y=0;y<3;y++){let m=o[y],g=m.length===0?0:m[u]+p*(m[d]-m[u]);e[3*l+y]=m.length===0?0:this.place(g,y)}n!==void 0&&!(this.headingAt(u,d,o,n,3*l)||u>c&&this.headingAt(u-1,u,o,n,3*l))&&d+1<h&&this.headingAt(d,d+1,o,n,3*l)}}headingAt(t,e,n,s,r){let o=n.some(a=>a.length>0&&a[t]!==a[e]);for(let a=0;a<3&&o;a++){let l=n[a];s[r+a]=l.length===0?0:this.place(l[e],a)-this.place(l[t],a)}return o}statusesAt(t,e,n){let s=this.column("status.first"),r=this.column("status.time"),o=this.column("status.value"),a=this.column("status.held"),l=t/this.header.tick;for(let c=0;c<e.length;c++){let h=s[c]??0,u=s[c+1]??0,d=h<u&&r[h]<=l,f=d?this.rowAt(r,h,u,l,this.statusHints,c):0;e[c]=this.isAbsent(c,t)?3:d?o[f]:0,n[c]=d?a[f]??0:0}}statusAt(t,e){let[n,s]=this.rows("status",t),r=this.column("status.time"),o=this.isAbsent(t,e);if(o||n===s||r[n]>e/this.header.tick)return{status:o?3:0,held:0};let a=this.rowAt(r,n,s,e/this.header.tick,this.statusHints,t);return{status:this.column("status.value")[a],held:this.column("status.held")[a]??0}}isAbsent(t,e){return this.hasAbsences&&this.valueAt("absent",t,e)===1}coordinates(t){return this.columns.get("coordinates")?.[t]===1}isEnvironment(t){return this.columns.get("environment")?.[t]===1}fateOf(t){return this.columns.get("message.fate")?.[t]??(this.column("message.received")[t]===4294967295?1:0)}valueAt(t,e,n,s="value"){let[r,o]=this.rows(t,e),a=Ne(this.column(`${t}.time`),r,o,n/this.header.tick);return a<r?0:this.column(`${t}.${s}`)[a]}get isFleet(){return this.header.scenery?.coloursAgents===!0}get hasLights(){return this.columns.has("light.first")}lightAt(t,e){return this.valueAt("light",t,e,"rgb")}taskAt(t,e){let[n,s]=this.rows("change",t),r=this.column("change.time"),o=Ne(r,n,s,e/this.header.tick);return o<n?null:{kind:this.header.changeKinds[this.column("change.kind")[o]],agent:this.column("change.agent")[o],since:this.seconds(r[o])}}rowAt(t,e,n,s,r,o){let a=Math.min(Math.max(r[o],e),n-1);if(t[a]>s||a+8<n&&t[a+8]<=s)a=Math.max(Ne(t,e,n,s),e);else for(;a+1<n&&t[a+1]<=s;)a++;return r[o]=a,a}};function Ne(i,t,e,n){let s=t,r=e;for(;s<r;){let o=s+r>>1;i[o]<=n?s=o+1:r=o}return s-1}var Bi=class extends Error{constructor(e,n=!1){super(e.join(`
`));this.messages=e;this.isGone=n}messages;isGone};async function xl(i,t){let e;try{e=await fetch(i,t&&{method:"POST",headers:{"content-type":t instanceof Blob?"application/octet-stream":"application/json"},body:t instanceof Blob?t:JSON.stringify(t)})}catch{throw new Bi(["The program that opened this page has ended."],!0)}if(!e.ok){let n=await e.json().catch(()=>null);throw new Bi(n?.messages??[`The program answered ${e.status}.`])}return e}async function Es(i,t){return(await xl(i,t)).json()}var wp=class{constructor(t){this.initial=t}initial;isServer=!0;runs(){return Es("api/runs")}async playback(t,e){let{innerWidth:n,innerHeight:s}=window,r=e===null?"":`&after=${e.header.end}-${e.header.run.state}`,o=await xl(`api/runs/${t}/playback?width=${n}&height=${s}${r}`);return o.status===204?null:yl.decode(await o.arrayBuffer())}events(t,e,n){return Es(`api/runs/${t}/events?after=${e}&count=${n}`)}story(t,e,n){return Es(`api/runs/${t}/story?${e}=${encodeURIComponent(n)}`)}difference(t,e){return Es(`api/runs/${t}/difference?to=${e}`)}scenario(t){return Es(`api/runs/${t}/scenario`)}async report([t,e]){return(await xl(`api/runs/${t}/report${e===void 0?"":`?with=${e}`}`)).blob()}async fork(t,e,n){return(await Es(`api/runs/${t}/forks`,{at:e,set:n})).id}},Tp=class{constructor(t){this.data=t;this.initial=t.runs}data;isServer=!1;initial;playbacks=new Map;async runs(){return(await Promise.all(this.data.runs.map(e=>this.load(e)))).map(({header:{run:e}})=>({...e,started:""}))}playback(t,e){return e===null?this.load(t):Promise.resolve(null)}async events(t,e,n){let s=await this.load(t),{header:r}=s,o=s.column("moment.time"),a=Ne(o,0,o.length,e/r.tick),l=n>0?a+1:Math.max(a+1+n,0);return Array.from({length:Math.min(Math.abs(n),o.length-l)},(c,h)=>({at:s.seconds(o[l+h]),agent:r.agents[s.column("moment.agent")[l+h]]??"",text:[r.momentKinds[s.column("moment.kind")[l+h]],r.tasks[s.column("moment.task")[l+h]],r.texts[s.column("moment.text")[l+h]]].filter(Boolean).join("  ")}))}async story(t,e,n){let s=this.data.files[t]?.stories[`${e}:${n}`];if(s===void 0)throw new Bi([`This file has no history of ${n}: it keeps those of what went wrong first.`]);return s}async difference(){if(this.data.difference===null)throw new Bi(["This file has no comparison of these runs."]);return this.data.difference}async scenario(){throw new Bi(["This file does not contain the scenario."])}async report(){throw new Bi(["This file is the report."])}async fork(){throw new Bi(['A file cannot continue a run. Open the run with "taskswarm view".'])}load(t){let e=this.playbacks.get(t);return e===void 0&&(e=this.decode(t),this.playbacks.set(t,e)),e}async decode(t){let e=this.data.files[t];if(e===void 0)throw new Bi([`This file does not contain run ${t}.`]);return yl.unpack(e.playback)}};function yy(){let i=JSON.parse(document.getElementById("taskswarm")?.textContent??"{}");return i.mode==="file"?new Tp(i):new wp(i.runs??[])}var IM="uplot",LM="u-hz",kM="u-vt",NM="u-title",DM="u-wrap",OM="u-under",UM="u-over",FM="u-axis",Jr="u-off",BM="u-select",zM="u-cursor-x",HM="u-cursor-y",GM="u-cursor-pt",VM="u-legend",WM="u-live",$M="u-inline",XM="u-series",qM="u-marker",xy="u-label",YM="u-value",_l="width",bl="height";var vy="bottom",qo="left",Ep="right",Vp="#000",_y=Vp+"0",Ap="mousemove",by="mousedown",Cp="mouseup",Sy="mouseenter",My="mouseleave",wy="dblclick",ZM="resize",KM="scroll",Ty="change",ch="dppxchange",Wp="--",ta=typeof window<"u",kp=ta?document:null,Zo=ta?window:null,jM=ta?navigator:null,Fe,rh;function Np(){let i=devicePixelRatio;Fe!=i&&(Fe=i,rh&&Op(Ty,rh,Np),rh=matchMedia(`(min-resolution: ${Fe-.001}dppx) and (max-resolution: ${Fe+.001}dppx)`),Qr(Ty,rh,Np),Zo.dispatchEvent(new CustomEvent(ch)))}function bi(i,t){if(t!=null){let e=i.classList;!e.contains(t)&&e.add(t)}}function Dp(i,t){let e=i.classList;e.contains(t)&&e.remove(t)}function ln(i,t,e){i.style[t]=e+"px"}function Ji(i,t,e,n){let s=kp.createElement(i);return t!=null&&bi(s,t),e?.insertBefore(s,n),s}function zi(i,t){return Ji("div",i,t)}var Ey=new WeakMap;function As(i,t,e,n,s){let r="translate("+t+"px,"+e+"px)",o=Ey.get(i);r!=o&&(i.style.transform=r,Ey.set(i,r),t<0||e<0||t>n||e>s?bi(i,Jr):Dp(i,Jr))}var Ay=new WeakMap;function Cy(i,t,e){let n=t+e,s=Ay.get(i);n!=s&&(Ay.set(i,n),i.style.background=t,i.style.borderColor=e)}var Ry=new WeakMap;function Py(i,t,e,n){let s=t+""+e,r=Ry.get(i);s!=r&&(Ry.set(i,s),i.style.height=e+"px",i.style.width=t+"px",i.style.marginLeft=n?-t/2+"px":0,i.style.marginTop=n?-e/2+"px":0)}var $p={passive:!0},JM={...$p,capture:!0};function Qr(i,t,e,n){t.addEventListener(i,e,n?JM:$p)}function Op(i,t,e,n){t.removeEventListener(i,e,$p)}ta&&Np();function Qi(i,t,e,n){let s;e=e||0,n=n||t.length-1;let r=n<=2147483647;for(;n-e>1;)s=r?e+n>>1:Si((e+n)/2),t[s]<i?e=s:n=s;return i-t[e]<=t[n]-i?e:n}function sx(i){return(e,n,s)=>{let r=-1,o=-1;for(let a=n;a<=s;a++)if(i(e[a])){r=a;break}for(let a=s;a>=n;a--)if(i(e[a])){o=a;break}return[r,o]}}var rx=i=>i!=null,ox=i=>i!=null&&i>0,dh=sx(rx),QM=sx(ox);function tw(i,t,e,n=0,s=!1){let r=s?QM:dh,o=s?ox:rx;[t,e]=r(i,t,e);let a=i[t],l=i[t];if(t>-1)if(n==1)a=i[t],l=i[e];else if(n==-1)a=i[e],l=i[t];else for(let c=t;c<=e;c++){let h=i[c];o(h)&&(h<a?a=h:h>l&&(l=h))}return[a??je,l??-je]}function fh(i,t,e,n){let s=ky(i),r=ky(t);i==t&&(s==-1?(i*=e,t/=e):(i/=e,t*=e));let o=e==10?Ks:ax,a=s==1?Si:Hi,l=r==1?Hi:Si,c=a(o(Ln(i))),h=l(o(Ln(t))),u=Ko(e,c),d=Ko(e,h);return e==10&&(c<0&&(u=Je(u,-c)),h<0&&(d=Je(d,-h))),n||e==2?(i=u*s,t=d*r):(i=ux(i,u),t=ph(t,d)),[i,t]}function Xp(i,t,e,n){let s=fh(i,t,e,n);return i==0&&(s[0]=0),t==0&&(s[1]=0),s}var qp=.1,Iy={mode:3,pad:qp},Ml={pad:0,soft:null,mode:0},ew={min:Ml,max:Ml};function hh(i,t,e,n){return mh(e)?Ly(i,t,e):(Ml.pad=e,Ml.soft=n?0:null,Ml.mode=n?3:0,Ly(i,t,ew))}function De(i,t){return i??t}function nw(i,t,e){for(t=De(t,0),e=De(e,i.length-1);t<=e;){if(i[t]!=null)return!0;t++}return!1}function Ly(i,t,e){let n=e.min,s=e.max,r=De(n.pad,0),o=De(s.pad,0),a=De(n.hard,-je),l=De(s.hard,je),c=De(n.soft,je),h=De(s.soft,-je),u=De(n.mode,0),d=De(s.mode,0),f=t-i,p=Ks(f),y=oi(Ln(i),Ln(t)),m=Ks(y),g=Ln(m-p);(f<1e-24||g>10)&&(f=0,(i==0||t==0)&&(f=1e-24,u==2&&c!=je&&(r=0),d==2&&h!=-je&&(o=0)));let v=f||y||1e3,E=Ks(v),b=Ko(10,Si(E)),R=v*(f==0?i==0?.1:1:r),T=Je(ux(i-R,b/10),24),x=i>=c&&(u==1||u==3&&T<=c||u==2&&T>=c)?c:je,S=oi(a,T<x&&i>=x?x:ts(x,T)),D=v*(f==0?t==0?.1:1:o),I=Je(ph(t+D,b/10),24),k=t<=h&&(d==1||d==3&&I>=h||d==2&&I<=h)?h:-je,W=ts(l,I>k&&t<=k?k:oi(k,I));return S==W&&S==0&&(W=100),[S,W]}var iw=new Intl.NumberFormat(ta?jM.language:"en-US"),Yp=i=>iw.format(i),Mi=Math,lh=Mi.PI,Ln=Mi.abs,Si=Mi.floor,In=Mi.round,Hi=Mi.ceil,ts=Mi.min,oi=Mi.max,Ko=Mi.pow,ky=Mi.sign,Ks=Mi.log10,ax=Mi.log2,sw=(i,t=1)=>Mi.sinh(i)*t,Rp=(i,t=1)=>Mi.asinh(i/t),je=1/0;function Ny(i){return(Ks((i^i>>31)-(i>>31))|0)+1}function Up(i,t,e){return ts(oi(i,t),e)}function lx(i){return typeof i=="function"}function Ie(i){return lx(i)?i:()=>i}var rw=()=>{},cx=i=>i,hx=(i,t)=>t,ow=i=>null,Dy=i=>!0,Oy=(i,t)=>i==t,aw=/\.\d*?(?=9{6,}|0{6,})/gm,to=i=>{if(fx(i)||_r.has(i))return i;let t=`${i}`,e=t.match(aw);if(e==null)return i;let n=e[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${to(s)}e${r}`}return Je(i,n)};function Kr(i,t){return to(Je(to(i/t))*t)}function ph(i,t){return to(Hi(to(i/t))*t)}function ux(i,t){return to(Si(to(i/t))*t)}function Je(i,t=0){if(fx(i))return i;let e=10**t,n=i*e*(1+Number.EPSILON);return In(n)/e}var _r=new Map;function dx(i){return((""+i).split(".")[1]||"").length}function Tl(i,t,e,n){let s=[],r=n.map(dx);for(let o=t;o<e;o++){let a=Ln(o),l=Je(Ko(i,o),a);for(let c=0;c<n.length;c++){let h=i==10?+`${n[c]}e${o}`:n[c]*l,u=(o>=0?0:a)+(o>=r[c]?0:r[c]),d=i==10?h:Je(h,u);s.push(d),_r.set(d,u)}}return s}var wl={},Zp=[],jo=[null,null],vr=Array.isArray,fx=Number.isInteger,lw=i=>i===void 0;function Uy(i){return typeof i=="string"}function mh(i){let t=!1;if(i!=null){let e=i.constructor;t=e==null||e==Object}return t}function cw(i){return i!=null&&typeof i=="object"}var hw=Object.getPrototypeOf(Uint8Array),px="__proto__";function Jo(i,t=mh){let e;if(vr(i)){let n=i.find(s=>s!=null);if(vr(n)||t(n)){e=Array(i.length);for(let s=0;s<i.length;s++)e[s]=Jo(i[s],t)}else e=i.slice()}else if(i instanceof hw)e=i.slice();else if(t(i)){e={};for(let n in i)n!=px&&(e[n]=Jo(i[n],t))}else e=i;return e}function Cn(i){let t=arguments;for(let e=1;e<t.length;e++){let n=t[e];for(let s in n)s!=px&&(mh(i[s])?Cn(i[s],Jo(n[s])):i[s]=Jo(n[s]))}return i}var uw=0,dw=1,fw=2;function pw(i,t,e){for(let n=0,s,r=-1;n<t.length;n++){let o=t[n];if(o>r){for(s=o-1;s>=0&&i[s]==null;)i[s--]=null;for(s=o+1;s<e&&i[s]==null;)i[r=s++]=null}}}function mw(i,t){if(xw(i)){let o=i[0].slice();for(let a=1;a<i.length;a++)o.push(...i[a].slice(1));return vw(o[0])||(o=yw(o)),o}let e=new Set;for(let o=0;o<i.length;o++){let l=i[o][0],c=l.length;for(let h=0;h<c;h++)e.add(l[h])}let n=[Array.from(e).sort((o,a)=>o-a)],s=n[0].length,r=new Map;for(let o=0;o<s;o++)r.set(n[0][o],o);for(let o=0;o<i.length;o++){let a=i[o],l=a[0];for(let c=1;c<a.length;c++){let h=a[c],u=Array(s).fill(void 0),d=t?t[o][c]:dw,f=[];for(let p=0;p<h.length;p++){let y=h[p],m=r.get(l[p]);y===null?d!=uw&&(u[m]=y,d==fw&&f.push(m)):u[m]=y}pw(u,f,s),n.push(u)}}return n}var gw=typeof queueMicrotask>"u"?i=>Promise.resolve().then(i):queueMicrotask;function yw(i){let t=i[0],e=t.length,n=Array(e);for(let r=0;r<n.length;r++)n[r]=r;n.sort((r,o)=>t[r]-t[o]);let s=[];for(let r=0;r<i.length;r++){let o=i[r],a=Array(e);for(let l=0;l<e;l++)a[l]=o[n[l]];s.push(a)}return s}function xw(i){let t=i[0][0],e=t.length;for(let n=1;n<i.length;n++){let s=i[n][0];if(s.length!=e)return!1;if(s!=t){for(let r=0;r<e;r++)if(s[r]!=t[r])return!1}}return!0}function vw(i,t=100){let e=i.length;if(e<=1)return!0;let n=0,s=e-1;for(;n<=s&&i[n]==null;)n++;for(;s>=n&&i[s]==null;)s--;if(s<=n)return!0;let r=oi(1,Si((s-n+1)/t));for(let o=i[n],a=n+r;a<=s;a+=r){let l=i[a];if(l!=null){if(l<=o)return!1;o=l}}return!0}var mx=["January","February","March","April","May","June","July","August","September","October","November","December"],gx=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function yx(i){return i.slice(0,3)}var _w=gx.map(yx),bw=mx.map(yx),Sw={MMMM:mx,MMM:bw,WWWW:gx,WWW:_w};function vl(i){return(i<10?"0":"")+i}function Mw(i){return(i<10?"00":i<100?"0":"")+i}var ww={YYYY:i=>i.getFullYear(),YY:i=>(i.getFullYear()+"").slice(2),MMMM:(i,t)=>t.MMMM[i.getMonth()],MMM:(i,t)=>t.MMM[i.getMonth()],MM:i=>vl(i.getMonth()+1),M:i=>i.getMonth()+1,DD:i=>vl(i.getDate()),D:i=>i.getDate(),WWWW:(i,t)=>t.WWWW[i.getDay()],WWW:(i,t)=>t.WWW[i.getDay()],HH:i=>vl(i.getHours()),H:i=>i.getHours(),h:i=>{let t=i.getHours();return t==0?12:t>12?t-12:t},AA:i=>i.getHours()>=12?"PM":"AM",aa:i=>i.getHours()>=12?"pm":"am",a:i=>i.getHours()>=12?"p":"a",mm:i=>vl(i.getMinutes()),m:i=>i.getMinutes(),ss:i=>vl(i.getSeconds()),s:i=>i.getSeconds(),fff:i=>Mw(i.getMilliseconds())};function Kp(i,t){t=t||Sw;let e=[],n=/\{([a-z]+)\}|[^{]+/gi,s;for(;s=n.exec(i);)e.push(s[0][0]=="{"?ww[s[1]]:s[0]);return r=>{let o="";for(let a=0;a<e.length;a++)o+=typeof e[a]=="string"?e[a]:e[a](r,t);return o}}var Tw=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Ew(i,t){let e;return t=="UTC"||t=="Etc/UTC"?e=new Date(+i+i.getTimezoneOffset()*6e4):t==Tw?e=i:(e=new Date(i.toLocaleString("en-US",{timeZone:t})),e.setMilliseconds(i.getMilliseconds())),e}var xx=i=>i%1==0,uh=[1,2,2.5,5],Aw=Tl(10,-32,0,uh),vx=Tl(10,0,32,uh),Cw=vx.filter(xx),jr=Aw.concat(vx),jp=`
`,_x="{YYYY}",Fy=jp+_x,bx="{M}/{D}",Sl=jp+bx,oh=Sl+"/{YY}",Sx="{aa}",Rw="{h}:{mm}",Yo=Rw+Sx,By=jp+Yo,zy=":{ss}",Ve=null;function Mx(i){let t=i*1e3,e=t*60,n=e*60,s=n*24,r=s*30,o=s*365,l=(i==1?Tl(10,0,3,uh).filter(xx):Tl(10,-3,0,uh)).concat([t,t*5,t*10,t*15,t*30,e,e*5,e*10,e*15,e*30,n,n*2,n*3,n*4,n*6,n*8,n*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,o,o*2,o*5,o*10,o*25,o*50,o*100]),c=[[o,_x,Ve,Ve,Ve,Ve,Ve,Ve,1],[s*28,"{MMM}",Fy,Ve,Ve,Ve,Ve,Ve,1],[s,bx,Fy,Ve,Ve,Ve,Ve,Ve,1],[n,"{h}"+Sx,oh,Ve,Sl,Ve,Ve,Ve,1],[e,Yo,oh,Ve,Sl,Ve,Ve,Ve,1],[t,zy,oh+" "+Yo,Ve,Sl+" "+Yo,Ve,By,Ve,1],[i,zy+".{fff}",oh+" "+Yo,Ve,Sl+" "+Yo,Ve,By,Ve,1]];function h(u){return(d,f,p,y,m,g)=>{let v=[],E=m>=o,b=m>=r&&m<o,R=u(p),T=Je(R*i,3),x=Pp(R.getFullYear(),E?0:R.getMonth(),b||E?1:R.getDate()),S=Je(x*i,3);if(b||E){let D=b?m/r:0,I=E?m/o:0,k=T==S?T:Je(Pp(x.getFullYear()+I,x.getMonth()+D,1)*i,3),W=new Date(In(k/i)),O=W.getFullYear(),G=W.getMonth();for(let V=0;k<=y;V++){let Y=Pp(O+I*V,G+D*V,1),z=Y-u(Je(Y*i,3));k=Je((+Y+z)*i,3),k<=y&&v.push(k)}}else{let D=m>=s?s:m,I=Si(p)-Si(T),k=S+I+ph(T-S,D);v.push(k);let W=u(k),O=W.getHours()+W.getMinutes()/e+W.getSeconds()/n,G=m/n,V=d.axes[f]._space,Y=g/V;for(;k=Je(k+m,i==1?0:3),!(k>y);)if(G>1){let z=Si(Je(O+G,6))%24,tt=u(k).getHours()-z;tt>1&&(tt=-1),k-=tt*n,O=(O+G)%24;let ht=v[v.length-1];Je((k-ht)/m,3)*Y>=.7&&v.push(k)}else v.push(k)}return v}}return[l,c,h]}var[Pw,Iw,Lw]=Mx(1),[kw,Nw,Dw]=Mx(.001);Tl(2,-53,53,[1]);function Hy(i,t){return i.map(e=>e.map((n,s)=>s==0||s==8||n==null?n:t(s==1||e[8]==0?n:e[1]+n)))}function Gy(i,t){return(e,n,s,r,o)=>{let a=t.find(p=>o>=p[0])||t[t.length-1],l,c,h,u,d,f;return n.map(p=>{let y=i(p),m=y.getFullYear(),g=y.getMonth(),v=y.getDate(),E=y.getHours(),b=y.getMinutes(),R=y.getSeconds(),T=m!=l&&a[2]||g!=c&&a[3]||v!=h&&a[4]||E!=u&&a[5]||b!=d&&a[6]||R!=f&&a[7]||a[1];return l=m,c=g,h=v,u=E,d=b,f=R,T(y)})}}function Ow(i,t){let e=Kp(t);return(n,s,r,o,a)=>s.map(l=>e(i(l)))}function Pp(i,t,e){return new Date(i,t,e)}function Vy(i,t){return t(i)}var Uw="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Wy(i,t){return(e,n,s,r)=>r==null?Wp:t(i(n))}function Fw(i,t){let e=i.series[t];return e.width?e.stroke(i,t):e.points.width?e.points.stroke(i,t):null}function Bw(i,t){return i.series[t].fill(i,t)}var zw={show:!0,live:!0,isolate:!1,mount:rw,markers:{show:!0,width:2,stroke:Fw,fill:Bw,dash:"solid"},idx:null,idxs:null,values:[]};function Hw(i,t){let e=i.cursor.points,n=zi(),s=e.size(i,t);ln(n,_l,s),ln(n,bl,s);let r=s/-2;ln(n,"marginLeft",r),ln(n,"marginTop",r);let o=e.width(i,t,s);return o&&ln(n,"borderWidth",o),n}function Gw(i,t){let e=i.series[t].points;return e._fill||e._stroke}function Vw(i,t){let e=i.series[t].points;return e._stroke||e._fill}function Ww(i,t){return i.series[t].points.size}var Ip=[0,0];function $w(i,t,e){return Ip[0]=t,Ip[1]=e,Ip}function ah(i,t,e,n=!0){return s=>{s.button==0&&(!n||s.target==t)&&e(s)}}function Lp(i,t,e,n=!0){return s=>{(!n||s.target==t)&&e(s)}}var Xw={show:!0,x:!0,y:!0,lock:!1,move:$w,points:{one:!1,show:Hw,size:Ww,width:0,stroke:Vw,fill:Gw},bind:{mousedown:ah,mouseup:ah,click:ah,dblclick:ah,mousemove:Lp,mouseleave:Lp,mouseenter:Lp},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(i,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(i,t,e,n,s)=>n-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},wx={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Jp=Cn({},wx,{filter:hx}),Tx=Cn({},Jp,{size:10}),Ex=Cn({},wx,{show:!1}),Qp='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ax="bold "+Qp,Cx=1.5,$y={show:!0,scale:"x",stroke:Vp,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ax,side:2,grid:Jp,ticks:Tx,border:Ex,font:Qp,lineGap:Cx,rotate:0},qw="Value",Yw="Time",Xy={show:!0,scale:"x",auto:!1,sorted:1,min:je,max:-je,idxs:[]};function Zw(i,t,e,n,s){return t.map(r=>r==null?"":Yp(r))}function Kw(i,t,e,n,s,r,o){let a=[],l=_r.get(s)||0;e=o?e:Je(ph(e,s),l);for(let c=e;c<=n;c=Je(c+s,l))a.push(Object.is(c,-0)?0:c);return a}function Fp(i,t,e,n,s,r,o){let a=[],l=i.scales[i.axes[t].scale].log,c=l==10?Ks:ax,h=Si(c(e));s=Ko(l,h),l==10&&(s=jr[Qi(s,jr)]);let u=e,d=s*l;l==10&&(d=jr[Qi(d,jr)]);do a.push(u),u=u+s,l==10&&!_r.has(u)&&(u=Je(u,_r.get(s))),u>=d&&(s=u,d=s*l,l==10&&(d=jr[Qi(d,jr)]));while(u<=n);return a}function jw(i,t,e,n,s,r,o){let l=i.scales[i.axes[t].scale].asinh,c=n>l?Fp(i,t,oi(l,e),n,s):[l],h=n>=0&&e<=0?[0]:[];return(e<-l?Fp(i,t,oi(l,-n),-e,s):[l]).reverse().map(d=>-d).concat(h,c)}var Rx=/./,Jw=/[12357]/,Qw=/[125]/,qy=/1/,Bp=(i,t,e,n)=>i.map((s,r)=>t==4&&s==0||r%n==0&&e.test(s.toExponential()[s<0?1:0])?s:null);function tT(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=i.scales[o],l=i.valToPos,c=r._space,h=l(10,o),u=l(9,o)-h>=c?Rx:l(7,o)-h>=c?Jw:l(5,o)-h>=c?Qw:qy;if(u==qy){let d=Ln(l(1,o)-h);if(d<c)return Bp(t.slice().reverse(),a.distr,u,Hi(c/d)).reverse()}return Bp(t,a.distr,u,1)}function eT(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=r._space,l=i.valToPos,c=Ln(l(1,o)-l(2,o));return c<a?Bp(t.slice().reverse(),3,Rx,Hi(a/c)).reverse():t}function nT(i,t,e,n){return n==null?Wp:t==null?"":Yp(t)}var Yy={show:!0,scale:"y",stroke:Vp,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ax,side:3,grid:Jp,ticks:Tx,border:Ex,font:Qp,lineGap:Cx,rotate:0};function iT(i,t){let e=3+(i||1)*2;return Je(e*t,3)}function sT(i,t){let{scale:e,idxs:n}=i.series[0],s=i._data[0],r=i.valToPos(s[n[0]],e,!0),o=i.valToPos(s[n[1]],e,!0),a=Ln(o-r),l=i.series[t],c=a/(l.points.space*Fe);return n[1]-n[0]<=c}var Zy={scale:null,auto:!0,sorted:0,min:je,max:-je},Px=(i,t,e,n,s)=>s,Ky={show:!0,auto:!0,sorted:0,gaps:Px,alpha:1,facets:[Cn({},Zy,{scale:"x"}),Cn({},Zy,{scale:"y"})]},jy={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Px,alpha:1,points:{show:sT,filter:null},values:null,min:je,max:-je,idxs:[],path:null,clip:null};function rT(i,t,e,n,s){return e/10}var Ix={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},oT=Cn({},Ix,{time:!1,ori:1}),Jy={};function Lx(i,t){let e=Jy[i];return e||(e={key:i,plots:[],sub(n){e.plots.push(n)},unsub(n){e.plots=e.plots.filter(s=>s!=n)},pub(n,s,r,o,a,l,c){for(let h=0;h<e.plots.length;h++)e.plots[h]!=s&&e.plots[h].pub(n,s,r,o,a,l,c)}},i!=null&&(Jy[i]=e)),e}var Qo=1,zp=2;function eo(i,t,e){let n=i.mode,s=i.series[t],r=n==2?i._data[t]:i._data,o=i.scales,a=i.bbox,l=r[0],c=n==2?r[1]:r[t],h=n==2?o[s.facets[0].scale]:o[i.series[0].scale],u=n==2?o[s.facets[1].scale]:o[s.scale],d=a.left,f=a.top,p=a.width,y=a.height,m=i.valToPosH,g=i.valToPosV;return h.ori==0?e(s,l,c,h,u,m,g,d,f,p,y,yh,ea,vh,Nx,Ox):e(s,l,c,h,u,g,m,f,d,y,p,xh,na,nm,Dx,Ux)}function tm(i,t){let e=0,n=0,s=De(i.bands,Zp);for(let r=0;r<s.length;r++){let o=s[r];o.series[0]==t?e=o.dir:o.series[1]==t&&(o.dir==1?n|=1:n|=2)}return[e,n==1?-1:n==2?1:n==3?2:0]}function aT(i,t,e,n,s){let r=i.mode,o=i.series[t],a=r==2?o.facets[1].scale:o.scale,l=i.scales[a];return s==-1?l.min:s==1?l.max:l.distr==3?l.dir==1?l.min:l.max:0}function js(i,t,e,n,s,r){return eo(i,t,(o,a,l,c,h,u,d,f,p,y,m)=>{let g=o.pxRound,v=c.dir*(c.ori==0?1:-1),E=c.ori==0?ea:na,b,R;v==1?(b=e,R=n):(b=n,R=e);let T=g(u(a[b],c,y,f)),x=g(d(l[b],h,m,p)),S=g(u(a[R],c,y,f)),D=g(d(r==1?h.max:h.min,h,m,p)),I=new Path2D(s);return E(I,S,D),E(I,T,D),E(I,T,x),I})}function gh(i,t,e,n,s,r){let o=null;if(i.length>0){o=new Path2D;let a=t==0?vh:nm,l=e;for(let u=0;u<i.length;u++){let d=i[u];if(d[1]>d[0]){let f=d[0]-l;f>0&&a(o,l,n,f,n+r),l=d[1]}}let c=e+s-l,h=10;c>0&&a(o,l,n-h/2,c,n+r+h)}return o}function lT(i,t,e){let n=i[i.length-1];n&&n[0]==t?n[1]=e:i.push([t,e])}function em(i,t,e,n,s,r,o){let a=[],l=i.length;for(let c=s==1?e:n;c>=e&&c<=n;c+=s)if(t[c]===null){let u=c,d=c;if(s==1)for(;++c<=n&&t[c]===null;)d=c;else for(;--c>=e&&t[c]===null;)d=c;let f=r(i[u]),p=d==u?f:r(i[d]),y=u-s;f=o<=0&&y>=0&&y<l?r(i[y]):f;let g=d+s;p=o>=0&&g>=0&&g<l?r(i[g]):p,p>=f&&a.push([f,p])}return a}function Qy(i){return i==0?cx:i==1?In:t=>Kr(t,i)}function kx(i){let t=i==0?yh:xh,e=i==0?(s,r,o,a,l,c)=>{s.arcTo(r,o,a,l,c)}:(s,r,o,a,l,c)=>{s.arcTo(o,r,l,a,c)},n=i==0?(s,r,o,a,l)=>{s.rect(r,o,a,l)}:(s,r,o,a,l)=>{s.rect(o,r,l,a)};return(s,r,o,a,l,c=0,h=0)=>{c==0&&h==0?n(s,r,o,a,l):(c=ts(c,a/2,l/2),h=ts(h,a/2,l/2),t(s,r+c,o),e(s,r+a,o,r+a,o+l,c),e(s,r+a,o+l,r,o+l,h),e(s,r,o+l,r,o,h),e(s,r,o,r+a,o,c),s.closePath())}}var yh=(i,t,e)=>{i.moveTo(t,e)},xh=(i,t,e)=>{i.moveTo(e,t)},ea=(i,t,e)=>{i.lineTo(t,e)},na=(i,t,e)=>{i.lineTo(e,t)},vh=kx(0),nm=kx(1),Nx=(i,t,e,n,s,r)=>{i.arc(t,e,n,s,r)},Dx=(i,t,e,n,s,r)=>{i.arc(e,t,n,s,r)},Ox=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(t,e,n,s,r,o)},Ux=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(e,t,s,n,o,r)};function Fx(i){return(t,e,n,s,r)=>eo(t,e,(o,a,l,c,h,u,d,f,p,y,m)=>{let{pxRound:g,points:v}=o,E,b;c.ori==0?(E=yh,b=Nx):(E=xh,b=Dx);let R=Je(v.width*Fe,3),T=(v.size-v.width)/2*Fe,x=Je(T*2,3),S=new Path2D,D=new Path2D,{left:I,top:k,width:W,height:O}=t.bbox;vh(D,I-x,k-x,W+x*2,O+x*2);let G=V=>{if(l[V]!=null){let Y=g(u(a[V],c,y,f)),z=g(d(l[V],h,m,p));E(S,Y+T,z),b(S,Y,z,T,0,lh*2)}};if(r)r.forEach(G);else for(let V=n;V<=s;V++)G(V);return{stroke:R>0?S:null,fill:S,clip:D,flags:Qo|zp}})}function Bx(i){return(t,e,n,s,r,o)=>{n!=s&&(r!=n&&o!=n&&i(t,e,n),r!=s&&o!=s&&i(t,e,s),i(t,e,o))}}var cT=Bx(ea),hT=Bx(na);function zx(i){let t=De(i?.alignGaps,0);return(e,n,s,r)=>eo(e,n,(o,a,l,c,h,u,d,f,p,y,m)=>{[s,r]=dh(l,s,r);let g=o.pxRound,v=O=>g(u(O,c,y,f)),E=O=>g(d(O,h,m,p)),b,R;c.ori==0?(b=ea,R=cT):(b=na,R=hT);let T=c.dir*(c.ori==0?1:-1),x={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qo},S=x.stroke,D=!1;if(r-s>=y*4){let O=ft=>e.posToVal(ft,c.key,!0),G=null,V=null,Y,z,st,K=v(a[T==1?s:r]),tt=v(a[s]),ht=v(a[r]),ut=O(T==1?tt+1:ht-1);for(let ft=T==1?s:r;ft>=s&&ft<=r;ft+=T){let Q=a[ft],bt=(T==1?Q<ut:Q>ut)?K:v(Q),Pt=l[ft];bt==K?Pt!=null?(z=Pt,G==null?(b(S,bt,E(z)),Y=G=V=z):z<G?G=z:z>V&&(V=z)):Pt===null&&(D=!0):(G!=null&&R(S,K,E(G),E(V),E(Y),E(z)),Pt!=null?(z=Pt,b(S,bt,E(z)),G=V=Y=z):(G=V=null,Pt===null&&(D=!0)),K=bt,ut=O(K+T))}G!=null&&G!=V&&st!=K&&R(S,K,E(G),E(V),E(Y),E(z))}else for(let O=T==1?s:r;O>=s&&O<=r;O+=T){let G=l[O];G===null?D=!0:G!=null&&b(S,v(a[O]),E(G))}let[k,W]=tm(e,n);if(o.fill!=null||k!=0){let O=x.fill=new Path2D(S),G=o.fillTo(e,n,o.min,o.max,k),V=E(G),Y=v(a[s]),z=v(a[r]);T==-1&&([z,Y]=[Y,z]),b(O,z,V),b(O,Y,V)}if(!o.spanGaps){let O=[];D&&O.push(...em(a,l,s,r,T,v,t)),x.gaps=O=o.gaps(e,n,s,r,O),x.clip=gh(O,c.ori,f,p,y,m)}return W!=0&&(x.band=W==2?[js(e,n,s,r,S,-1),js(e,n,s,r,S,1)]:js(e,n,s,r,S,W)),x})}function uT(i){let t=De(i.align,1),e=De(i.ascDesc,!1),n=De(i.alignGaps,0),s=De(i.extend,!1);return(r,o,a,l)=>eo(r,o,(c,h,u,d,f,p,y,m,g,v,E)=>{[a,l]=dh(u,a,l);let b=c.pxRound,{left:R,width:T}=r.bbox,x=tt=>b(p(tt,d,v,m)),S=tt=>b(y(tt,f,E,g)),D=d.ori==0?ea:na,I={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qo},k=I.stroke,W=d.dir*(d.ori==0?1:-1),O=S(u[W==1?a:l]),G=x(h[W==1?a:l]),V=G,Y=G;s&&t==-1&&(Y=R,D(k,Y,O)),D(k,G,O);for(let tt=W==1?a:l;tt>=a&&tt<=l;tt+=W){let ht=u[tt];if(ht==null)continue;let ut=x(h[tt]),ft=S(ht);t==1?D(k,ut,O):D(k,V,ft),D(k,ut,ft),O=ft,V=ut}let z=V;s&&t==1&&(z=R+T,D(k,z,O));let[st,K]=tm(r,o);if(c.fill!=null||st!=0){let tt=I.fill=new Path2D(k),ht=c.fillTo(r,o,c.min,c.max,st),ut=S(ht);D(tt,z,ut),D(tt,Y,ut)}if(!c.spanGaps){let tt=[];tt.push(...em(h,u,a,l,W,x,n));let ht=c.width*Fe/2,ut=e||t==1?ht:-ht,ft=e||t==-1?-ht:ht;tt.forEach(Q=>{Q[0]+=ut,Q[1]+=ft}),I.gaps=tt=c.gaps(r,o,a,l,tt),I.clip=gh(tt,d.ori,m,g,v,E)}return K!=0&&(I.band=K==2?[js(r,o,a,l,k,-1),js(r,o,a,l,k,1)]:js(r,o,a,l,k,K)),I})}function tx(i,t,e,n,s,r,o=je){if(i.length>1){let a=null;for(let l=0,c=1/0;l<i.length;l++)if(t[l]!==void 0){if(a!=null){let h=Ln(i[l]-i[a]);h<c&&(c=h,o=Ln(e(i[l],n,s,r)-e(i[a],n,s,r)))}a=l}}return o}function dT(i){i=i||wl;let t=De(i.size,[.6,je,1]),e=i.align||0,n=i.gap||0,s=i.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=Ie(s),o=1-t[0],a=De(t[1],je),l=De(t[2],1),c=De(i.disp,wl),h=De(i.each,f=>{}),{fill:u,stroke:d}=c;return(f,p,y,m)=>eo(f,p,(g,v,E,b,R,T,x,S,D,I,k)=>{let W=g.pxRound,O=e,G=n*Fe,V=a*Fe,Y=l*Fe,z,st;b.ori==0?[z,st]=r(f,p):[st,z]=r(f,p);let K=b.dir*(b.ori==0?1:-1),tt=b.ori==0?vh:nm,ht=b.ori==0?h:(wt,qt,pe,vt,Ge,Zt,ie)=>{h(wt,qt,pe,Ge,vt,ie,Zt)},ut=De(f.bands,Zp).find(wt=>wt.series[0]==p),ft=ut!=null?ut.dir:0,Q=g.fillTo(f,p,g.min,g.max,ft),xt=W(x(Q,R,k,D)),bt,Pt,Mt,Vt=I,he=W(g.width*Fe),Yt=!1,ue=null,fe=null,rt=null,St=null;u!=null&&(he==0||d!=null)&&(Yt=!0,ue=u.values(f,p,y,m),fe=new Map,new Set(ue).forEach(wt=>{wt!=null&&fe.set(wt,new Path2D)}),he>0&&(rt=d.values(f,p,y,m),St=new Map,new Set(rt).forEach(wt=>{wt!=null&&St.set(wt,new Path2D)})));let{x0:yt,size:Bt}=c;if(yt!=null&&Bt!=null){O=1,v=yt.values(f,p,y,m),yt.unit==2&&(v=v.map(pe=>f.posToVal(S+pe*I,b.key,!0)));let wt=Bt.values(f,p,y,m);Bt.unit==2?Pt=wt[0]*I:Pt=T(wt[0],b,I,S)-T(0,b,I,S),Vt=tx(v,E,T,b,I,S,Vt),Mt=Vt-Pt+G}else Vt=tx(v,E,T,b,I,S,Vt),Mt=Vt*o+G,Pt=Vt-Mt;Mt<1&&(Mt=0),he>=Pt/2&&(he=0),Mt<5&&(W=cx);let Ct=Mt>0,re=Vt-Mt-(Ct?he:0);Pt=W(Up(re,Y,V)),bt=(O==0?Pt/2:O==K?0:Pt)-O*K*((O==0?G/2:0)+(Ct?he/2:0));let Ft={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},ye=Yt?null:new Path2D,me=null;if(ut!=null)me=f.data[ut.series[1]];else{let{y0:wt,y1:qt}=c;wt!=null&&qt!=null&&(E=qt.values(f,p,y,m),me=wt.values(f,p,y,m))}let be=z*Pt,U=st*Pt;for(let wt=K==1?y:m;wt>=y&&wt<=m;wt+=K){let qt=E[wt];if(qt==null)continue;if(me!=null){let X=me[wt]??0;if(qt-X==0)continue;xt=x(X,R,k,D)}let pe=b.distr!=2||c!=null?v[wt]:wt,vt=T(pe,b,I,S),Ge=x(De(qt,Q),R,k,D),Zt=W(vt-bt),ie=W(oi(Ge,xt)),P=W(ts(Ge,xt)),w=ie-P;if(qt!=null){let X=qt<0?U:be,ct=qt<0?be:U;Yt?(he>0&&rt[wt]!=null&&tt(St.get(rt[wt]),Zt,P+Si(he/2),Pt,oi(0,w-he),X,ct),ue[wt]!=null&&tt(fe.get(ue[wt]),Zt,P+Si(he/2),Pt,oi(0,w-he),X,ct)):tt(ye,Zt,P+Si(he/2),Pt,oi(0,w-he),X,ct),ht(f,p,wt,Zt-he/2,P,Pt+he,w)}}return he>0?Ft.stroke=Yt?St:ye:Yt||(Ft._fill=g.width==0?g._fill:g._stroke??g._fill,Ft.width=0),Ft.fill=Yt?fe:ye,Ft})}function fT(i,t){let e=De(t?.alignGaps,0);return(n,s,r,o)=>eo(n,s,(a,l,c,h,u,d,f,p,y,m,g)=>{[r,o]=dh(c,r,o);let v=a.pxRound,E=z=>v(d(z,h,m,p)),b=z=>v(f(z,u,g,y)),R,T,x;h.ori==0?(R=yh,x=ea,T=Ox):(R=xh,x=na,T=Ux);let S=h.dir*(h.ori==0?1:-1),D=E(l[S==1?r:o]),I=D,k=[],W=[];for(let z=S==1?r:o;z>=r&&z<=o;z+=S)if(c[z]!=null){let K=l[z],tt=E(K);k.push(I=tt),W.push(b(c[z]))}let O={stroke:i(k,W,R,x,T,v),fill:null,clip:null,band:null,gaps:null,flags:Qo},G=O.stroke,[V,Y]=tm(n,s);if(a.fill!=null||V!=0){let z=O.fill=new Path2D(G),st=a.fillTo(n,s,a.min,a.max,V),K=b(st);x(z,I,K),x(z,D,K)}if(!a.spanGaps){let z=[];z.push(...em(l,c,r,o,S,E,e)),O.gaps=z=a.gaps(n,s,r,o,z),O.clip=gh(z,h.ori,p,y,m,g)}return Y!=0&&(O.band=Y==2?[js(n,s,r,o,G,-1),js(n,s,r,o,G,1)]:js(n,s,r,o,G,Y)),O})}function pT(i){return fT(mT,i)}function mT(i,t,e,n,s,r){let o=i.length;if(o<2)return null;let a=new Path2D;if(e(a,i[0],t[0]),o==2)n(a,i[1],t[1]);else{let l=Array(o),c=Array(o-1),h=Array(o-1),u=Array(o-1);for(let d=0;d<o-1;d++)h[d]=t[d+1]-t[d],u[d]=i[d+1]-i[d],c[d]=h[d]/u[d];l[0]=c[0];for(let d=1;d<o-1;d++)c[d]===0||c[d-1]===0||c[d-1]>0!=c[d]>0?l[d]=0:(l[d]=3*(u[d-1]+u[d])/((2*u[d]+u[d-1])/c[d-1]+(u[d]+2*u[d-1])/c[d]),isFinite(l[d])||(l[d]=0));l[o-1]=c[o-2];for(let d=0;d<o-1;d++)s(a,i[d]+u[d]/3,t[d]+l[d]*u[d]/3,i[d+1]-u[d]/3,t[d+1]-l[d+1]*u[d]/3,i[d+1],t[d+1])}return a}var Hp=new Set;function ex(){for(let i of Hp)i.syncRect(!0)}ta&&(Qr(ZM,Zo,ex),Qr(KM,Zo,ex,!0),Qr(ch,Zo,()=>{kn.pxRatio=Fe}));var gT=zx(),yT=Fx();function nx(i,t,e,n){return(n?[i[0],i[1]].concat(i.slice(2)):[i[0]].concat(i.slice(1))).map((r,o)=>Gp(r,o,t,e))}function xT(i,t){return i.map((e,n)=>n==0?{}:Cn({},t,e))}function Gp(i,t,e,n){return Cn({},t==0?e:n,i)}function Hx(i,t,e){return t==null?jo:[t,e]}var vT=Hx;function _T(i,t,e){return t==null?jo:hh(t,e,qp,!0)}function Gx(i,t,e,n){return t==null?jo:fh(t,e,i.scales[n].log,!1)}var bT=Gx;function Vx(i,t,e,n){return t==null?jo:Xp(t,e,i.scales[n].log,!1)}var ST=Vx;function MT(i,t,e,n,s){let r=oi(Ny(i),Ny(t)),o=t-i,a=Qi(s/n*o,e);do{let l=e[a],c=n*l/o;if(c>=s&&r+(l<5?_r.get(l):0)<=17)return[l,c]}while(++a<e.length);return[0,0]}function ix(i){let t,e;return i=i.replace(/(\d+)px/,(n,s)=>(t=In((e=+s)*Fe))+"px"),[i,t,e]}function wT(i){i.show&&[i.font,i.labelFont].forEach(t=>{let e=Je(t[2]*Fe,1);t[0]=t[0].replace(/[0-9.]+px/,e+"px"),t[1]=e})}function kn(i,t,e){let n={mode:De(i.mode,1)},s=n.mode;function r(_,A,L,N){let $=A.valToPct(_);return N+L*(A.dir==-1?1-$:$)}function o(_,A,L,N){let $=A.valToPct(_);return N+L*(A.dir==-1?$:1-$)}function a(_,A,L,N){return A.ori==0?r(_,A,L,N):o(_,A,L,N)}n.valToPosH=r,n.valToPosV=o;let l=!1;n.status=0;let c=n.root=zi(IM);if(i.id!=null&&(c.id=i.id),bi(c,i.class),i.title){let _=zi(NM,c);_.textContent=i.title}let h=Ji("canvas"),u=n.ctx=h.getContext("2d"),d=zi(DM,c);Qr("click",d,_=>{_.target===p&&(rn!=Ho||un!=Go)&&Xn.click(n,_)},!0);let f=n.under=zi(OM,d);d.appendChild(h);let p=n.over=zi(UM,d);i=Jo(i);let y=+De(i.pxAlign,1),m=Qy(y);(i.plugins||[]).forEach(_=>{_.opts&&(i=_.opts(n,i)||i)});let g=i.ms||.001,v=n.series=s==1?nx(i.series||[],Xy,jy,!1):xT(i.series||[null],Ky),E=n.axes=nx(i.axes||[],$y,Yy,!0),b=n.scales={},R=n.bands=i.bands||[];R.forEach(_=>{_.fill=Ie(_.fill||null),_.dir=De(_.dir,-1)});let T=s==2?v[1].facets[0].scale:v[0].scale,x={axes:qs,series:Se},S=(i.drawOrder||["axes","series"]).map(_=>x[_]);function D(_){let A=_.distr==3?L=>Ks(L>0?L:_.clamp(n,L,_.min,_.max,_.key)):_.distr==4?L=>Rp(L,_.asinh):_.distr==100?L=>_.fwd(L):L=>L;return L=>{let N=A(L),{_min:$,_max:j}=_,lt=j-$;return(N-$)/lt}}function I(_){let A=b[_];if(A==null){let L=(i.scales||wl)[_]||wl;if(L.from!=null){I(L.from);let N=Cn({},b[L.from],L,{key:_});N.valToPct=D(N),b[_]=N}else{A=b[_]=Cn({},_==T?Ix:oT,L),A.key=_;let N=A.time,$=A.range,j=vr($);if((_!=T||s==2&&!N)&&(j&&($[0]==null||$[1]==null)&&($={min:$[0]==null?Iy:{mode:1,hard:$[0],soft:$[0]},max:$[1]==null?Iy:{mode:1,hard:$[1],soft:$[1]}},j=!1),!j&&mh($))){let lt=$;$=(pt,At,zt)=>At==null?jo:hh(At,zt,lt)}A.range=Ie($||(N?vT:_==T?A.distr==3?bT:A.distr==4?ST:Hx:A.distr==3?Gx:A.distr==4?Vx:_T)),A.auto=Ie(j?!1:A.auto),A.clamp=Ie(A.clamp||rT),A._min=A._max=null,A.valToPct=D(A)}}}I("x"),I("y"),s==1&&v.forEach(_=>{I(_.scale)}),E.forEach(_=>{I(_.scale)});for(let _ in i.scales)I(_);let k=b[T],W=k.distr,O,G;k.ori==0?(bi(c,LM),O=r,G=o):(bi(c,kM),O=o,G=r);let V={};for(let _ in b){let A=b[_];(A.min!=null||A.max!=null)&&(V[_]={min:A.min,max:A.max},A.min=A.max=null)}let Y=i.tzDate||(_=>new Date(In(_/g))),z=i.fmtDate||Kp,st=g==1?Lw(Y):Dw(Y),K=Gy(Y,Hy(g==1?Iw:Nw,z)),tt=Wy(Y,Vy(Uw,z)),ht=[],ut=n.legend=Cn({},zw,i.legend),ft=n.cursor=Cn({},Xw,{drag:{y:s==2}},i.cursor),Q=ut.show,xt=ft.show,bt=ut.markers;ut.idxs=ht,bt.width=Ie(bt.width),bt.dash=Ie(bt.dash),bt.stroke=Ie(bt.stroke),bt.fill=Ie(bt.fill);let Pt,Mt,Vt,he=[],Yt=[],ue,fe=!1,rt={};if(ut.live){let _=v[1]?v[1].values:null;fe=_!=null,ue=fe?_(n,1,0):{_:0};for(let A in ue)rt[A]=Wp}if(Q)if(Pt=Ji("table",VM,c),Vt=Ji("tbody",null,Pt),ut.mount(n,Pt),fe){Mt=Ji("thead",null,Pt,Vt);let _=Ji("tr",null,Mt);Ji("th",null,_);for(var St in ue)Ji("th",xy,_).textContent=St}else bi(Pt,$M),ut.live&&bi(Pt,WM);let yt={show:!0},Bt={show:!1};function Ct(_,A){if(A==0&&(fe||!ut.live||s==2))return jo;let L=[],N=Ji("tr",XM,Vt,Vt.childNodes[A]);bi(N,_.class),_.show||bi(N,Jr);let $=Ji("th",null,N);if(bt.show){let pt=zi(qM,$);if(A>0){let At=bt.width(n,A);At&&(pt.style.border=At+"px "+bt.dash(n,A)+" "+bt.stroke(n,A)),pt.style.background=bt.fill(n,A)}}let j=zi(xy,$);_.label instanceof HTMLElement?j.appendChild(_.label):j.textContent=_.label,A>0&&(bt.show||(j.style.color=_.width>0?bt.stroke(n,A):bt.fill(n,A)),Ft("click",$,pt=>{if(ft._lock)return;te(pt);let At=v.indexOf(_);if((pt.ctrlKey||pt.metaKey)!=ut.isolate){let zt=v.some((Ht,Xt)=>Xt>0&&Xt!=At&&Ht.show);v.forEach((Ht,Xt)=>{Xt>0&&Ss(Xt,zt?Xt==At?yt:Bt:yt,!0,An.setSeries)})}else Ss(At,{show:!_.show},!0,An.setSeries)},!1),$t&&Ft(Sy,$,pt=>{ft._lock||(te(pt),Ss(v.indexOf(_),Wo,!0,An.setSeries))},!1));for(var lt in ue){let pt=Ji("td",YM,N);pt.textContent="--",L.push(pt)}return[N,L]}let re=new Map;function Ft(_,A,L,N=!0){let $=re.get(A)||{},j=ft.bind[_](n,A,L,N);j&&(Qr(_,A,$[_]=j),re.set(A,$))}function ye(_,A,L){let N=re.get(A)||{};for(let $ in N)(_==null||$==_)&&(Op($,A,N[$]),delete N[$]);_==null&&re.delete(A)}let me=0,be=0,U=0,wt=0,qt=0,pe=0,vt=qt,Ge=pe,Zt=U,ie=wt,P=0,w=0,X=0,ct=0;n.bbox={};let ot=!1,Tt=!1,Et=!1,et=!1,it=!1,gt=!1;function Gt(_,A,L){(L||_!=n.width||A!=n.height)&&F(_,A),Me(!1),Et=!0,Tt=!0,$n()}function F(_,A){n.width=me=U=_,n.height=be=wt=A,qt=pe=0,kt(),Nt();let L=n.bbox;P=L.left=Kr(qt*Fe,.5),w=L.top=Kr(pe*Fe,.5),X=L.width=Kr(U*Fe,.5),ct=L.height=Kr(wt*Fe,.5)}let nt=3;function dt(){let _=!1,A=0;for(;!_;){A++;let L=Fo(A),N=bs(A);_=A==nt||L&&N,_||(F(n.width,n.height),Tt=!0)}}function _t({width:_,height:A}){Gt(_,A)}n.setSize=_t;function kt(){let _=!1,A=!1,L=!1,N=!1;E.forEach(($,j)=>{if($.show&&$._show){let{side:lt,_size:pt}=$,At=lt%2,zt=$.label!=null?$.labelSize:0,Ht=pt+zt;Ht>0&&(At?(U-=Ht,lt==3?(qt+=Ht,N=!0):L=!0):(wt-=Ht,lt==0?(pe+=Ht,_=!0):A=!0))}}),vs[0]=_,vs[1]=L,vs[2]=A,vs[3]=N,U-=Zi[1]+Zi[3],qt+=Zi[3],wt-=Zi[2]+Zi[0],pe+=Zi[0]}function Nt(){let _=qt+U,A=pe+wt,L=qt,N=pe;function $(j,lt){switch(j){case 1:return _+=lt,_-lt;case 2:return A+=lt,A-lt;case 3:return L-=lt,L+lt;case 0:return N-=lt,N+lt}}E.forEach((j,lt)=>{if(j.show&&j._show){let pt=j.side;j._pos=$(pt,j._size),j.label!=null&&(j._lpos=$(pt,j.labelSize))}})}if(ft.dataIdx==null){let _=ft.hover,A=_.skip=new Set(_.skip??[]);A.add(void 0);let L=_.prox=Ie(_.prox),N=_.bias??=0;ft.dataIdx=($,j,lt,pt)=>{if(j==0)return lt;let At=lt,zt=L($,j,lt,pt)??je,Ht=zt>=0&&zt<je,Xt=k.ori==0?U:wt,xe=ft.left,Ue=t[0],ke=t[j];if(A.has(ke[lt])){At=null;let Re=null,de=null,ee;if(N==0||N==-1)for(ee=lt;Re==null&&ee-- >0;)A.has(ke[ee])||(Re=ee);if(N==0||N==1)for(ee=lt;de==null&&ee++<ke.length;)A.has(ke[ee])||(de=ee);if(Re!=null||de!=null)if(Ht){let an=Re==null?-1/0:O(Ue[Re],k,Xt,0),yn=de==null?1/0:O(Ue[de],k,Xt,0),Vn=xe-an,Ye=yn-xe;Vn<=Ye?Vn<=zt&&(At=Re):Ye<=zt&&(At=de)}else At=de==null?Re:Re==null?de:lt-Re<=de-lt?Re:de}else Ht&&Ln(xe-O(Ue[lt],k,Xt,0))>zt&&(At=null);return At}}let te=_=>{ft.event=_};ft.idxs=ht,ft._lock=!1;let at=ft.points;at.show=Ie(at.show),at.size=Ie(at.size),at.stroke=Ie(at.stroke),at.width=Ie(at.width),at.fill=Ie(at.fill);let oe=n.focus=Cn({},i.focus||{alpha:.3},ft.focus),$t=oe.prox>=0,Lt=$t&&at.one,se=[],Ke=[],Bn=[];function cl(_,A){let L=at.show(n,A);if(L instanceof HTMLElement)return bi(L,GM),bi(L,_.class),As(L,-10,-10,U,wt),p.insertBefore(L,se[A]),L}function Do(_,A){if(s==1||A>0){let L=s==1&&b[_.scale].time,N=_.value;_.value=L?Uy(N)?Wy(Y,Vy(N,z)):N||tt:N||nT,_.label=_.label||(L?Yw:qw)}if(Lt||A>0){_.width=_.width==null?1:_.width,_.paths=_.paths||gT||ow,_.fillTo=Ie(_.fillTo||aT),_.pxAlign=+De(_.pxAlign,y),_.pxRound=Qy(_.pxAlign),_.stroke=Ie(_.stroke||null),_.fill=Ie(_.fill||null),_._stroke=_._fill=_._paths=_._focus=null;let L=iT(oi(1,_.width),1),N=_.points=Cn({},{size:L,width:oi(1,L*.2),stroke:_.stroke,space:L*2,paths:yT,_stroke:null,_fill:null},_.points);N.show=Ie(N.show),N.filter=Ie(N.filter),N.fill=Ie(N.fill),N.stroke=Ie(N.stroke),N.paths=Ie(N.paths),N.pxAlign=_.pxAlign}if(Q){let L=Ct(_,A);he.splice(A,0,L[0]),Yt.splice(A,0,L[1]),ut.values.push(null)}if(xt){ht.splice(A,0,null);let L=null;Lt?A==0&&(L=cl(_,A)):A>0&&(L=cl(_,A)),se.splice(A,0,L),Ke.splice(A,0,0),Bn.splice(A,0,0)}Gn("addSeries",A)}function pp(_,A){A=A??v.length,_=s==1?Gp(_,A,Xy,jy):Gp(_,A,{},Ky),v.splice(A,0,_),Do(v[A],A)}n.addSeries=pp;function th(_){if(v.splice(_,1),Q){ut.values.splice(_,1),Yt.splice(_,1);let A=he.splice(_,1)[0];ye(null,A.firstChild),A.remove()}xt&&(ht.splice(_,1),se.splice(_,1)[0].remove(),Ke.splice(_,1),Bn.splice(_,1)),Gn("delSeries",_)}n.delSeries=th;let vs=[!1,!1,!1,!1];function Ws(_,A){if(_._show=_.show,_.show){let L=_.side%2,N=b[_.scale];N==null&&(_.scale=L?v[1].scale:T,N=b[_.scale]);let $=N.time;_.size=Ie(_.size),_.space=Ie(_.space),_.rotate=Ie(_.rotate),vr(_.incrs)&&_.incrs.forEach(lt=>{!_r.has(lt)&&_r.set(lt,dx(lt))}),_.incrs=Ie(_.incrs||(N.distr==2?Cw:$?g==1?Pw:kw:jr)),_.splits=Ie(_.splits||($&&N.distr==1?st:N.distr==3?Fp:N.distr==4?jw:Kw)),_.stroke=Ie(_.stroke),_.grid.stroke=Ie(_.grid.stroke),_.ticks.stroke=Ie(_.ticks.stroke),_.border.stroke=Ie(_.border.stroke);let j=_.values;_.values=vr(j)&&!vr(j[0])?Ie(j):$?vr(j)?Gy(Y,Hy(j,z)):Uy(j)?Ow(Y,j):j||K:j||Zw,_.filter=Ie(_.filter||(N.distr>=3&&N.log==10?tT:N.distr==3&&N.log==2?eT:hx)),_.font=ix(_.font),_.labelFont=ix(_.labelFont),_._size=_.size(n,null,A,0),_._space=_._rotate=_._incrs=_._found=_._splits=_._values=null,_._size>0&&(vs[A]=!0,_._el=zi(FM,d))}}function $s(_,A,L,N){let[$,j,lt,pt]=L,At=A%2,zt=0;return At==0&&(pt||j)&&(zt=A==0&&!$||A==2&&!lt?In($y.size/3):0),At==1&&($||lt)&&(zt=A==1&&!j||A==3&&!pt?In(Yy.size/2):0),zt}let hl=n.padding=(i.padding||[$s,$s,$s,$s]).map(_=>Ie(De(_,$s))),Zi=n._padding=hl.map((_,A)=>_(n,A,vs,0)),gn,_n=null,bn=null,_s=s==1?v[0].idxs:null,gi=null,fr=!1;function ul(_,A){if(t=_??[],n.data=n._data=t,s==2){gn=0;for(let L=1;L<v.length;L++)gn+=t[L][0].length}else{t.length==0&&(n.data=n._data=t=[[]]),gi=t[0],gn=gi.length;let L=t;if(W==2){L=t.slice();let N=L[0]=Array(gn);for(let $=0;$<gn;$++)N[$]=$}n._data=t=L}if(Me(!0),Gn("setData"),W==2&&(Et=!0),A!==!1){let L=k;L.auto(n,fr)?dl():gr(T,L.min,L.max),et=et||ft.left>=0,gt=!0,$n()}}n.setData=ul;function dl(){fr=!0;let _,A;s==1&&(gn>0?(_n=_s[0]=0,bn=_s[1]=gn-1,_=t[0][_n],A=t[0][bn],W==2?(_=_n,A=bn):_==A&&(W==3?[_,A]=fh(_,_,k.log,!1):W==4?[_,A]=Xp(_,_,k.log,!1):k.time?A=_+In(86400/g):[_,A]=hh(_,A,qp,!0))):(_n=_s[0]=_=null,bn=_s[1]=A=null)),gr(T,_,A)}let Oo,pr,Uo,C,H,J,q,Z,Rt,Dt;function It(_,A,L,N,$,j){_??=_y,L??=Zp,N??="butt",$??=_y,j??="round",_!=Oo&&(u.strokeStyle=Oo=_),$!=pr&&(u.fillStyle=pr=$),A!=Uo&&(u.lineWidth=Uo=A),j!=H&&(u.lineJoin=H=j),N!=J&&(u.lineCap=J=N),L!=C&&u.setLineDash(C=L)}function Ot(_,A,L,N){A!=pr&&(u.fillStyle=pr=A),_!=q&&(u.font=q=_),L!=Z&&(u.textAlign=Z=L),N!=Rt&&(u.textBaseline=Rt=N)}function Jt(_,A,L,N,$=0){if(N.length>0&&_.auto(n,fr)&&(A==null||A.min==null)){let j=De(_n,0),lt=De(bn,N.length-1),pt=L.min==null?tw(N,j,lt,$,_.distr==3):[L.min,L.max];_.min=ts(_.min,L.min=pt[0]),_.max=oi(_.max,L.max=pt[1])}}let ae={min:null,max:null};function Ee(){for(let N in b){let $=b[N];V[N]==null&&($.min==null||V[T]!=null&&$.auto(n,fr))&&(V[N]=ae)}for(let N in b){let $=b[N];V[N]==null&&$.from!=null&&V[$.from]!=null&&(V[N]=ae)}V[T]!=null&&Me(!0);let _={};for(let N in V){let $=V[N];if($!=null){let j=_[N]=Jo(b[N],cw);if($.min!=null)Cn(j,$);else if(N!=T||s==2)if(gn==0&&j.from==null){let lt=j.range(n,null,null,N);j.min=lt[0],j.max=lt[1]}else j.min=je,j.max=-je}}if(gn>0){v.forEach((N,$)=>{if(s==1){let j=N.scale,lt=V[j];if(lt==null)return;let pt=_[j];if($==0){let At=pt.range(n,pt.min,pt.max,j);pt.min=At[0],pt.max=At[1],_n=Qi(pt.min,t[0]),bn=Qi(pt.max,t[0]),bn-_n>1&&(t[0][_n]<pt.min&&_n++,t[0][bn]>pt.max&&bn--),N.min=gi[_n],N.max=gi[bn]}else N.show&&N.auto&&Jt(pt,lt,N,t[$],N.sorted);N.idxs[0]=_n,N.idxs[1]=bn}else if($>0&&N.show&&N.auto){let[j,lt]=N.facets,pt=j.scale,At=lt.scale,[zt,Ht]=t[$],Xt=_[pt],xe=_[At];Xt!=null&&Jt(Xt,V[pt],j,zt,j.sorted),xe!=null&&Jt(xe,V[At],lt,Ht,lt.sorted),N.min=lt.min,N.max=lt.max}});for(let N in _){let $=_[N],j=V[N];if($.from==null&&(j==null||j.min==null)){let lt=$.range(n,$.min==je?null:$.min,$.max==-je?null:$.max,N);$.min=lt[0],$.max=lt[1]}}}for(let N in _){let $=_[N];if($.from!=null){let j=_[$.from];if(j.min==null)$.min=$.max=null;else{let lt=$.range(n,j.min,j.max,N);$.min=lt[0],$.max=lt[1]}}}let A={},L=!1;for(let N in _){let $=_[N],j=b[N];if(j.min!=$.min||j.max!=$.max){j.min=$.min,j.max=$.max;let lt=j.distr;j._min=lt==3?Ks(j.min):lt==4?Rp(j.min,j.asinh):lt==100?j.fwd(j.min):j.min,j._max=lt==3?Ks(j.max):lt==4?Rp(j.max,j.asinh):lt==100?j.fwd(j.max):j.max,A[N]=L=!0}}if(L){v.forEach((N,$)=>{s==2?$>0&&A.y&&(N._paths=null):A[N.scale]&&(N._paths=null)});for(let N in A)Et=!0,Gn("setScale",N);xt&&ft.left>=0&&(et=gt=!0)}for(let N in V)V[N]=null}function Kt(_){let A=Up(_n-1,0,gn-1),L=Up(bn+1,0,gn-1);for(;_[A]==null&&A>0;)A--;for(;_[L]==null&&L<gn-1;)L++;return[A,L]}function Se(){if(gn>0){let _=v.some(A=>A._focus)&&Dt!=oe.alpha;_&&(u.globalAlpha=Dt=oe.alpha),v.forEach((A,L)=>{if(L>0&&A.show&&(sn(L,!1),sn(L,!0),A._paths==null)){let N=Dt;Dt!=A.alpha&&(u.globalAlpha=Dt=A.alpha);let $=s==2?[0,t[L][0].length-1]:Kt(t[L]);A._paths=A.paths(n,L,$[0],$[1]),Dt!=N&&(u.globalAlpha=Dt=N)}}),v.forEach((A,L)=>{if(L>0&&A.show){let N=Dt;Dt!=A.alpha&&(u.globalAlpha=Dt=A.alpha),A._paths!=null&&Xe(L,!1);{let $=A._paths!=null?A._paths.gaps:null,j=A.points.show(n,L,_n,bn,$),lt=A.points.filter(n,L,j,$);(j||lt)&&(A.points._paths=A.points.paths(n,L,_n,bn,lt),Xe(L,!0))}Dt!=N&&(u.globalAlpha=Dt=N),Gn("drawSeries",L)}}),_&&(u.globalAlpha=Dt=1)}}function sn(_,A){let L=A?v[_].points:v[_];L._stroke=L.stroke(n,_),L._fill=L.fill(n,_)}function Xe(_,A){let L=A?v[_].points:v[_],{stroke:N,fill:$,clip:j,flags:lt,_stroke:pt=L._stroke,_fill:At=L._fill,_width:zt=L.width}=L._paths;zt=Je(zt*Fe,3);let Ht=null,Xt=zt%2/2;A&&At==null&&(At=zt>0?"#fff":pt);let xe=L.pxAlign==1&&Xt>0;if(xe&&u.translate(Xt,Xt),!A){let Ue=P-zt/2,ke=w-zt/2,Re=X+zt,de=ct+zt;Ht=new Path2D,Ht.rect(Ue,ke,Re,de)}A?Wt(pt,zt,L.dash,L.cap,At,N,$,lt,j):qe(_,pt,zt,L.dash,L.cap,At,N,$,lt,Ht,j),xe&&u.translate(-Xt,-Xt)}function qe(_,A,L,N,$,j,lt,pt,At,zt,Ht){let Xt=!1;At!=0&&R.forEach((xe,Ue)=>{if(xe.series[0]==_){let ke=v[xe.series[1]],Re=t[xe.series[1]],de=(ke._paths||wl).band;vr(de)&&(de=xe.dir==1?de[0]:de[1]);let ee,an=null;ke.show&&de&&nw(Re,_n,bn)?(an=xe.fill(n,Ue)||j,ee=ke._paths.clip):de=null,Wt(A,L,N,$,an,lt,pt,At,zt,Ht,ee,de),Xt=!0}}),Xt||Wt(A,L,N,$,j,lt,pt,At,zt,Ht)}let Pn=Qo|zp;function Wt(_,A,L,N,$,j,lt,pt,At,zt,Ht,Xt){It(_,A,L,N,$),(At||zt||Xt)&&(u.save(),At&&u.clip(At),zt&&u.clip(zt)),Xt?(pt&Pn)==Pn?(u.clip(Xt),Ht&&u.clip(Ht),Pe($,lt),Tn(_,j,A)):pt&zp?(Pe($,lt),u.clip(Xt),Tn(_,j,A)):pt&Qo&&(u.save(),u.clip(Xt),Ht&&u.clip(Ht),Pe($,lt),u.restore(),Tn(_,j,A)):(Pe($,lt),Tn(_,j,A)),(At||zt||Xt)&&u.restore()}function Tn(_,A,L){L>0&&(A instanceof Map?A.forEach((N,$)=>{u.strokeStyle=Oo=$,u.stroke(N)}):A!=null&&_&&u.stroke(A))}function Pe(_,A){A instanceof Map?A.forEach((L,N)=>{u.fillStyle=pr=N,u.fill(L)}):A!=null&&_&&u.fill(A)}function Xs(_,A,L,N){let $=E[_],j;if(N<=0)j=[0,0];else{let lt=$._space=$.space(n,_,A,L,N),pt=$._incrs=$.incrs(n,_,A,L,N,lt);j=MT(A,L,pt,N,lt)}return $._found=j}function En(_,A,L,N,$,j,lt,pt,At,zt){let Ht=lt%2/2;y==1&&u.translate(Ht,Ht),It(pt,lt,At,zt,pt),u.beginPath();let Xt,xe,Ue,ke,Re=$+(N==0||N==3?-j:j);L==0?(xe=$,ke=Re):(Xt=$,Ue=Re);for(let de=0;de<_.length;de++)A[de]!=null&&(L==0?Xt=Ue=_[de]:xe=ke=_[de],u.moveTo(Xt,xe),u.lineTo(Ue,ke));u.stroke(),y==1&&u.translate(-Ht,-Ht)}function Fo(_){let A=!0;return E.forEach((L,N)=>{if(!L.show)return;let $=b[L.scale];if($.min==null){L._show&&(A=!1,L._show=!1,Me(!1));return}else L._show||(A=!1,L._show=!0,Me(!1));let j=L.side,lt=j%2,{min:pt,max:At}=$,[zt,Ht]=Xs(N,pt,At,lt==0?U:wt);if(Ht==0)return;let Xt=$.distr==2,xe=L._splits=L.splits(n,N,pt,At,zt,Ht,Xt),Ue=$.distr==2?xe.map(ee=>gi[ee]):xe,ke=$.distr==2?gi[xe[1]]-gi[xe[0]]:zt,Re=L._values=L.values(n,L.filter(n,Ue,N,Ht,ke),N,Ht,ke);L._rotate=j==2?L.rotate(n,Re,N,Ht):0;let de=L._size;L._size=Hi(L.size(n,Re,N,_)),de!=null&&L._size!=de&&(A=!1)}),A}function bs(_){let A=!0;return hl.forEach((L,N)=>{let $=L(n,N,vs,_);$!=Zi[N]&&(A=!1),Zi[N]=$}),A}function qs(){for(let _=0;_<E.length;_++){let A=E[_];if(!A.show||!A._show)continue;let L=A.side,N=L%2,$,j,lt=A.stroke(n,_),pt=L==0||L==3?-1:1,[At,zt]=A._found;if(A.label!=null){let si=A.labelGap*pt,vi=In((A._lpos+si)*Fe);Ot(A.labelFont[0],lt,"center",L==2?"top":vy),u.save(),N==1?($=j=0,u.translate(vi,In(w+ct/2)),u.rotate((L==3?-lh:lh)/2)):($=In(P+X/2),j=vi);let Zr=lx(A.label)?A.label(n,_,At,zt):A.label;u.fillText(Zr,$,j),u.restore()}if(zt==0)continue;let Ht=b[A.scale],Xt=N==0?X:ct,xe=N==0?P:w,Ue=A._splits,ke=Ht.distr==2?Ue.map(si=>gi[si]):Ue,Re=Ht.distr==2?gi[Ue[1]]-gi[Ue[0]]:At,de=A.ticks,ee=A.border,an=de.show?de.size:0,yn=In(an*Fe),Vn=In((A.alignTo==2?A._size-an-A.gap:A.gap)*Fe),Ye=A._rotate*-lh/180,xn=m(A._pos*Fe),yi=(yn+Vn)*pt,ii=xn+yi;j=N==0?ii:0,$=N==1?ii:0;let Ui=A.font[0],Ki=A.align==1?qo:A.align==2?Ep:Ye>0?qo:Ye<0?Ep:N==0?"center":L==3?Ep:qo,ws=Ye||N==1?"middle":L==2?"top":vy;Ot(Ui,lt,Ki,ws);let xi=A.font[1]*A.lineGap,Fi=Ue.map(si=>m(a(si,Ht,Xt,xe))),ji=A._values;for(let si=0;si<ji.length;si++){let vi=ji[si];if(vi!=null){N==0?$=Fi[si]:j=Fi[si],vi=""+vi;let Zr=vi.indexOf(`
`)==-1?[vi]:vi.split(/\n/gm);for(let ri=0;ri<Zr.length;ri++){let py=Zr[ri];Ye?(u.save(),u.translate($,j+ri*xi),u.rotate(Ye),u.fillText(py,0,0),u.restore()):u.fillText(py,$,j+ri*xi)}}}de.show&&En(Fi,de.filter(n,ke,_,zt,Re),N,L,xn,yn,Je(de.width*Fe,3),de.stroke(n,_),de.dash,de.cap);let Ts=A.grid;Ts.show&&En(Fi,Ts.filter(n,ke,_,zt,Re),N,N==0?2:1,N==0?w:P,N==0?ct:X,Je(Ts.width*Fe,3),Ts.stroke(n,_),Ts.dash,Ts.cap),ee.show&&En([xn],[1],N==0?1:0,N==0?1:2,N==1?w:P,N==1?ct:X,Je(ee.width*Fe,3),ee.stroke(n,_),ee.dash,ee.cap)}Gn("drawAxes")}function Me(_){v.forEach((A,L)=>{L>0&&(A._paths=null,_&&(s==1?(A.min=null,A.max=null):A.facets.forEach(N=>{N.min=null,N.max=null})))})}let dn=!1,ni=!1,Oe=[];function Sn(){ni=!1;for(let _=0;_<Oe.length;_++)Gn(...Oe[_]);Oe.length=0}function $n(){dn||(gw(K0),dn=!0)}function eh(_,A=!1){dn=!0,ni=A,_(n),K0(),A&&Oe.length>0&&queueMicrotask(Sn)}n.batch=eh;function K0(){if(ot&&(Ee(),ot=!1),Et&&(dt(),Et=!1),Tt){if(ln(f,qo,qt),ln(f,"top",pe),ln(f,_l,U),ln(f,bl,wt),ln(p,qo,qt),ln(p,"top",pe),ln(p,_l,U),ln(p,bl,wt),ln(d,_l,me),ln(d,bl,be),h.width=In(me*Fe),h.height=In(be*Fe),E.forEach(({_el:_,_show:A,_size:L,_pos:N,side:$})=>{if(_!=null)if(A){let j=$===3||$===0?L:0,lt=$%2==1;ln(_,lt?"left":"top",N-j),ln(_,lt?"width":"height",L),ln(_,lt?"top":"left",lt?pe:qt),ln(_,lt?"height":"width",lt?wt:U),Dp(_,Jr)}else bi(_,Jr)}),Oo=pr=Uo=H=J=q=Z=Rt=C=null,Dt=1,ml(!0),qt!=vt||pe!=Ge||U!=Zt||wt!=ie){Me(!1);let _=U/Zt,A=wt/ie;if(xt&&!et&&ft.left>=0){ft.left*=_,ft.top*=A,Bo&&As(Bo,In(ft.left),0,U,wt),zo&&As(zo,0,In(ft.top),U,wt);for(let L=0;L<se.length;L++){let N=se[L];N!=null&&(Ke[L]*=_,Bn[L]*=A,As(N,Hi(Ke[L]),Hi(Bn[L]),U,wt))}}if(on.show&&!it&&on.left>=0&&on.width>0){on.left*=_,on.width*=_,on.top*=A,on.height*=A;for(let L in _p)ln(Vo,L,on[L])}vt=qt,Ge=pe,Zt=U,ie=wt}Gn("setSize"),Tt=!1}me>0&&be>0&&(u.clearRect(0,0,h.width,h.height),Gn("drawClear"),S.forEach(_=>_()),Gn("draw")),on.show&&it&&(nh(on),it=!1),xt&&et&&(Yr(null,!0,!1),et=!1),ut.show&&ut.live&&gt&&(xp(),gt=!1),l||(l=!0,n.status=1,Gn("ready")),fr=!1,dn=!1}n.redraw=(_,A)=>{Et=A||!1,_!==!1?gr(T,k.min,k.max):$n()};function mp(_,A){let L=b[_];if(L.from==null){if(gn==0){let N=L.range(n,A.min,A.max,_);A.min=N[0],A.max=N[1]}if(A.min>A.max){let N=A.min;A.min=A.max,A.max=N}if(gn>1&&A.min!=null&&A.max!=null&&A.max-A.min<1e-16)return;_==T&&L.distr==2&&gn>0&&(A.min=Qi(A.min,t[0]),A.max=Qi(A.max,t[0]),A.min==A.max&&A.max++),V[_]=A,ot=!0,$n()}}n.setScale=mp;let gp,yp,Bo,zo,j0,J0,Ho,Go,Q0,ty,rn,un,mr=!1,Xn=ft.drag,zn=Xn.x,Hn=Xn.y;xt&&(ft.x&&(gp=zi(zM,p)),ft.y&&(yp=zi(HM,p)),k.ori==0?(Bo=gp,zo=yp):(Bo=yp,zo=gp),rn=ft.left,un=ft.top);let on=n.select=Cn({show:!0,over:!0,left:0,width:0,top:0,height:0},i.select),Vo=on.show?zi(BM,on.over?p:f):null;function nh(_,A){if(on.show){for(let L in _)on[L]=_[L],L in _p&&ln(Vo,L,_[L]);A!==!1&&Gn("setSelect")}}n.setSelect=nh;function xM(_){if(v[_].show)Q&&Dp(he[_],Jr);else if(Q&&bi(he[_],Jr),xt){let L=Lt?se[0]:se[_];L!=null&&As(L,-10,-10,U,wt)}}function gr(_,A,L){mp(_,{min:A,max:L})}function Ss(_,A,L,N){A.focus!=null&&MM(_),A.show!=null&&v.forEach(($,j)=>{j>0&&(_==j||_==null)&&($.show=A.show,xM(j),s==2?(gr($.facets[0].scale,null,null),gr($.facets[1].scale,null,null)):gr($.scale,null,null),$n())}),L!==!1&&Gn("setSeries",_,A),N&&gl("setSeries",n,_,A)}n.setSeries=Ss;function vM(_,A){Cn(R[_],A)}function _M(_,A){_.fill=Ie(_.fill||null),_.dir=De(_.dir,-1),A=A??R.length,R.splice(A,0,_)}function bM(_){_==null?R.length=0:R.splice(_,1)}n.addBand=_M,n.setBand=vM,n.delBand=bM;function SM(_,A){v[_].alpha=A,xt&&se[_]!=null&&(se[_].style.opacity=A),Q&&he[_]&&(he[_].style.opacity=A)}let Ys,yr,qr,Wo={focus:!0};function MM(_){if(_!=qr){let A=_==null,L=oe.alpha!=1;v.forEach((N,$)=>{if(s==1||$>0){let j=A||$==0||$==_;N._focus=A?null:j,L&&SM($,j?1:oe.alpha)}}),qr=_,L&&$n()}}Q&&$t&&Ft(My,Pt,_=>{ft._lock||(te(_),qr!=null&&Ss(null,Wo,!0,An.setSeries))});function Ms(_,A,L){let N=b[A];L&&(_=_/Fe-(N.ori==1?pe:qt));let $=U;N.ori==1&&($=wt,_=$-_),N.dir==-1&&(_=$-_);let j=N._min,lt=N._max,pt=_/$,At=j+(lt-j)*pt,zt=N.distr;return zt==3?Ko(10,At):zt==4?sw(At,N.asinh):zt==100?N.bwd(At):At}function wM(_,A){let L=Ms(_,T,A);return Qi(L,t[0],_n,bn)}n.valToIdx=_=>Qi(_,t[0]),n.posToIdx=wM,n.posToVal=Ms,n.valToPos=(_,A,L)=>b[A].ori==0?r(_,b[A],L?X:U,L?P:0):o(_,b[A],L?ct:wt,L?w:0),n.setCursor=(_,A,L)=>{rn=_.left,un=_.top,Yr(null,A,L)};function ey(_,A){ln(Vo,qo,on.left=_),ln(Vo,_l,on.width=A)}function ny(_,A){ln(Vo,"top",on.top=_),ln(Vo,bl,on.height=A)}let fl=k.ori==0?ey:ny,pl=k.ori==1?ey:ny;function TM(){if(Q&&ut.live)for(let _=s==2?1:0;_<v.length;_++){if(_==0&&fe)continue;let A=ut.values[_],L=0;for(let N in A)Yt[_][L++].firstChild.nodeValue=A[N]}}function xp(_,A){if(_!=null&&(_.idxs?_.idxs.forEach((L,N)=>{ht[N]=L}):lw(_.idx)||ht.fill(_.idx),ut.idx=ht[0]),Q&&ut.live){for(let L=0;L<v.length;L++)(L>0||s==1&&!fe)&&EM(L,ht[L]);TM()}gt=!1,A!==!1&&Gn("setLegend")}n.setLegend=xp;function EM(_,A){let L=v[_],N=_==0&&W==2?gi:t[_],$;fe?$=L.values(n,_,A)??rt:($=L.value(n,A==null?null:N[A],_,A),$=$==null?rt:{_:$}),ut.values[_]=$}function Yr(_,A,L){Q0=rn,ty=un,[rn,un]=ft.move(n,rn,un),ft.left=rn,ft.top=un,xt&&(Bo&&As(Bo,In(rn),0,U,wt),zo&&As(zo,0,In(un),U,wt));let N,$=_n>bn;Ys=je,yr=null;let j=k.ori==0?U:wt,lt=k.ori==1?U:wt;if(rn<0||gn==0||$){N=ft.idx=null;for(let pt=0;pt<v.length;pt++){let At=se[pt];At!=null&&As(At,-10,-10,U,wt)}$t&&Ss(null,Wo,!0,_==null&&An.setSeries),ut.live&&(ht.fill(N),gt=!0)}else{let pt,At,zt;s==1&&(pt=k.ori==0?rn:un,At=Ms(pt,T),N=ft.idx=Qi(At,t[0],_n,bn),zt=O(t[0][N],k,j,0));let Ht=-10,Xt=-10,xe=0,Ue=0,ke=!0,Re="",de="";for(let ee=s==2?1:0;ee<v.length;ee++){let an=v[ee],yn=ht[ee],Vn=yn==null?null:s==1?t[ee][yn]:t[ee][1][yn],Ye=ft.dataIdx(n,ee,N,At),xn=Ye==null?null:s==1?t[ee][Ye]:t[ee][1][Ye];if(gt=gt||xn!=Vn||Ye!=yn,ht[ee]=Ye,ee>0&&an.show){let yi=Ye==null?-10:Ye==N?zt:O(s==1?t[0][Ye]:t[ee][0][Ye],k,j,0),ii=xn==null?-10:G(xn,s==1?b[an.scale]:b[an.facets[1].scale],lt,0);if($t&&xn!=null){let Ui=k.ori==1?rn:un,Ki=Ln(oe.dist(n,ee,Ye,ii,Ui));if(Ki<Ys){let ws=oe.bias;if(ws!=0){let xi=Ms(Ui,an.scale),Fi=xn>=0?1:-1,ji=xi>=0?1:-1;ji==Fi&&(ji==1?ws==1?xn>=xi:xn<=xi:ws==1?xn<=xi:xn>=xi)&&(Ys=Ki,yr=ee)}else Ys=Ki,yr=ee}}if(gt||Lt){let Ui,Ki;k.ori==0?(Ui=yi,Ki=ii):(Ui=ii,Ki=yi);let ws,xi,Fi,ji,Ts,si,vi=!0,Zr=at.bbox;if(Zr!=null){vi=!1;let ri=Zr(n,ee);Fi=ri.left,ji=ri.top,ws=ri.width,xi=ri.height}else Fi=Ui,ji=Ki,ws=xi=at.size(n,ee);if(si=at.fill(n,ee),Ts=at.stroke(n,ee),Lt)ee==yr&&Ys<=oe.prox&&(Ht=Fi,Xt=ji,xe=ws,Ue=xi,ke=vi,Re=si,de=Ts);else{let ri=se[ee];ri!=null&&(Ke[ee]=Fi,Bn[ee]=ji,Py(ri,ws,xi,vi),Cy(ri,si,Ts),As(ri,Hi(Fi),Hi(ji),U,wt))}}}}if(Lt){let ee=oe.prox,an=qr==null?Ys<=ee:Ys>ee||yr!=qr;if(gt||an){let yn=se[0];yn!=null&&(Ke[0]=Ht,Bn[0]=Xt,Py(yn,xe,Ue,ke),Cy(yn,Re,de),As(yn,Hi(Ht),Hi(Xt),U,wt))}}}if(on.show&&mr)if(_!=null){let[pt,At]=An.scales,[zt,Ht]=An.match,[Xt,xe]=_.cursor.sync.scales,Ue=_.cursor.drag;if(zn=Ue._x,Hn=Ue._y,zn||Hn){let{left:ke,top:Re,width:de,height:ee}=_.select,an=_.scales[Xt].ori,yn=_.posToVal,Vn,Ye,xn,yi,ii,Ui=pt!=null&&zt(pt,Xt),Ki=At!=null&&Ht(At,xe);Ui&&zn?(an==0?(Vn=ke,Ye=de):(Vn=Re,Ye=ee),xn=b[pt],yi=O(yn(Vn,Xt),xn,j,0),ii=O(yn(Vn+Ye,Xt),xn,j,0),fl(ts(yi,ii),Ln(ii-yi))):fl(0,j),Ki&&Hn?(an==1?(Vn=ke,Ye=de):(Vn=Re,Ye=ee),xn=b[At],yi=G(yn(Vn,xe),xn,lt,0),ii=G(yn(Vn+Ye,xe),xn,lt,0),pl(ts(yi,ii),Ln(ii-yi))):pl(0,lt)}else bp()}else{let pt=Ln(Q0-j0),At=Ln(ty-J0);if(k.ori==1){let xe=pt;pt=At,At=xe}zn=Xn.x&&pt>=Xn.dist,Hn=Xn.y&&At>=Xn.dist;let zt=Xn.uni;zt!=null?zn&&Hn&&(zn=pt>=zt,Hn=At>=zt,!zn&&!Hn&&(At>pt?Hn=!0:zn=!0)):Xn.x&&Xn.y&&(zn||Hn)&&(zn=Hn=!0);let Ht,Xt;zn&&(k.ori==0?(Ht=Ho,Xt=rn):(Ht=Go,Xt=un),fl(ts(Ht,Xt),Ln(Xt-Ht)),Hn||pl(0,lt)),Hn&&(k.ori==1?(Ht=Ho,Xt=rn):(Ht=Go,Xt=un),pl(ts(Ht,Xt),Ln(Xt-Ht)),zn||fl(0,j)),!zn&&!Hn&&(fl(0,0),pl(0,0))}if(Xn._x=zn,Xn._y=Hn,_==null){if(L){if(fy!=null){let[pt,At]=An.scales;An.values[0]=pt!=null?Ms(k.ori==0?rn:un,pt):null,An.values[1]=At!=null?Ms(k.ori==1?rn:un,At):null}gl(Ap,n,rn,un,U,wt,N)}if($t){let pt=L&&An.setSeries,At=oe.prox;qr==null?Ys<=At&&Ss(yr,Wo,!0,pt):Ys>At?Ss(null,Wo,!0,pt):yr!=qr&&Ss(yr,Wo,!0,pt)}}gt&&(ut.idx=N,xp()),A!==!1&&Gn("setCursor")}let xr=null;Object.defineProperty(n,"rect",{get(){return xr==null&&ml(!1),xr}});function ml(_=!1){_?xr=null:(xr=p.getBoundingClientRect(),Gn("syncRect",xr))}function iy(_,A,L,N,$,j,lt){ft._lock||mr&&_!=null&&_.movementX==0&&_.movementY==0||(vp(_,A,L,N,$,j,lt,!1,_!=null),_!=null?Yr(null,!0,!0):Yr(A,!0,!1))}function vp(_,A,L,N,$,j,lt,pt,At){if(xr==null&&ml(!1),te(_),_!=null)L=_.clientX-xr.left,N=_.clientY-xr.top;else{if(L<0||N<0){rn=-10,un=-10;return}let[zt,Ht]=An.scales,Xt=A.cursor.sync,[xe,Ue]=Xt.values,[ke,Re]=Xt.scales,[de,ee]=An.match,an=A.axes[0].side%2==1,yn=k.ori==0?U:wt,Vn=k.ori==1?U:wt,Ye=an?j:$,xn=an?$:j,yi=an?N:L,ii=an?L:N;if(ke!=null?L=de(zt,ke)?a(xe,b[zt],yn,0):-10:L=yn*(yi/Ye),Re!=null?N=ee(Ht,Re)?a(Ue,b[Ht],Vn,0):-10:N=Vn*(ii/xn),k.ori==1){let Ui=L;L=N,N=Ui}}At&&(A==null||A.cursor.event.type==Ap)&&((L<=1||L>=U-1)&&(L=Kr(L,U)),(N<=1||N>=wt-1)&&(N=Kr(N,wt))),pt?(j0=L,J0=N,[Ho,Go]=ft.move(n,L,N)):(rn=L,un=N)}let _p={width:0,height:0,left:0,top:0};function bp(){nh(_p,!1)}let sy,ry,oy,ay;function ly(_,A,L,N,$,j,lt){mr=!0,zn=Hn=Xn._x=Xn._y=!1,vp(_,A,L,N,$,j,lt,!0,!1),_!=null&&(Ft(Cp,kp,cy,!1),gl(by,n,Ho,Go,U,wt,null));let{left:pt,top:At,width:zt,height:Ht}=on;sy=pt,ry=At,oy=zt,ay=Ht}function cy(_,A,L,N,$,j,lt){mr=Xn._x=Xn._y=!1,vp(_,A,L,N,$,j,lt,!1,!0);let{left:pt,top:At,width:zt,height:Ht}=on,Xt=zt>0||Ht>0,xe=sy!=pt||ry!=At||oy!=zt||ay!=Ht;if(Xt&&xe&&nh(on),Xn.setScale&&Xt&&xe){let Ue=pt,ke=zt,Re=At,de=Ht;if(k.ori==1&&(Ue=At,ke=Ht,Re=pt,de=zt),zn&&gr(T,Ms(Ue,T),Ms(Ue+ke,T)),Hn)for(let ee in b){let an=b[ee];ee!=T&&an.from==null&&an.min!=je&&gr(ee,Ms(Re+de,ee),Ms(Re,ee))}bp()}else ft.lock&&(ft._lock=!ft._lock,Yr(A,!0,_!=null));_!=null&&(ye(Cp,kp),gl(Cp,n,rn,un,U,wt,null))}function AM(_,A,L,N,$,j,lt){if(ft._lock)return;te(_);let pt=mr;if(mr){let At=!0,zt=!0,Ht=10,Xt,xe;k.ori==0?(Xt=zn,xe=Hn):(Xt=Hn,xe=zn),Xt&&xe&&(At=rn<=Ht||rn>=U-Ht,zt=un<=Ht||un>=wt-Ht),Xt&&At&&(rn=rn<Ho?0:U),xe&&zt&&(un=un<Go?0:wt),Yr(null,!0,!0),mr=!1}rn=-10,un=-10,ht.fill(null),Yr(null,!0,!0),pt&&(mr=pt)}function hy(_,A,L,N,$,j,lt){ft._lock||(te(_),dl(),bp(),_!=null&&gl(wy,n,rn,un,U,wt,null))}function uy(){E.forEach(wT),Gt(n.width,n.height,!0)}Qr(ch,Zo,uy);let $o={};$o.mousedown=ly,$o.mousemove=iy,$o.mouseup=cy,$o.dblclick=hy,$o.setSeries=(_,A,L,N)=>{let $=An.match[2];L=$(n,A,L),L!=-1&&Ss(L,N,!0,!1)},xt&&(Ft(by,p,ly),Ft(Ap,p,iy),Ft(Sy,p,_=>{te(_),ml(!1)}),Ft(My,p,AM),Ft(wy,p,hy),Hp.add(n),n.syncRect=ml);let ih=n.hooks=i.hooks||{};function Gn(_,A,L){ni?Oe.push([_,A,L]):_ in ih&&ih[_].forEach(N=>{N.call(null,n,A,L)})}(i.plugins||[]).forEach(_=>{for(let A in _.hooks)ih[A]=(ih[A]||[]).concat(_.hooks[A])});let dy=(_,A,L)=>L,An=Cn({key:null,setSeries:!1,filters:{pub:Dy,sub:Dy},scales:[T,v[1]?v[1].scale:null],match:[Oy,Oy,dy],values:[null,null]},ft.sync);An.match.length==2&&An.match.push(dy),ft.sync=An;let fy=An.key,Sp=Lx(fy);function gl(_,A,L,N,$,j,lt){An.filters.pub(_,A,L,N,$,j,lt)&&Sp.pub(_,A,L,N,$,j,lt)}Sp.sub(n);function CM(_,A,L,N,$,j,lt){An.filters.sub(_,A,L,N,$,j,lt)&&$o[_](null,A,L,N,$,j,lt)}n.pub=CM;function RM(){Sp.unsub(n),Hp.delete(n),re.clear(),Op(ch,Zo,uy),c.remove(),Pt?.remove(),Gn("destroy")}n.destroy=RM;function Mp(){Gn("init",i,t),ul(t||i.data,!1),V[T]?mp(T,V[T]):dl(),it=on.show&&(on.width>0||on.height>0),et=gt=!0,Gt(i.width,i.height)}return v.forEach(Do),E.forEach(Ws),e?e instanceof HTMLElement?(e.appendChild(c),Mp()):e(n,Mp):Mp(),n}kn.assign=Cn;kn.fmtNum=Yp;kn.rangeNum=hh;kn.rangeLog=fh;kn.rangeAsinh=Xp;kn.orient=eo;kn.pxRatio=Fe;kn.join=mw;kn.fmtDate=Kp,kn.tzDate=Ew;kn.sync=Lx;{kn.addGap=lT,kn.clipGaps=gh;let i=kn.paths={points:Fx};i.linear=zx,i.stepped=uT,i.bars=dT,i.spline=pT}function _h(i,t){return(i.filter(({from:e})=>e<=t).at(-1)??i[0]).offset}function bh(i,t){return Math.floor((t+_h(i,t))/86400)}function Wx(i){return i[0].isUndated?1:bh(i,0)}var TT=/^(?:(\d{4}-\d\d-\d\d)[T ]|day (\d+) )?(\d+):([0-5]\d)(?::([0-5]\d))?( the day before)?$/;function $x(i,t,e,n){let[,s,r,o,a,l=0,c]=TT.exec(t.trim())??[],h=3600*Number(o)+60*Number(a)+Number(l),u=Wx(i),d=Math.max(bh(i,e),u);return(s!==void 0?[Date.parse(s)/1e3/86400]:r!==void 0?[u+Number(r)-1]:c!==void 0?[u-1]:h>=86400?[u]:[d,d+1,d-1]).flatMap(p=>i.map(({offset:y})=>({offset:y,at:p*86400+h-y}))).find(({offset:p,at:y})=>y>=0&&y<=n&&_h(i,y)===p)?.at??null}function im(i,t){return new Date(Math.floor(t+_h(i,t)+1e-6)*1e3)}function Xx(i,t){return im(i,t).toISOString().slice(i[0].isUndated?11:0,16).replace("T"," ")}function sm(i,t){return i[0].isUndated?`day ${bh(i,t)}`:im(i,t).toISOString().slice(0,10)}function rm(i,t,e){let n=bh(i,t)-Wx(i);return n===0?e:n>0?`${sm(i,t)} ${e}`:n===-1?`${e} the day before`:`${e} ${-n} days before`}function om(i,t,e=0){let n=10**e,s=Math.floor((t+_h(i,t)%1)*n+1e-6)%n;return im(i,t).toISOString().slice(11,19)+(e===0?"":`.${String(s).padStart(e,"0")}`)}function qx(i){let[t]=[...i].sort((n,s)=>(s?.length??0)-(n?.length??0)),e=n=>n?.every(({from:s,offset:r},o)=>s===t[o].from&&r===t[o].offset);return i.every(e)?t:void 0}var Sh="\u2063",Zx=1e10,wi=60,ia=3600,El=86400;function ET(i){return i>=1?0:Math.min(Math.ceil(-Math.log10(i)),6)}function Be({clock:i,runs:t},e){if(!Number.isFinite(e))return"never";if(i===void 0||e>=Zx)return AT(Math.max(e,0),t?.[0]?.header.tick??0);let n=Math.round(Math.max(e,0));return rm(i,n,om(i,n).replace(/:00$/,""))}function AT(i,t){if(i<2*wi){let o=i<.001?1e6:i<.01?1e4:i<1?1e3:10,a=(Math.floor(i*o)+.5)/o,l=Yx((i<a&&a<i+t?a:i)*o)/o;return l===0?"0 s":l<.001?`${Qt(l*1e6)} us`:l<1?`${Qt(l*1e3)} ms`:l<2*wi?`${Qt(l)} s`:"2 min"}let e=Yx(i),n=o=>String(o).padStart(2,"0"),s=Math.floor(e/wi),r=e<ia?`${s} min`:`${Math.floor(e/ia)} h ${n(s%60)} min`;return e%wi===0?r:`${r} ${n(e%wi)} s`}function Yx(i){return i%1===.5?2*Math.round(i/2):Math.round(i)}function Gi(i,t=1,e){if(!Number.isFinite(i))return"never";let n=ET(t);if(e!==void 0&&i<Zx){let c=om(e,Math.max(i,0),n).slice(0,t>=60?5:void 0);return rm(e,i,c)}let s=10**n,r=Math.floor(Math.max(i,0)*s+1e-6)/s;if(r<wi)return`${r.toFixed(n)} s`;let o=r<2*El?0:Math.floor(r/El),a=[[o,El,"d"],[Math.floor(r/ia)-24*o,ia,"h"],[Math.floor(r/wi)%60,wi,"min"],[r%wi,1,"s"]],l=a.findIndex(([,c])=>c===1||c===wi&&t>=wi||i%c===0&&(c<El||o>0));return a.slice(a.findIndex(([c])=>c>0),l+1).map(([c,h,u],d)=>{let f=h===1?n:0;return`${c.toFixed(f).padStart(d===0?1:f===0?2:f+3,"0")} ${u}`}).join(" ")}function ze(i){return i<0?`-${ze(-i)}`:i===0?"0 s":i<.001?`${Qt(i*1e6)} \xB5s`:i<1?`${Qt(i*1e3)} ms`:i<wi-.005?`${Qt(i)} s`:i<ia-.5?am(i,60,"min","s"):i<2*El?am(i/wi,60,"h","min"):am(i/ia,24,"d","h")}function am(i,t,e,n){let[s,r]=[Math.floor(Math.round(i)/t),Math.round(i)%t];return r===0?`${s} ${e}`:`${s} ${e} ${String(r).padStart(2,"0")} ${n}`}function Qt(i){let t=Math.abs(i);if(t>=1e15||t>0&&t<.001)return i.toExponential(t<1?2:3).replace(/\.?0+e/,"e");let e=t>=1e3?0:t>=100?1:t>=10?2:3,[n,s]=String(Number(i.toFixed(e))).split(".");return n.replace(/\B(?=(\d{3})+$)/g,",")+(s===void 0?"":`.${s}`)}function cn(i,t){return`${Qt(i)} ${t}${i===1?"":"s"}`}var Al=new Map;function ve(i){let t=Al.get(i);return t===void 0&&(t=getComputedStyle(document.documentElement).getPropertyValue(i).trim(),Al.set(i,t)),t}var lm=["--blue","--orange","--green","--pink","--sky","--red","--yellow"];function Kx(i){let t=()=>{Al.clear(),i()};matchMedia("(prefers-color-scheme: dark)").addEventListener("change",t),new MutationObserver(t).observe(document.documentElement,{attributeFilter:["data-theme"]});let e=CT();e!==null&&(document.documentElement.dataset.theme=e)}function jx(i){let{style:t}=document.documentElement;t.colorScheme="light",Al.clear();try{i()}finally{t.colorScheme="",Al.clear()}}function cm(){let i=document.documentElement.style.colorScheme||document.documentElement.dataset.theme;return i===void 0?matchMedia("(prefers-color-scheme: dark)").matches:i==="dark"}function Jx(){let i=cm()?"light":"dark";document.documentElement.dataset.theme=i;try{localStorage.setItem("theme",i)}catch{}}function CT(){try{return localStorage.getItem("theme")}catch{return null}}var sa=60,Cl=3600,no=86400,Wi=22,hm=[1,2,5,10,15,30,sa,2*sa,5*sa,10*sa,15*sa,30*sa,Cl,2*Cl,3*Cl,6*Cl,12*Cl,no,2*no,7*no,14*no,28*no];function RT(i,t){let e=i/Math.max(t,1);if(e>1)return hm.find(s=>s>=e)??28*no*Math.ceil(e/(28*no));let n=10**Math.floor(Math.log10(e));return n*([1,2,5,10].find(s=>s*n>=e*(1-1e-9))??10)}function PT(i,t,e,n){let s=n??[{from:i,offset:0}],r=[];for(let[o,a]of s.entries()){let l=a.offset%Math.max(e,1),c=s[o+1]?.from??1/0,h=Math.ceil((Math.max(i,a.from)+l)/e-1e-9);for(;h*e-l<=t&&h*e-l<c;h++)r.push(h*e-l)}return r}function IT(i,t,e){if(e!==void 0){let n=/\d\d:[\d:.]+/.exec(Gi(i,t,e))?.[0]??"";return n==="00:00"?sm(e,i):n}return Gi(i,t)}var Vi=class{constructor(t,e,n,s){this.from=t;this.to=e;this.left=n;this.width=s}from;to;left;width;x(t){return this.left+(t-this.from)/(this.to-this.from)*this.width}time(t){return this.from+(t-this.left)/this.width*(this.to-this.from)}place(t,e){let n=this.x(e);t.hidden=!(n>=this.left-1&&n<=this.left+this.width+1),t.style.transform=`translateX(${t.hidden?0:n.toFixed(1)}px)`}};function Mh(i,[t,e]){let n=getComputedStyle(i),[s,r]=["--time-left","--time-right"].map(o=>parseFloat(n.getPropertyValue(o)));return new Vi(t,e,s,Math.max(i.clientWidth-s-r,1))}function um({from:i,to:t,width:e},n){let s=RT(t-i,Math.max(e/90,Math.min(e/70,4)));return{times:PT(i,t,s,n),step:s}}function br(i,t,e,n){let{times:s,step:r}=um(t,n);return i.font="11px system-ui, sans-serif",i.textBaseline="middle",i.fillStyle=ve("--faint"),s.map(o=>{let a=Math.round(t.x(o)),l=IT(o,r,n),c=i.measureText(l).width,h=t.left+t.width;return i.textAlign="left",i.fillText(l,Math.max(Math.min(a-c/2,h-c-2),t.left),e/2),a})}function M(i,t={},...e){let n=document.createElement(i);for(let[s,r]of Object.entries(t))typeof r=="function"?n.addEventListener(s,r):r!==!1&&r!==null&&n.setAttribute(s,r===!0?"":String(r));return n.append(...e),n}function Te(i,t,e={}){return M("button",{type:"button",click:t,...e},i)}function io(i,t,e){let n=devicePixelRatio||1;(i.width!==Math.round(t*n)||i.height!==Math.round(e*n))&&(i.width=Math.round(t*n),i.height=Math.round(e*n),i.style.width=`${t}px`,i.style.height=`${e}px`);let s=i.getContext("2d");return s.setTransform(n,0,0,n,0,0),s.clearRect(0,0,t,e),s}var Qx=new WeakMap;function di(i,t){let e=Qx.get(i)!==t;return e&&(i.textContent=t,Qx.set(i,t)),e}function tv(i,t){let e=URL.createObjectURL(i);M("a",{href:e,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(e),6e4)}var LT={name:"work",light:"#0072b2",dark:"#3a9fe0",role:"work",pattern:"solid"},dm={name:"down",light:"#d55e00",dark:"#ff7a33",role:"down",pattern:"hatched"},ev={name:"gone",light:"#bfc4cb",dark:"#565d67",role:"down",pattern:"hatched"},Sr=6,nv=0,Rl=1,wh=0;function iv(i){let t=new TextDecoder().decode(i.column("activity.looks"));return t===""?i.header.barKinds.map((e,n)=>n===Rl?dm:LT):JSON.parse(t)}function Th(i){i.putImageData(i.getImageData(0,0,i.canvas.width,i.canvas.height),0,0)}var ra=class{constructor(t,e=[]){this.context=t;e.forEach(n=>this.of(n))}context;made=new Map;theme=cm()?"dark":"light";of(t){let e=`${t.role} ${t.name||t.light}`,n=this.made.get(e);if(n===void 0){let s=t[this.theme],[r,o,a]=[1,3,5].map(l=>parseInt(s.slice(l,l+2),16));n={fill:t.pattern==="solid"?s:this.patternOf(t.pattern,s),ink:.3*r+.59*o+.11*a>125?"#101317":"#ffffff"},this.made.set(e,n)}return n}patternOf(t,e){let n=M("canvas",{width:Sr,height:Sr}),s=n.getContext("2d");if(s.fillStyle=s.strokeStyle=e,t==="dotted")s.fillRect(0,0,Sr,Sr),s.fillStyle=ve("--paper"),s.globalAlpha=.6,s.fillRect(2,2,2,2);else{s.lineWidth=1.6;for(let r of[-Sr,0,Sr])s.moveTo(r-1,Sr+1),s.lineTo(r+Sr+1,-1);s.stroke()}return this.context.createPattern(n,"repeat")}};var We=["A","B"],sv=new WeakMap;function ne(i,t){return i.header.agents[t]??`agent ${t+1}`}function Kn(i){return[...i.header.agents.keys()].filter(t=>!i.isEnvironment(t))}function Eh(i,{kind:t,index:e}){return t==="agent"?ne(i,e):i.header.tasks[e]??`task ${e}`}function Mr(i,t){let e=sv.get(i);return e===void 0&&(e=new Map,i.header.tasks.forEach((n,s)=>e.set(n,{kind:"task",index:s})),i.header.agents.forEach((n,s)=>e.set(n,{kind:"agent",index:s})),sv.set(i,e)),e.get(t)??null}function oa(i,t,e){let n=e.kind==="agent"?i.header.agents:i.header.tasks,s=Eh(t,e);if(n[e.index]===s||n.length===0&&e.index<i.agentCount)return e.index;let r=Mr(i,s);return r?.kind===e.kind?r.index:-1}function Mn(i){let{selection:t}=i,e=t===null?void 0:i.runs[t.run];return t===null||e===void 0?null:{run:e,selection:t,name:Eh(e,t)}}var kT=["crash","recovery","stop","return","wait","loss","late","fault","cut","lead","suspicion","repetition"],rv=new WeakMap;function Pl(i){let{header:t}=i,e=i.column("moment.kind"),n=i.column("moment.agent"),s=i.column("moment.task"),[r,o]=[i.column("moment.text"),i.column("moment.brief")],a=(c,h)=>(t.texts[c[h]]??"").replace("{agent}",()=>ne(i,n[h])),l=Array.from(i.column("moment.time"),(c,h)=>({time:i.seconds(c),kind:t.momentKinds[e[h]],agent:n[h],task:s[h],text:a(r,h),brief:a(o,h)}));return l.filter(({time:c,kind:h,agent:u},d)=>h!=="stop"||!l.slice(Math.max(d-8,0),d).some(f=>f.kind==="crash"&&f.agent===u&&f.time===c))}function Ah(i){let t=new Float64Array(i.agentCount).fill(1/0);for(let{time:e,kind:n,agent:s}of jn(i))s>=0&&(n==="crash"||n==="recovery")&&(t[s]=n==="crash"?e:1/0);return t}function ov(i,t,e){let n=r=>jn(r).filter(o=>o.kind==="crash"&&Math.abs(o.time-e)<=r.header.tick),s=new Set(n(t).map(({agent:r})=>ne(t,r)));return n(i).filter(({agent:r})=>!s.has(ne(i,r)))}function jn(i){let t=rv.get(i);return t===void 0&&(t=Pl(i).filter(({kind:e})=>kT.includes(e)),rv.set(i,t)),t}var aa=255,Ch=254,cv=250,hv=255,fm=["agent","from","to","task","kind","activity"],av=new WeakMap;function Qe(i){let t=av.get(i);return t===void 0&&(t=NT(i),av.set(i,t)),t}function pm(i,t){let{role:e}=i.activities[i.activity[t]];return e==="work"||e==="waste"}function NT(i){let t=iv(i),{agent:e,from:n,to:s,task:r,kind:o,activity:a}=OT(i),l=y=>y>=0,c=r.some(l)&&!i.column("bar.task").some(l),h=new Set(a),u=i.ticks(i.header.end),{agentCount:d}=i,f={from:n,to:s,task:r,kind:o,activity:a,activities:t,used:t.filter((y,m)=>h.has(m)),first:new Uint32Array(d+1),lane:new Uint8Array(n.length),lanes:new Uint8Array(d).fill(1),reach:new Uint32Array(n.length),load:new Float64Array(d),failure:new Float64Array(d).fill(1/0),gone:FT(i),afterwards:Array.from(Ah(i),y=>Number.isFinite(y)?dm:ev),peak:new Uint32Array(d),highestPeak:0,hasStrips:!1},p=0;for(let y=0;y<d;y++){f.first[y]=p;let m=[],g=0;for(;p<n.length&&e[p]===y;p++)if(g=Math.max(g,s[p]),f.reach[p]=g,o[p]===Rl)f.lane[p]=aa,f.failure[y]=Math.min(f.failure[y],n[p]);else if(t[a[p]].role==="closed")f.lane[p]=aa;else if(c&&r[p]<0)f.lane[p]=Ch,f.hasStrips=!0;else{f.lane[p]=DT(m,n[p],s[p]);let v=Math.max(Math.min(s[p],u)-n[p],0)*i.header.tick;f.load[y]+=pm(f,p)?v:0}f.lanes[y]=Math.min(Math.max(m.length,1),cv),f.peak[y]=m.length,f.highestPeak=Math.max(f.highestPeak,m.length)}return f.first[d]=p,f}function DT(i,t,e){let n=i.findIndex(r=>r<=t),s=n>=0?n:i.length;return i[s]=e,Math.min(s,cv-1)}function OT(i){let t=h=>i.column(h).length>0,e=Object.fromEntries(fm.map(h=>[h,i.column(h==="activity"&&!t("bar.activity")?"bar.kind":`bar.${h}`)])),n=Object.fromEntries(fm.map(h=>[h,h==="kind"?Array.from(i.column("state.from"),()=>hv):[...i.column(`state.${h}`)]])),s=new Uint8Array(i.taskCount);[e.task,n.task].forEach(h=>h.forEach(u=>u>=0&&(s[u]=1)));for(let h=0;h<i.taskCount;h++)s[h]===0&&UT(i,h,(u,d,f)=>{let p={agent:u,from:d,to:f,task:h,kind:nv,activity:wh};fm.forEach(y=>n[y].push(p[y]))});if(n.task.length===0)return e;let r=h=>[...e[h],...n[h]],[o,a]=[r("agent"),r("from")],l=o.map((h,u)=>u).sort((h,u)=>o[h]-o[u]||a[h]-a[u]||h-u),c=h=>l.map(u=>h[u]);return{agent:Int32Array.from(c(o)),from:Uint32Array.from(c(a)),to:Uint32Array.from(c(r("to"))),task:Int32Array.from(c(r("task"))),kind:Uint8Array.from(c(r("kind"))),activity:Uint8Array.from(c(r("activity")))}}function UT(i,t,e){let[n,s]=[i.column("change.time"),i.column("change.kind")],r=i.column("change.agent"),[o,a]=i.rows("change",t),[l,c]=[-1,0],h=u=>{l>=0&&e(l,c,u),l=-1};for(let u=o;u<a;u++){let d=i.header.changeKinds[s[u]],f=r[u]===l;d==="started"&&!f?(h(n[u]),[l,c]=[r[u],n[u]]):d!=="started"&&!(d==="awarded"&&f)&&h(n[u])}h(i.ticks(i.header.end))}function FT(i){let[t,e,n]=["first","time","value"].map(r=>i.column(`status.${r}`)),s=new Float64Array(i.agentCount).fill(1/0);for(let r=0;r+1<t.length;r++)for(let o=t[r+1]-1;o>=t[r]&&n[o]===3;o--)s[r]=e[o];return s}function la(i,t,e,n){let s=i.first[t],r=i.first[t+1];return[Ne(i.reach,s,r,e-1)+1,Ne(i.from,s,r,n)+1]}function uv(i,t,e,n){let[s,r]=[Qe(i),Qe(e)],o=2*Math.max(i.header.tick,e.header.tick),a=Math.min(i.header.end,e.header.end),[l,c]=[s.first[t+1],r.first[n+1]],h=({kind:f},p)=>{for(;f[p]===hv;)p++;return p},[u,d]=[h(s,s.first[t]),h(r,r.first[n])];for(;u<l||d<c;u=h(s,u+1),d=h(r,d+1)){let f=u<l?i.seconds(s.from[u]):1/0,p=d<c?e.seconds(r.from[d]):1/0;if(Math.min(f,p)>=a)return 1/0;if(!(Math.abs(f-p)<=o&&lv(i,s,u)===lv(e,r,d)))return Math.min(f,p);let m=Math.min(i.seconds(s.to[u]),a),g=Math.min(e.seconds(r.to[d]),a);if(Math.abs(m-g)>o)return Math.min(m,g)}return 1/0}function lv(i,t,e){return`${i.header.barKinds[t.kind[e]]} ${i.header.tasks[t.task[e]]??""}`}function Rh(i,t,e){let n=new Map,s=0,r=o=>o.clientX-i.getBoundingClientRect().left;i.addEventListener("pointerdown",o=>{o.button===0&&r(o)>=e.scale().left&&!(o.target instanceof HTMLButtonElement)&&(i.setPointerCapture(o.pointerId),n.set(o.pointerId,{x:r(o),y:o.clientY,time:e.scale().time(r(o))}),s=n.size>1?1/0:0)}),i.addEventListener("pointermove",o=>{let a=n.get(o.pointerId);if(e.hover(a===void 0?o:null),a===void 0)return;let[l,c]=[r(o),o.clientY];s+=Math.hypot(l-a.x,c-a.y),o.pointerType==="mouse"&&e.scroll(c-a.y),[a.x,a.y]=[l,c];let{from:h,to:u,left:d,width:f}=e.scale(),p=[...n.values()].find(g=>g!==a),y=p===void 0?0:(a.time-p.time)/(a.x-p.x),m=y>0&&y<1/0?y:(u-h)/f;s>6&&t.zoom(a.time-(l-d)*m,a.time+(d+f-l)*m)}),i.addEventListener("pointerup",o=>{n.delete(o.pointerId)&&s<=6&&e.tap(o)}),i.addEventListener("pointercancel",o=>n.delete(o.pointerId)),i.addEventListener("pointerleave",()=>e.hover(null)),i.addEventListener("dblclick",()=>t.resetZoom()),i.addEventListener("wheel",o=>{let a=e.scale(),{from:l,to:c,left:h,width:u}=a;if(!(r(o)<h||o.shiftKey&&o.deltaX===0))if(o.preventDefault(),Math.abs(o.deltaX)>Math.abs(o.deltaY)){let d=o.deltaX/u*(c-l);t.zoom(l+d,c+d)}else{let d=a.time(r(o)),f=Math.exp(Math.min(Math.max(o.deltaY,-100),100)*.003);t.zoom(d-(d-l)*f,d+(c-d)*f)}},{passive:!1})}var BT=3.6;function vn(i,t){if(i==null||!Number.isFinite(i))return"\u2013";switch(t){case"s":return ze(i);case"h":return ze(3600*i);case"kJ":return mm(i/BT,["Wh","kWh","MWh"]);case"1":return`${Qt(100*i)} %`;case"USD":return`${Math.abs(i)<1?i.toLocaleString("en-US",{maximumSignificantDigits:3}):Qt(i)} USD`;case"B":return mm(i,["B","kB","MB","GB","TB"]);case null:case"":return Qt(i);default:return`${Qt(i)} ${t}`}}function dv(i,t,e){return t==="s"&&i>=60&&e%60!==0?Gi(i,e):t==="s"||t==="1"||t==="B"||t==="kJ"?vn(i,t):Math.abs(i)>=1e4?mm(i,["","k","M","G","T"]).replace(" ",""):i.toLocaleString("en-US",{maximumSignificantDigits:6})}function mm(i,t){let e=0,n=i;for(;Math.abs(n)>=1e3&&e<t.length-1;)n/=1e3,e++;return`${Qt(n)} ${t[e]}`}var zT=.001;function Js(i,t,e=1/0){return i.column(t.values)[ym(i,i.column(t.times),e)]??NaN}function gm(i,t,e=1/0){return(e>=i.header.end?t.final:null)??vn(Js(i,t,e),t.unit)}function ym(i,t,e){return e>=i.header.end?t.length-1:Ne(t,0,t.length,e/i.header.tick)}function Il(i,{label:t}){return i.header.figures.find(e=>e.label===t)}function so({label:i,unit:t},e){return t===""&&e===1?i.replace(/(?<=[a-z][^s\W])s\b/,""):i}function Ph({findings:i,undone:t,noun:e}){return[...i,...t.map(({reason:n,count:s})=>`${cn(s,e)}: ${n}`)]}function Ih(i){let{figures:t,run:{state:e,endReason:n,shortfall:s,findings:r,undone:o}}=i.header;if(e==="running")return null;let a=t.filter(b=>!Number.isNaN(Js(i,b))),[l,c,h]=["done","late","faults"].map(b=>a.find(R=>R.role===b)),u=b=>b===void 0?0:Js(i,b),d=b=>`${gm(i,b)} ${so(b,u(b))}`,f=a.filter(({role:b})=>b==="measure"),p=l===void 0?f.slice(0,3):[l],y=GT([...p,...[c,h].filter(b=>u(b)>0)].map(d)),m=y===""?"":`; ${y}`;if(e!=="completed")return{sentence:`${e==="failed"?`The run failed: ${n}`:"The run was interrupted"}${m}.`,tone:e==="failed"?"bad":"mixed"};if(s!==""){let b=o[0]===void 0?"":` (${o.length>1?"most often: ":""}${o[0].reason})`;return{sentence:`${r[0]===void 0?"":`${r[0]}. `}${ca(s)}${b}${m}.`,tone:"bad"}}if(l===void 0)return{sentence:y===""?`${ca(n)}.`:`Ended with ${y}.`,tone:"same"};let g=u(c)>0?`, ${Qt(u(c))} of them late`:c===void 0?"":" in time",v=u(h)>0?`, ${u(c)>0?"with":"despite"} ${d(h)}`:"",E=c===void 0&&f[0]!==void 0?`; ${d(f[0])}`:"";return{sentence:`${u(l)===1?"":"All "}${d(l)}${g}${v}${E}.`,tone:u(c)>0?"mixed":"good"}}function fv(i,t){let[e,n]=[i.header.run,t.header.run];if(e.state==="running"||n.state==="running")return null;let s=i.header.figures.flatMap(u=>{let d=Il(t,u),f=Js(i,u),p=(d===void 0?NaN:Js(t,d))-f,y=u.role!=="measure";return Math.abs(p)>(y?0:zT*Math.abs(f))?[{figure:u,change:p}]:[]}),r=s.filter(({figure:u})=>u.better!==null&&u.role!=="faults"),o=r.filter(({figure:u,change:d})=>u.better==="lower"==d>0),a=[...new Set([...o,...r,...s])].map(({figure:u,change:d})=>HT(u,d)),l=n.state!=="completed"?`${n.state} before its end`:n.shortfall!==e.shortfall?n.shortfall:"",c=[l,a.join(", ")].filter(u=>u!=="").join("; "),h=o.length>0||l!=="";return{sentence:`B: ${c||`the same figures as A${n.shortfall===""?"":`, ${n.shortfall}`}`}.`,tone:r.length>o.length?h?"mixed":"good":h?"bad":"same"}}function HT(i,t){let e=Math.abs(t),n=i.unit==="1"?`${Qt(100*e)} points`:vn(e,i.unit),s=i.unit===""&&so(i,1)!==i.label;return`${n} ${t>0?"more":s?"fewer":"less"} ${so(i,e)}`}function GT(i){return i.length<2?i.join(""):`${i.slice(0,-1).join(", ")} and ${i.at(-1)}`}function ca(i){return i.charAt(0).toUpperCase()+i.slice(1)}var VT=[["learning.return.mean"],["consensus.disagreement","consensus.factor.error.percent","formation.error.largest.m","formation.error.mean.m","formation.rmse.formed.m.mean","formation.rmse.m.mean","formation.shape.rmse.m.mean","gossip.disagreement","model.accuracy","order.phi.corr","serving.accuracy"],["learning.loss","model.loss"],["tasks.success.rate"],["tasks.tardiness.total.seconds"],["best.known.gap.percent"],["energy.kj","energy.kwh"],["assignment.profit","cost.total","cost.usd"],["jobs.deadline.misses","tasks.deadline.misses"],["distance.km","distance.max.km","traffic.distance.km"],["crew.makespan.seconds","tasks.makespan.seconds"],["crew.utilisation.max","crew.utilisation.mean","instances.utilisation","load.utilisation","place.*.utilisation"],["auction.rounds","cbba.rounds","fusion.rounds","gossip.exchanges","learning.rounds","negotiation.rounds","reauction.rounds"]],pv=["failures","kernel","negotiation","network","tasks"],mv=new WeakMap;function Ll(i){let t=mv.get(i);if(t===void 0){let{figures:e,metrics:n}=i.header;t=new Map;for(let{label:s,unit:r,times:o,values:a}of e){let l=n.find(({column:h})=>h===a),c=l?.name??s;t.set(c,{name:c,title:s,unit:r,times:i.column(o),values:i.column(a),isFigure:!0,isCount:l===void 0})}for(let{name:s,label:r,unit:o,column:a}of n)t.set(s,t.get(s)??{name:s,title:r,unit:o,times:i.column("curve.time"),values:i.column(a),isFigure:!1,isCount:!1});mv.set(i,t)}return t}function gv(i){let t=[...Ll(i).values()].filter(({values:a})=>{let l=a.filter(Number.isFinite);return l.some(c=>c!==l[0])}),e=t.map(({name:a})=>a),n=t.filter(({isFigure:a})=>a).map(({name:a})=>a),s=e.flatMap(a=>i.header.metrics.find(l=>l.name===a)??[]),r=VT.flatMap(a=>s.find(({template:l})=>a.includes(l))?.name??[]),o=[...s].sort((a,l)=>Number(pv.includes(a.group))-Number(pv.includes(l.group))).map(({name:a})=>a);return[...new Set([...n,...r,...o])].slice(0,Math.max(4,n.length))}var WT=12,$T=80,yv=58,XT=[...[-6,-5,-4,-3,-2,-1].flatMap(i=>[1,2,5].map(t=>t*10**i)),...hm],qT=[0,1,2,3,4,5,6,7].flatMap(i=>[1,2,5].map(t=>t*10**i)),YT=["model.accuracy","model.accuracy.mean","model.loss"];function xv(i){return i.header.metrics.some(({name:e,group:n})=>n==="learning"||YT.includes(e))||i.taskCount===0&&!Qe(i).load.some(e=>e>0)?"curves":"gantt"}var Lh=class{constructor(t){this.session=t;this.element=M("section",{class:"curves","aria-label":"Curves"},M("div",{class:"chart-head"},this.axis,this.choice,this.legend),this.empty,this.area,this.pointer,this.cursor),this.search.addEventListener("input",()=>this.filter()),this.choice.addEventListener("keydown",n=>n.key==="Escape"&&(this.choice.open=!1)),this.area.addEventListener("pointerdown",()=>this.choice.open=!1);let e=n=>n.clientX-this.element.getBoundingClientRect().left;Rh(this.sheet,t,{scale:()=>this.scale,tap:n=>t.seek(this.scale.time(e(n))),hover:n=>{this.pointed=n===null||e(n)<this.scale.left?null:this.scale.time(e(n)),this.showValues()},scroll:n=>this.area.scrollTop-=n})}session;element;search=M("input",{type:"search",placeholder:"Find a metric","aria-label":"Find a metric"});legend=M("p",{class:"strokes"},M("span",{class:"solid"},We[0]),M("span",{class:"dashed"},We[1]));list=M("ul",{class:"metric-list","aria-label":"Metrics"});choice=M("details",{class:"metric-choice",toggle:()=>this.showValues()},M("summary",{},"Metrics"),M("div",{},this.search,this.list));axis=M("canvas",{class:"time-axis","aria-hidden":"true"});sheet=M("div");area=M("div",{class:"charts"},this.sheet);cursor=M("div",{class:"now","aria-hidden":"true"});pointer=M("div",{class:"now pointed","aria-hidden":"true",hidden:!0});empty=M("p",{class:"empty",hidden:!0},"This run has no metrics over time yet.");chosen=[];isOwnChoice=!1;known=new Map;charts=[];options=[];listedFor="";arrangedFor="";scale=new Vi(0,1,0,1);pointed=null;update(t){t.has("runs")&&this.listMetrics(),(t.has("runs")||t.has("layout")||t.has("span"))&&this.arrange(),this.showValues()}listMetrics(){let{runs:t}=this.session;this.known=new Map(t.flatMap(n=>[...Ll(n)])),this.empty.hidden=this.known.size>0,this.legend.hidden=t.length<2,this.chosen=this.isOwnChoice?this.chosen.filter(n=>this.known.has(n)):t.length>0?gv(t[0]):[];let e=[...this.known.keys()].join();e!==this.listedFor&&(this.listedFor=e,this.options=[...this.known.values()].map(({name:n,title:s})=>{let r=M("input",{type:"checkbox",change:()=>this.toggle(n)}),o=M("span",{class:"value"}),a=M("label",{},r,M("span",{class:"name"},s),o);return{name:n,box:r,value:o,item:M("li",{title:n},a)}}),this.list.replaceChildren(...this.options.map(({item:n})=>n)),this.filter())}filter(){let t=this.search.value.toLowerCase().split(/\s+/);for(let{name:e,item:n}of this.options){let s=`${e} ${this.known.get(e).title}`.toLowerCase();n.hidden=!t.every(r=>s.includes(r))}}toggle(t){this.isOwnChoice=!0,this.chosen=this.chosen.includes(t)?this.chosen.filter(e=>e!==t):[t,...this.chosen].slice(0,WT),this.arrange(),this.showValues()}arrange(){let{chosen:t,session:e}=this;for(let{box:l,name:c}of this.options)l.checked=t.includes(c);let[n,s]=[this.element.clientWidth,this.area.clientHeight];if(n===0||s===0)return;this.scale=Mh(this.element,e.view),br(io(this.axis,n,Wi),this.scale,Wi,e.clock);let r=[...t,e.runs.length,n,s,ve("--ink")].join();if(r===this.arrangedFor){this.charts.forEach(({name:l,plot:c})=>c.setData(this.dataOf(l)));return}this.arrangedFor=r,this.charts.forEach(({plot:l})=>l.destroy()),this.sheet.replaceChildren();let o=Math.max(Math.floor(s/$T),1),a=Math.floor(s/(t.length>o?o+.25:t.length))-1;this.charts=t.map((l,c)=>{let h=this.known.get(l),{title:u}=h,d=M("span",{class:"value"}),f=Te("\xD7",()=>this.toggle(l),{class:"link quiet","aria-label":`Remove ${u}`}),p=M("figure",{"aria-label":u},M("figcaption",{title:l},M("span",{class:"name"},u),d,f));this.sheet.append(p);let y=this.optionsOf(h,ve(lm[c%lm.length]),n,a);return{name:l,value:d,plot:new kn(y,this.dataOf(l),p)}})}optionsOf({unit:t,isCount:e},n,s,r){let o={stroke:ve("--faint"),font:"11px system-ui, sans-serif",grid:{stroke:ve("--line"),width:1},ticks:{show:!1}},a={stroke:n,width:1.75,points:{show:!1},...e?{paths:kn.paths.stepped({align:1})}:{}},{left:l,width:c}=this.scale;return{width:s,height:r,padding:[7,s-l-c,7,l-yv],legend:{show:!1},cursor:{show:!1},scales:{x:{time:!1,range:()=>this.session.view},y:{range:(h,u,d)=>ZT(u,d)}},axes:[{...o,size:0,space:1,splits:()=>um(this.scale,this.session.clock).times,values:(h,u)=>u.map(()=>"")},{...o,size:yv,gap:6,space:18,...t==="s"?{incrs:XT}:e?{incrs:qT}:{},values:(h,u,d,f,p)=>u.map(y=>dv(y,t,p))}],series:[{},a,...this.session.runs.length>1?[{...a,dash:[5,4]}]:[]]}}dataOf(t){let e=this.session.runs.map(n=>{let s=Ll(n).get(t),r=new Map;return s?.values.forEach((o,a)=>r.set(n.seconds(s.times[a]),Number.isFinite(o)?o:null)),s?.isCount&&n.header.end>n.seconds(s.times.at(-1))&&r.set(n.header.end,s.values.at(-1)),[[...r.keys()],[...r.values()]]});return e.length===1?e[0]:kn.join(e)}showValues(){let{runs:t}=this.session,e=this.pointed??this.session.time;this.scale.place(this.cursor,this.session.time),this.scale.place(this.pointer,this.pointed??NaN);for(let{name:n,value:s}of[...this.charts,...this.choice.open?this.options:[]])di(s,t.map(r=>{let{times:o=[],values:a=[],unit:l=""}=Ll(r).get(n)??{};return vn(a[ym(r,o,e)],l)}).join(" | "))}};function ZT(i,t){if(i===null||t===null||!Number.isFinite(i)||!Number.isFinite(t))return[0,1];let e=i>0&&i<.6*t?0:i,n=(t-e)*.06||Math.abs(t)*.1||1;return[e===0?0:e-n,t+n]}var vv=new WeakMap;function _v(i){let{begin:t,end:e}=i.header;if(t>0||i.space!=="graph"||i.header.run.state==="running")return t;let n=vv.get(i)??KT(i);return vv.set(i,n),n>.9*e&&n<e?n:0}function KT(i){let t=i.column("change.time"),e=i.column("moment.time")[0]??1/0;return t.length===0?0:i.seconds(t.reduce((n,s)=>Math.min(n,s),e))}function bv(i){let t=i.seconds(i.column("change.time")[0]??0),e=i.seconds(i.column("bar.from").reduce((n,s)=>Math.min(n,s),1/0));return i.space==="graph"&&e<.9*i.header.end?Math.max(t,e):t}var jT=6,JT=3e3,kh=class{constructor(t,e){this.backend=t;this.arrived=e}backend;arrived;entries=new Map;ask(t,e){return this.entryOf(t,e).answer}known(t,e){return this.entryOf(t,e).story}entryOf(t,e){let{end:n,run:{id:s,state:r}}=t.header,o=Eh(t,e),a=`${s} ${e.kind} ${o}`,l=this.entries.get(a);if(l!==void 0&&(l.end===n||r==="running"&&performance.now()<l.askedAt+JT))return l;let c=this.backend.story(s,e.kind,o),h={end:n,askedAt:performance.now(),answer:c,story:l?.story??null};return Promise.allSettled([c]).then(([u])=>{h.story=u.status==="fulfilled"?u.value:null,this.arrived()}),this.entries.delete(a),this.entries.set(a,h),[...this.entries.keys()].slice(0,-jT).forEach(u=>this.entries.delete(u)),h}};var kl=new Set(["runs","time","selection","layout","span","difference"]),QT=.9,t1=200,Nh=class{constructor(t){this.backend=t;this.stories=new kh(t,()=>this.changed("time"))}backend;runs=[];wanted=[];time=0;isPlaying=!1;isFollowing=!1;speed=1;selection=null;span=null;difference=null;stories;changes=new Set;listeners=[];frame=0;followSpeed=0;lastFrame=0;get begin(){return Math.min(this.end,...this.runs.map(_v))}get end(){return Math.max(0,...this.runs.map(t=>t.header.end))}get length(){return Math.max(this.end,...this.isLive?this.runs.map(t=>t.header.planned):[])}get clock(){return qx(this.runs.map(t=>t.header.clock))}get isLive(){return this.runs.some(t=>t.header.run.state==="running")}listen(t){this.listeners.push(t)}open(t){this.wanted=t.slice(0,2),this.difference=null,this.changed("runs")}setRuns(t){this.runs=t,this.changed("runs")}seek(t){this.isFollowing=!1,this.moveTo(t),this.span===null&&this.time<this.begin&&this.zoom(0,1/0)}follow(){this.isFollowing=!0,this.isPlaying=!0,this.moveTo(Math.max(this.time,this.begin)),this.followSpeed=(this.end-this.time)/QT,this.lastFrame=performance.now(),this.changed("time")}play(t){this.isPlaying=t,this.isFollowing&&=t,this.lastFrame=performance.now(),this.changed("time")}setSpeed(t){this.speed=t,this.changed("time")}select(t){this.selection=t,this.changed("selection")}zoom(t,e){let{length:n}=this,s=Math.min(Math.max(e-t,1e-6),n),r=Math.min(Math.max(t,0),n-s);this.span=s>=n&&this.begin===0?null:[r,r+s],this.changed("span")}resetZoom(){this.span=null,this.changed("span")}get view(){return this.span??[this.begin,Math.max(this.length,1e-6)]}setDifference(t){this.difference=t,this.changed("difference")}changed(t){this.changes.add(t),this.frame||=requestAnimationFrame(e=>this.tell(e))}moveTo(t){let e=Math.min(Math.max(t,0),this.end);e!==this.time&&(this.time=e,this.changed("time"))}tell(t){this.isPlaying&&(this.advance(Math.max(t-this.lastFrame,0)/1e3),this.lastFrame=t);let e=new Set(this.changes);this.changes.clear(),this.frame=0;for(let n of this.listeners)n(e);this.isPlaying&&this.time<this.end&&(this.isFollowing?setTimeout(()=>this.changed("time"),t1):this.changed("time"))}advance(t){this.moveTo(this.time+t*(this.isFollowing?this.followSpeed:this.speed)),this.time>=this.end&&!this.isLive&&(this.isPlaying=!1,this.isFollowing=!1)}};var xm="(max-width: 700px)",Dh=class{constructor(t,e,n){this.entries=t;this.moved=n;this.arrange(),this.phone.addEventListener("change",()=>this.arrange()),Mv("side",n),Mv("below",n);for(let s of t.filter(({place:r})=>r==="dialog"))e.prepend(this.addDialog(s))}entries;moved;phone=matchMedia(xm);withheld=new Set;shown=new Map;get isSingle(){return this.phone.matches}get current(){return this.shown.get(document.getElementById("below"))?.id??null}show(t){this.entries.find(n=>n.id===t)!==void 0&&document.getElementById(`open-${t}`)?.click()}update(t){for(let e of this.shown.values())e.panel.update(t)}offer(t,e){this.withheld.has(t)===e&&(e?this.withheld.delete(t):this.withheld.add(t),this.arrange())}arrange(){let t=r=>this.entries.filter(o=>o.place===r&&!this.withheld.has(o.id)),[e,...n]=t("below"),s=["below","side"].map(r=>this.shown.get(document.getElementById(r)));this.addTabs("side",this.isSingle?[]:t("side"),s),this.addTabs("below",this.isSingle?[e,...t("side"),...n]:t("below"),s)}addTabs(t,e,n){let s=document.getElementById(t);s.hidden=document.getElementById(`${t}-size`).hidden=e.length===0;let r=document.createElement("div");r.className="tabs",r.role="tablist",s.replaceChildren(r),this.shown.delete(s);let o=e.map(l=>{let c=Sv(l);return c.role="tab",c.setAttribute("aria-controls",`panel-${l.id}`),l.panel.element.id=`panel-${l.id}`,l.panel.element.role="tabpanel",l.panel.element.setAttribute("aria-labelledby",c.id),l.panel.element.classList.add("panel"),r.append(c),s.append(l.panel.element),c}),a=l=>{o.forEach((c,h)=>{c.ariaSelected=String(h===l),c.tabIndex=h===l?0:-1,e[h].panel.element.hidden=h!==l}),o[l].scrollIntoView({block:"nearest",inline:"nearest"}),this.shown.set(s,e[l]),e[l].panel.update(kl),this.moved()};o.forEach((l,c)=>l.addEventListener("click",()=>a(c))),r.addEventListener("keydown",l=>{let c=l.key==="ArrowRight"?1:l.key==="ArrowLeft"?-1:0;if(c!==0){l.preventDefault(),l.stopPropagation();let h=o[(o.indexOf(l.target)+c+o.length)%o.length];h.click(),h.focus()}}),s.style.setProperty("--tabs-end",`${o.reduce((l,c)=>l+c.offsetWidth+2,24)}px`),e.length>0&&a(n.map(l=>e.indexOf(l)).find(l=>l>=0)??0)}addDialog(t){let e=vm(t.title,t.panel.element);e.addEventListener("close",()=>this.shown.delete(e));let n=Sv(t);return n.ariaHasPopup="dialog",n.addEventListener("click",()=>{e.showModal(),this.shown.set(e,t),t.panel.update(kl)}),n}};function vm(i,t){let e=document.createElement("dialog"),n=document.createElement("header"),s=document.createElement("h2");s.textContent=i;let r=document.createElement("button");return r.type="button",r.className="icon",r.ariaLabel="Close",r.innerHTML='<svg><use href="#icon-close"/></svg>',r.addEventListener("click",()=>e.close()),n.append(s,r),t.classList.add("panel"),e.ariaLabel=i,e.append(n,t),e.addEventListener("click",o=>o.target===e&&e.close()),document.body.append(e),e}function Sv(i){let t=document.createElement("button");return t.type="button",t.id=`open-${i.id}`,t.textContent=i.title,t}function Mv(i,t){let e=document.getElementById(`${i}-size`),n=i==="side",s=o=>{let a=(n?innerWidth:innerHeight)*.7,l=Math.round(Math.min(Math.max(o,n?220:90),a));document.documentElement.style.setProperty(`--${i}`,`${l}px`),e.ariaValueNow=String(l),t()},r=()=>{let{width:o,height:a}=document.getElementById(i).getBoundingClientRect();return n?o:a};e.addEventListener("pointerdown",o=>{e.setPointerCapture(o.pointerId),o.preventDefault()}),e.addEventListener("pointermove",o=>{e.hasPointerCapture(o.pointerId)&&s(n?innerWidth-o.clientX:innerHeight-o.clientY)}),e.addEventListener("keydown",o=>{let a={ArrowLeft:20,ArrowUp:20,ArrowRight:-20,ArrowDown:-20}[o.key];a!==void 0&&(o.preventDefault(),o.stopPropagation(),s(r()+a))})}var Oh=class{help;actions;constructor(t,e,n){let s=a=>t.seek(t.time+a*t.speed);this.actions=[{keys:"Space, K",text:"Play or pause",on:[" ","k"],act:()=>e.toggle()},{keys:"\u2190 \u2192",text:"Back or on by one second of playing",on:["ArrowLeft","ArrowRight"],act:({key:a})=>s(a==="ArrowLeft"?-1:1)},{keys:"J L",text:"Back or on by ten seconds of playing",on:["j","l"],act:({key:a})=>s(a==="j"?-10:10)},{keys:", .",text:"Previous or next event, of the selection if there is one",on:[",","."],act:({key:a})=>{e.step(a===","?-1:1)}},{keys:"[ ]",text:"Previous or next fault or loss, likewise",on:["[","]"],act:({key:a})=>e.stepMark(a==="["?-1:1)},{keys:"Home End",text:"Start or end of the run",on:["Home","End"],act:({key:a})=>a==="End"&&t.isLive?t.follow():t.seek(a==="Home"?t.begin:t.end)},{keys:"0 \u2013 9",text:"To a tenth of the run",on:[..."0123456789"],act:({key:a})=>t.seek(t.begin+Number(a)/10*(t.end-t.begin))},{keys:"< >",text:"Slower or faster",on:["<",">"],act:({key:a})=>e.changeSpeed(a==="<"?-1:1)},{keys:"C",text:"Follow the agents, or the selected one",on:["c"],act:()=>n.toggleFollow()},{keys:"Z",text:"Zoom to the selection",on:["z"],act:()=>n.zoomToSelection()},{keys:"W",text:"Show the whole world",on:["w"],act:()=>n.fit()},{keys:"+ \u2212",text:"Zoom",on:["+","=","-"],act:({key:a})=>n.nudge(0,0,a==="-"?.8:1.25)},{keys:"Shift + arrows",text:"Move the camera",on:[],act:()=>{}},{keys:"N P",text:"Select the next or the previous agent",on:["n","p"],act:({key:a})=>{let{selection:l,runs:c}=t,h=c.length===0?[]:Kn(c[0]),u=l?.kind==="agent"&&l.run===0?h.indexOf(l.index):-1,d=a==="n"?(u+1)%h.length:Math.max(u,0)-1;h.length>0&&t.select({run:0,kind:"agent",index:h.at(d)})}},{keys:"Escape",text:"Select nothing",on:["Escape"],act:()=>t.select(null)},{keys:"F",text:"Full screen",on:["f"],act:()=>{document.fullscreenElement?document.exitFullscreen():document.documentElement.requestFullscreen()}},{keys:"?",text:"These keys",on:["?"],act:()=>this.show()}];let r=document.createElement("dl");r.className="keys";for(let{keys:a,text:l}of this.actions){let[c,h]=[document.createElement("dt"),document.createElement("dd")];[c.textContent,h.textContent]=[a,l],r.append(c,h)}this.help=vm("Keys",r);let o=null;document.addEventListener("pointerdown",({target:a})=>o=a.closest("button")),document.addEventListener("keydown",a=>{let l=a.key===" "&&(a.target===o||a.target.role==="tab");if(o=a.key==="Tab"?null:o,!a.ctrlKey&&!a.metaKey&&!a.altKey&&!n1(a,l)){let c=a.shiftKey?e1[a.key]:void 0,h=a.key.length===1?a.key.toLowerCase():a.key,u=this.actions.find(({on:d})=>d.includes(h));c!==void 0?n.nudge(c[0],c[1],1):u?.act(a),(c!==void 0||u!==void 0)&&a.preventDefault()}})}show(){this.help.showModal()}},e1={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,1],ArrowDown:[0,-1]};function n1(i,t){let e=i.target;return i.defaultPrevented||document.querySelector("dialog[open]")!==null||e.closest("input, textarea, select, [contenteditable]")!==null||!t&&[" ","Enter"].includes(i.key)&&e.closest("button, a, summary, [role=option]")!==null}var i1=125;function Uh(i){let t=(i[0]?.header.figures??[]).map(s=>({figure:s,label:M("dt"),values:i.map(()=>M("b"))})),e=M("dl",{class:"figures","aria-label":"Key figures"},...t.map(({figure:s,label:r,values:o})=>M("div",{class:s.role},r,...o.map((a,l)=>M("dd",{},...i.length>1?[M("small",{},We[l])," "]:[],a,...s1(i.length>1?null:s))))));return e.classList.toggle("pair",i.length>1),{element:e,show:s=>t.forEach(({figure:r,label:o,values:a})=>a.forEach((l,c)=>{let h=Il(i[c],r),u=h===void 0?NaN:Js(i[c],h,s);di(l,h===void 0?vn(u,r.unit):gm(i[c],h,s))&&l.classList.toggle("some",u>0),di(o,i.length>1||r.total!==null?r.label:so(r,u))}))}}function _m([i,t]){return i===void 0?null:t===void 0?Ih(i):fv(i,t)}function s1(i){return i?.total==null?[]:[" ",M("small",{},`of ${Qt(i.total)}`)]}var Fh=class{constructor(t,e){this.session=t;this.tryAnother=e}session;tryAnother;element=document.getElementById("lead");description=M("p",{class:"description"});verdict=M("p",{class:"verdict",role:"status"});notices=M("div",{id:"notices"});figures=Uh([]);found=null;hasEnded=!1;shownAt=0;update(t){let{runs:e,time:n,end:s,isPlaying:r}=this.session;if(t.has("runs")&&this.arrange(e),t.has("runs")||!r||n>=s||performance.now()>this.shownAt+i1){this.shownAt=performance.now(),this.figures.show(n),this.hasEnded=n>=s||this.hasEnded&&!t.has("runs");let o=e.length>1||this.hasEnded||e[0]?.header.run.findings.length?this.found:null;di(this.verdict,o?.sentence??"")&&(this.verdict.className=`verdict ${o?.tone??""}`,this.verdict.title=o?.sentence??"")}}arrange(t){this.figures=Uh(t),this.found=_m(t),this.description.textContent=this.description.title=t[0]?.header.run.description??"";let e=t[1]?.header.run.fork,n=e==null||this.tryAnother===null?[]:[Te("Try another",()=>{this.session.play(!1),this.session.seek(e.at),this.tryAnother()},{title:"Make another change at the same instant"})];this.element.hidden=t.length===0,this.element.replaceChildren(this.figures.element,M("div",{class:"words"},this.verdict,this.description,this.notices),...n)}};var wv=1e3,r1=5e3,o1=1e4,a1=.05,Bh=class{constructor(t,e){this.session=t;this.page=e;document.addEventListener("visibilitychange",()=>{!document.hidden&&this.timer!==0&&this.plan(0)})}session;page;timer=0;loads=0;questions=0;loaded=[];update(){this.loaded.join()!==this.session.wanted.join()&&(this.loaded=[...this.session.wanted],this.questions=0,this.load())}async load(){let{backend:t,runs:e}=this.session,n=this.loaded,s=++this.loads,r=performance.now(),o=await Promise.allSettled(n.map(async c=>{let h=e.find(u=>u.header.run.id===c)??null;return await t.playback(c,h)??h}));if(s!==this.loads)return;let a=o.flatMap((c,h)=>c.status==="fulfilled"?[c.value]:e.filter(u=>u.header.run.id===n[h])),l=o.find(c=>c.status==="rejected");if(this.page.tell(l===void 0?[]:qn(l.reason)),a.length>0&&(this.show(a,e),await new Promise(c=>requestAnimationFrame(()=>setTimeout(c)))),t.isServer&&s===this.loads){let c=this.session.isLive||a.length<n.length?wv:r1,h=Math.min(++this.questions*wv,o1);this.plan(Math.max(c,Math.min((performance.now()-r)/a1,h)))}}show(t,e){let{session:n}=this;(t.length!==e.length||t.some((s,r)=>s!==e[r]))&&(n.setRuns(t),t[0]?.header.run.id!==e[0]?.header.run.id?this.page.opened():n.isFollowing&&n.follow(),t.filter((s,r)=>e[r]?.header.run.id===s.header.run.id&&e[r].header.run.state==="running"&&s.header.run.state!=="running").forEach(s=>this.page.ended(s)))}plan(t){clearTimeout(this.timer),this.timer=setTimeout(()=>{document.hidden||this.load()},t)}};function qn(i){return i instanceof Bi?i.messages:i instanceof Zs?[i.message]:[`The run cannot be shown: ${i instanceof Error?i.message:String(i)}`]}var es=1e-7,l1={cuts:[],leads:[],squads:[],crashes:[]};function ai(i){return i.header.mechanics??l1}function bm({from:i,until:t},e){return i<=e+es&&e<(t??1/0)}function zh(i,t){return ai(i).cuts.filter(e=>bm(e,t))}function Ti(i,t,e){return _i(i.statusAt(t,e).status)}function ha(i,t){return ai(i).leads.filter(e=>bm(e,t)&&Ti(i,e.isInterim?e.holder:e.role,t))}function ns(i,t,e){return ai(i).leads.find(s=>s.role===t&&!s.isInterim&&!s.of&&bm(s,e))?.holder??t}function Hh(i,{side:t,others:e}){let n=new Set(t);return e??Kn(i).filter(s=>!n.has(s))}function Gh(i,{agent:t,isSuspected:e},n){return ns(i,t,n)===t&&e===Ti(i,t,n)}var c1=100,ua=class{constructor(t,e){this.route=t;this.answered=e}route;answered;answer=null;time=0;problem="";subject="";wanted=null;askedFor=NaN;isAsking=!1;ask(t,e,n,s){let{id:r,state:o}=t.header.run,a=`api/runs/${r}/${this.route}?${new URLSearchParams(e)}`;if(a+o!==this.subject)this.subject=a+o,this.answer=null,this.problem="";else if(n===this.askedFor||this.problem!==""||this.answer!==null&&s?.(this.answer))return;this.askedFor=n,this.wanted={address:a,time:n},this.isAsking||this.work()}async work(){for(this.isAsking=!0;this.wanted!==null;){let{subject:t,wanted:{address:e,time:n}}=this;this.wanted=null;let[s]=await Promise.allSettled([Es(`${e}&at=${n}`)]);t===this.subject&&(this.answer=s.status==="fulfilled"?s.value:null,this.problem=s.status==="rejected"?qn(s.reason).join(" "):"",this.time=n,this.answered(),await new Promise(r=>setTimeout(r,c1)))}this.isAsking=!1}};var Sm=6;function Ei({selection:i,runs:t}){let e=Math.min(i?.run??1/0,t.length-1),n=t[e];return n===void 0?null:{run:n,number:e}}function Cs(i){return i.runs.length>1?` in ${We[Ei(i).number]}`:""}function Nl(i){let t=i.length>Sm+1?[...i.slice(0,Sm),`${Qt(i.length-Sm)} more`]:i;return new Intl.ListFormat("en-GB").format(t)||"nobody"}function is(i,t){return Nl(t.map(e=>ne(i,e)))}function Wh(i,{at:t,from:e,to:n}){return[e,n].map(s=>[...new Set([ns(i,s,t),s])]).map(s=>s.map(r=>ne(i,r)).join(" as ")).join(" \u2192 ")}function ss(i){return M("p",{class:"remark"},i)}function Rs(i,t,...e){return M(i,{class:t,"data-branch":t},...e)}function ro(i,t){let e=[...i.children];e.slice(t.length).forEach(n=>n.remove()),t.forEach((n,s)=>{let r=e[s];r===void 0?i.append(n):r instanceof HTMLElement&&r.dataset.branch&&r.dataset.branch===n.dataset.branch?ro(r,[...n.children]):r.isEqualNode(n)||r.replaceWith(n)})}var Vh=class{constructor(t){this.session=t}session;views={};question=new ua("instant",()=>this.session.changed("time"));get lack(){return this.session.backend.isServer?this.question.problem||"Simulating the run again for its messages\u2026":"A report lacks the messages for this. Open the run with \u201Ctaskswarm view\u201D."}isOpen(t){return this.views[t]?.hidden===!1}look(t){let{session:e,question:n}=this,s=Mn(e);return e.backend.isServer&&n.ask(t,s?.selection.kind==="agent"?{agent:s.name}:{},e.time),n.answer&&{...n.answer,time:n.time}}};function tn(i,t={},...e){let n=document.createElementNS("http://www.w3.org/2000/svg",i);for(let[s,r]of Object.entries(t))n.setAttribute(s,String(r));return n.append(...e),n}function $i(i,t,e){return tn("line",{x1:i.x,y1:i.y,x2:t.x,y2:t.y,class:e})}function Qs({x:i,y:t},e,n){return tn("circle",{cx:i,cy:t,r:e,class:n})}function Mm(i,t,e){return{x:i.x+e*(t.x-i.x),y:i.y+e*(t.y-i.y)}}var Ni={LEFT:0,MIDDLE:1,RIGHT:2,ROTATE:0,DOLLY:1,PAN:2},Yi={ROTATE:0,PAN:1,DOLLY_PAN:2,DOLLY_ROTATE:3},s_=0,og=1,r_=2;var xc=1,o_=2,za=3,Or=0,ui=1,ti=2,xo=0,Ha=1,ag=2,lg=3,cg=4,od=5;var vo=100,a_=101,l_=102,c_=103,h_=104,u_=200,ad=201,d_=202,f_=203,hg=204,vc=205,p_=206,m_=207,g_=208,y_=209,x_=210,v_=211,__=212,b_=213,S_=214,Tu=0,Eu=1,Au=2,Aa=3,Cu=4,Ru=5,Pu=6,Iu=7,ug=0,M_=1,w_=2,Us=0,dg=1,fg=2,pg=3,mg=4,gg=5,yg=6,xg=7;var vg=300,lr=301,Ur=302,_c=303,bc=304,Lu=1e3,Ls=1001,ku=1002,pn=1003,ld=1004;var _g=1005;var wn=1006,cd=1007;var _o=1008;var Di=1009,bg=1010,Sg=1011,Ga=1012,hd=1013,fs=1014,pi=1015,ps=1016,ud=1017,dd=1018,bo=1020,Mg=35902,wg=35899,Tg=1021,Eg=1022,ms=1023,Ds=1026,Fs=1027,Sc=1028,fd=1029,Fr=1030,pd=1031;var md=1033,Mc=33776,wc=33777,Tc=33778,Ec=33779,gd=35840,yd=35841,xd=35842,vd=35843,_d=36196,bd=37492,Sd=37496,Md=37488,wd=37489,Ac=37490,Td=37491,Ed=37808,Ad=37809,Cd=37810,Rd=37811,Pd=37812,Id=37813,Ld=37814,kd=37815,Nd=37816,Dd=37817,Od=37818,Ud=37819,Fd=37820,Bd=37821,zd=36492,Hd=36494,Gd=36495,Vd=36283,Wd=36284,Cc=36285,$d=36286;var Vl=2300,Nu=2301,Mu=2302,Zm=2303,Km=2400,jm=2401,Jm=2402;var T_=3200;var Ag=0,E_=1,Oi="",li="srgb",Wl="srgb-linear",$l="linear",$e="srgb";var wu=7680;var A_=519,C_=512,R_=513,P_=514,Cg=515,I_=516,L_=517,Rg=518,Pg=519,k_=35044,Ig=35048;var Rc="300 es",qi=2e3,Xl=2001;function h1(i){for(let t=i.length-1;t>=0;--t)if(i[t]>=65535)return!0;return!1}var u1={Int8Array,Uint8Array,Uint8ClampedArray,Int16Array,Uint16Array,Int32Array,Uint32Array,Float32Array,Float64Array};typeof Float16Array<"u"&&(u1.Float16Array=Float16Array);function d1(i){return ArrayBuffer.isView(i)&&!(i instanceof DataView)}function ql(i){return document.createElementNS("http://www.w3.org/1999/xhtml",i)}function N_(){let i=ql("canvas");return i.style.display="block",i}var Tv={},Ca=null;function Lg(...i){let t="THREE."+i.shift();Ca?Ca("log",t,...i):console.log(t,...i)}function D_(i){let t=i[0];if(typeof t=="string"&&t.startsWith("TSL:")){let e=i[1];e&&e.isStackTrace?i[0]+=" "+e.getLocation():i[1]='Stack trace not available. Enable "THREE.Node.captureStackTrace" to capture stack traces.'}return i}function ce(...i){i=D_(i);let t="THREE."+i.shift();if(Ca)Ca("warn",t,...i);else{let e=i[0];e&&e.isStackTrace?console.warn(e.getError(t)):console.warn(t,...i)}}function le(...i){i=D_(i);let t="THREE."+i.shift();if(Ca)Ca("error",t,...i);else{let e=i[0];e&&e.isStackTrace?console.error(e.getError(t)):console.error(t,...i)}}function ks(...i){let t=i.join(" ");t in Tv||(Tv[t]=!0,ce(...i))}function O_(i,t,e){return new Promise(function(n,s){function r(){switch(i.clientWaitSync(t,i.SYNC_FLUSH_COMMANDS_BIT,0)){case i.WAIT_FAILED:s();break;case i.TIMEOUT_EXPIRED:setTimeout(r,e);break;default:n()}}setTimeout(r,e)})}var U_={[Tu]:Tu,[Au]:Pu,[Cu]:Cu,[Aa]:Ru,[Eu]:Eu,[Pu]:Au,[Iu]:Iu,[Ru]:Aa},cs=class{addEventListener(t,e){this._listeners===void 0&&(this._listeners={});let n=this._listeners;n[t]===void 0&&(n[t]=[]),n[t].indexOf(e)===-1&&n[t].push(e)}hasEventListener(t,e){let n=this._listeners;return n===void 0?!1:n[t]!==void 0&&n[t].indexOf(e)!==-1}removeEventListener(t,e){let n=this._listeners;if(n===void 0)return;let s=n[t];if(s!==void 0){let r=s.indexOf(e);r!==-1&&s.splice(r,1)}}dispatchEvent(t){let e=this._listeners;if(e===void 0)return;let n=e[t.type];if(n!==void 0){t.target=this;let s=n.slice(0);for(let r=0,o=s.length;r<o;r++)s[r].call(this,t);t.target=null}}},Jn=["00","01","02","03","04","05","06","07","08","09","0a","0b","0c","0d","0e","0f","10","11","12","13","14","15","16","17","18","19","1a","1b","1c","1d","1e","1f","20","21","22","23","24","25","26","27","28","29","2a","2b","2c","2d","2e","2f","30","31","32","33","34","35","36","37","38","39","3a","3b","3c","3d","3e","3f","40","41","42","43","44","45","46","47","48","49","4a","4b","4c","4d","4e","4f","50","51","52","53","54","55","56","57","58","59","5a","5b","5c","5d","5e","5f","60","61","62","63","64","65","66","67","68","69","6a","6b","6c","6d","6e","6f","70","71","72","73","74","75","76","77","78","79","7a","7b","7c","7d","7e","7f","80","81","82","83","84","85","86","87","88","89","8a","8b","8c","8d","8e","8f","90","91","92","93","94","95","96","97","98","99","9a","9b","9c","9d","9e","9f","a0","a1","a2","a3","a4","a5","a6","a7","a8","a9","aa","ab","ac","ad","ae","af","b0","b1","b2","b3","b4","b5","b6","b7","b8","b9","ba","bb","bc","bd","be","bf","c0","c1","c2","c3","c4","c5","c6","c7","c8","c9","ca","cb","cc","cd","ce","cf","d0","d1","d2","d3","d4","d5","d6","d7","d8","d9","da","db","dc","dd","de","df","e0","e1","e2","e3","e4","e5","e6","e7","e8","e9","ea","eb","ec","ed","ee","ef","f0","f1","f2","f3","f4","f5","f6","f7","f8","f9","fa","fb","fc","fd","fe","ff"],Ev=1234567,Ta=Math.PI/180,Ra=180/Math.PI;function So(){let i=Math.random()*4294967295|0,t=Math.random()*4294967295|0,e=Math.random()*4294967295|0,n=Math.random()*4294967295|0;return(Jn[i&255]+Jn[i>>8&255]+Jn[i>>16&255]+Jn[i>>24&255]+"-"+Jn[t&255]+Jn[t>>8&255]+"-"+Jn[t>>16&15|64]+Jn[t>>24&255]+"-"+Jn[e&63|128]+Jn[e>>8&255]+"-"+Jn[e>>16&255]+Jn[e>>24&255]+Jn[n&255]+Jn[n>>8&255]+Jn[n>>16&255]+Jn[n>>24&255]).toLowerCase()}function _e(i,t,e){return Math.max(t,Math.min(e,i))}function kg(i,t){return(i%t+t)%t}function f1(i,t,e,n,s){return n+(i-t)*(s-n)/(e-t)}function p1(i,t,e){return i!==t?(e-i)/(t-i):0}function zl(i,t,e){return(1-e)*i+e*t}function m1(i,t,e,n){return zl(i,t,1-Math.exp(-e*n))}function g1(i,t=1){return t-Math.abs(kg(i,t*2)-t)}function y1(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*(3-2*i))}function x1(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*i*(i*(i*6-15)+10))}function v1(i,t){return i+Math.floor(Math.random()*(t-i+1))}function _1(i,t){return i+Math.random()*(t-i)}function b1(i){return i*(.5-Math.random())}function S1(i){i!==void 0&&(Ev=i);let t=Ev+=1831565813;return t=Math.imul(t^t>>>15,t|1),t^=t+Math.imul(t^t>>>7,t|61),((t^t>>>14)>>>0)/4294967296}function M1(i){return i*Ta}function w1(i){return i*Ra}function T1(i){return i>0&&Number.isInteger(i)&&2**Math.round(Math.log2(i))===i}function E1(i){return Math.pow(2,Math.ceil(Math.log2(i)))}function Pc(i){return Math.pow(2,Math.floor(Math.log2(i)))}function A1(i,t,e,n,s){let r=Math.cos,o=Math.sin,a=r(e/2),l=o(e/2),c=r((t+n)/2),h=o((t+n)/2),u=r((t-n)/2),d=o((t-n)/2),f=r((n-t)/2),p=o((n-t)/2);switch(s){case"XYX":i.set(a*h,l*u,l*d,a*c);break;case"YZY":i.set(l*d,a*h,l*u,a*c);break;case"ZXZ":i.set(l*u,l*d,a*h,a*c);break;case"XZX":i.set(a*h,l*p,l*f,a*c);break;case"YXY":i.set(l*f,a*h,l*p,a*c);break;case"ZYZ":i.set(l*p,l*f,a*h,a*c);break;default:ce("MathUtils: .setQuaternionFromProperEuler() encountered an unknown order: "+s)}}function Ng(i){switch(i.constructor){case Uint32Array:return 4294967295;case Uint16Array:return 65535;case Uint8Array:case Uint8ClampedArray:return 255;case Int32Array:return 2147483647;case Int16Array:return 32767;case Int8Array:return 127;default:return}}function F_(i,t){if(t.constructor===Float32Array||typeof Float16Array<"u"&&t.constructor===Float16Array)return i;let e=Ng(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.max(i/e,-1)}function B_(i,t){if(t.constructor===Float32Array||typeof Float16Array<"u"&&t.constructor===Float16Array)return i;let e=Ng(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.round(i*e)}var Xd={DEG2RAD:Ta,RAD2DEG:Ra,generateUUID:So,clamp:_e,euclideanModulo:kg,mapLinear:f1,inverseLerp:p1,lerp:zl,damp:m1,pingpong:g1,smoothstep:y1,smootherstep:x1,randInt:v1,randFloat:_1,randFloatSpread:b1,seededRandom:S1,degToRad:M1,radToDeg:w1,isPowerOfTwo:T1,ceilPowerOfTwo:E1,floorPowerOfTwo:Pc,setQuaternionFromProperEuler:A1,normalize:B_,denormalize:F_},mt=class{static{this.prototype.isVector2=!0}constructor(t=0,e=0){this.x=t,this.y=e}get width(){return this.x}set width(t){this.x=t}get height(){return this.y}set height(t){this.y=t}set(t,e){return this.x=t,this.y=e,this}setScalar(t){return this.x=t,this.y=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;default:throw new Error("THREE.Vector2: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;default:throw new Error("THREE.Vector2: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y)}copy(t){return this.x=t.x,this.y=t.y,this}add(t){return this.x+=t.x,this.y+=t.y,this}addScalar(t){return this.x+=t,this.y+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this}subScalar(t){return this.x-=t,this.y-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this}multiply(t){return this.x*=t.x,this.y*=t.y,this}multiplyScalar(t){return this.x*=t,this.y*=t,this}divide(t){return this.x/=t.x,this.y/=t.y,this}divideScalar(t){return this.multiplyScalar(1/t)}applyMatrix3(t){let e=this.x,n=this.y,s=t.elements;return this.x=s[0]*e+s[3]*n+s[6],this.y=s[1]*e+s[4]*n+s[7],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this}clamp(t,e){return this.x=_e(this.x,t.x,e.x),this.y=_e(this.y,t.y,e.y),this}clampScalar(t,e){return this.x=_e(this.x,t,e),this.y=_e(this.y,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(_e(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this}negate(){return this.x=-this.x,this.y=-this.y,this}dot(t){return this.x*t.x+this.y*t.y}cross(t){return this.x*t.y-this.y*t.x}lengthSq(){return this.x*this.x+this.y*this.y}length(){return Math.sqrt(this.x*this.x+this.y*this.y)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)}normalize(){return this.divideScalar(this.length()||1)}angle(){return Math.atan2(-this.y,-this.x)+Math.PI}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(_e(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y;return e*e+n*n}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this}equals(t){return t.x===this.x&&t.y===this.y}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this}rotateAround(t,e){let n=Math.cos(e),s=Math.sin(e),r=this.x-t.x,o=this.y-t.y;return this.x=r*n-o*s+t.x,this.y=r*s+o*n+t.y,this}random(){return this.x=Math.random(),this.y=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y}},Pi=class{constructor(t=0,e=0,n=0,s=1){this.isQuaternion=!0,this._x=t,this._y=e,this._z=n,this._w=s}static slerpFlat(t,e,n,s,r,o,a){let l=n[s+0],c=n[s+1],h=n[s+2],u=n[s+3],d=r[o+0],f=r[o+1],p=r[o+2],y=r[o+3];if(u!==y||l!==d||c!==f||h!==p){let m=l*d+c*f+h*p+u*y;m<0&&(d=-d,f=-f,p=-p,y=-y,m=-m);let g=1-a;if(m<.9995){let v=Math.acos(m),E=Math.sin(v);g=Math.sin(g*v)/E,a=Math.sin(a*v)/E,l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a}else{l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a;let v=1/Math.sqrt(l*l+c*c+h*h+u*u);l*=v,c*=v,h*=v,u*=v}}t[e]=l,t[e+1]=c,t[e+2]=h,t[e+3]=u}static multiplyQuaternionsFlat(t,e,n,s,r,o){let a=n[s],l=n[s+1],c=n[s+2],h=n[s+3],u=r[o],d=r[o+1],f=r[o+2],p=r[o+3];return t[e]=a*p+h*u+l*f-c*d,t[e+1]=l*p+h*d+c*u-a*f,t[e+2]=c*p+h*f+a*d-l*u,t[e+3]=h*p-a*u-l*d-c*f,t}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get w(){return this._w}set w(t){this._w=t,this._onChangeCallback()}set(t,e,n,s){return this._x=t,this._y=e,this._z=n,this._w=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._w)}copy(t){return this._x=t.x,this._y=t.y,this._z=t.z,this._w=t.w,this._onChangeCallback(),this}setFromEuler(t,e=!0){let n=t._x,s=t._y,r=t._z,o=t._order,a=Math.cos,l=Math.sin,c=a(n/2),h=a(s/2),u=a(r/2),d=l(n/2),f=l(s/2),p=l(r/2);switch(o){case"XYZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"YXZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"ZXY":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"ZYX":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"YZX":this._x=d*h*u+c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u-d*f*p;break;case"XZY":this._x=d*h*u-c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u+d*f*p;break;default:ce("Quaternion: .setFromEuler() encountered an unknown order: "+o)}return e===!0&&this._onChangeCallback(),this}setFromAxisAngle(t,e){let n=e/2,s=Math.sin(n);return this._x=t.x*s,this._y=t.y*s,this._z=t.z*s,this._w=Math.cos(n),this._onChangeCallback(),this}setFromRotationMatrix(t){let e=t.elements,n=e[0],s=e[4],r=e[8],o=e[1],a=e[5],l=e[9],c=e[2],h=e[6],u=e[10],d=n+a+u;if(d>0){let f=.5/Math.sqrt(d+1);this._w=.25/f,this._x=(h-l)*f,this._y=(r-c)*f,this._z=(o-s)*f}else if(n>a&&n>u){let f=2*Math.sqrt(1+n-a-u);this._w=(h-l)/f,this._x=.25*f,this._y=(s+o)/f,this._z=(r+c)/f}else if(a>u){let f=2*Math.sqrt(1+a-n-u);this._w=(r-c)/f,this._x=(s+o)/f,this._y=.25*f,this._z=(l+h)/f}else{let f=2*Math.sqrt(1+u-n-a);this._w=(o-s)/f,this._x=(r+c)/f,this._y=(l+h)/f,this._z=.25*f}return this._onChangeCallback(),this}setFromUnitVectors(t,e){let n=t.dot(e)+1;return n<1e-8?(n=0,Math.abs(t.x)>Math.abs(t.z)?(this._x=-t.y,this._y=t.x,this._z=0,this._w=n):(this._x=0,this._y=-t.z,this._z=t.y,this._w=n)):(this._x=t.y*e.z-t.z*e.y,this._y=t.z*e.x-t.x*e.z,this._z=t.x*e.y-t.y*e.x,this._w=n),this.normalize()}angleTo(t){return 2*Math.acos(Math.abs(_e(this.dot(t),-1,1)))}rotateTowards(t,e){let n=this.angleTo(t);if(n===0)return this;let s=Math.min(1,e/n);return this.slerp(t,s),this}identity(){return this.set(0,0,0,1)}invert(){return this.conjugate()}conjugate(){return this._x*=-1,this._y*=-1,this._z*=-1,this._onChangeCallback(),this}dot(t){return this._x*t._x+this._y*t._y+this._z*t._z+this._w*t._w}lengthSq(){return this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w}length(){return Math.sqrt(this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w)}normalize(){let t=this.length();return t===0?(this._x=0,this._y=0,this._z=0,this._w=1):(t=1/t,this._x=this._x*t,this._y=this._y*t,this._z=this._z*t,this._w=this._w*t),this._onChangeCallback(),this}multiply(t){return this.multiplyQuaternions(this,t)}premultiply(t){return this.multiplyQuaternions(t,this)}multiplyQuaternions(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=e._x,l=e._y,c=e._z,h=e._w;return this._x=n*h+o*a+s*c-r*l,this._y=s*h+o*l+r*a-n*c,this._z=r*h+o*c+n*l-s*a,this._w=o*h-n*a-s*l-r*c,this._onChangeCallback(),this}slerp(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=this.dot(t);a<0&&(n=-n,s=-s,r=-r,o=-o,a=-a);let l=1-e;if(a<.9995){let c=Math.acos(a),h=Math.sin(c);l=Math.sin(l*c)/h,e=Math.sin(e*c)/h,this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this._onChangeCallback()}else this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this.normalize();return this}slerpQuaternions(t,e,n){return this.copy(t).slerp(e,n)}random(){let t=2*Math.PI*Math.random(),e=2*Math.PI*Math.random(),n=Math.random(),s=Math.sqrt(1-n),r=Math.sqrt(n);return this.set(s*Math.sin(t),s*Math.cos(t),r*Math.sin(e),r*Math.cos(e))}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._w===this._w}fromArray(t,e=0){return this._x=t[e],this._y=t[e+1],this._z=t[e+2],this._w=t[e+3],this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._w,t}fromBufferAttribute(t,e){return this._x=t.getX(e),this._y=t.getY(e),this._z=t.getZ(e),this._w=t.getW(e),this._onChangeCallback(),this}toJSON(){return this.toArray()}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._w}},B=class{static{this.prototype.isVector3=!0}constructor(t=0,e=0,n=0){this.x=t,this.y=e,this.z=n}set(t,e,n){return n===void 0&&(n=this.z),this.x=t,this.y=e,this.z=n,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;default:throw new Error("THREE.Vector3: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;default:throw new Error("THREE.Vector3: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this}multiplyVectors(t,e){return this.x=t.x*e.x,this.y=t.y*e.y,this.z=t.z*e.z,this}applyEuler(t){return this.applyQuaternion(Av.setFromEuler(t))}applyAxisAngle(t,e){return this.applyQuaternion(Av.setFromAxisAngle(t,e))}applyMatrix3(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[3]*n+r[6]*s,this.y=r[1]*e+r[4]*n+r[7]*s,this.z=r[2]*e+r[5]*n+r[8]*s,this}applyNormalMatrix(t){return this.applyMatrix3(t).normalize()}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=t.elements,o=1/(r[3]*e+r[7]*n+r[11]*s+r[15]);return this.x=(r[0]*e+r[4]*n+r[8]*s+r[12])*o,this.y=(r[1]*e+r[5]*n+r[9]*s+r[13])*o,this.z=(r[2]*e+r[6]*n+r[10]*s+r[14])*o,this}applyQuaternion(t){let e=this.x,n=this.y,s=this.z,r=t.x,o=t.y,a=t.z,l=t.w,c=2*(o*s-a*n),h=2*(a*e-r*s),u=2*(r*n-o*e);return this.x=e+l*c+o*u-a*h,this.y=n+l*h+a*c-r*u,this.z=s+l*u+r*h-o*c,this}project(t){return this.applyMatrix4(t.matrixWorldInverse).applyMatrix4(t.projectionMatrix)}unproject(t){return this.applyMatrix4(t.projectionMatrixInverse).applyMatrix4(t.matrixWorld)}transformDirection(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[4]*n+r[8]*s,this.y=r[1]*e+r[5]*n+r[9]*s,this.z=r[2]*e+r[6]*n+r[10]*s,this.normalize()}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this}divideScalar(t){return this.multiplyScalar(1/t)}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this}clamp(t,e){return this.x=_e(this.x,t.x,e.x),this.y=_e(this.y,t.y,e.y),this.z=_e(this.z,t.z,e.z),this}clampScalar(t,e){return this.x=_e(this.x,t,e),this.y=_e(this.y,t,e),this.z=_e(this.z,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(_e(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this}cross(t){return this.crossVectors(this,t)}crossVectors(t,e){let n=t.x,s=t.y,r=t.z,o=e.x,a=e.y,l=e.z;return this.x=s*l-r*a,this.y=r*o-n*l,this.z=n*a-s*o,this}projectOnVector(t){let e=t.lengthSq();if(e===0)return this.set(0,0,0);let n=t.dot(this)/e;return this.copy(t).multiplyScalar(n)}projectOnPlane(t){return wm.copy(this).projectOnVector(t),this.sub(wm)}reflect(t){return this.sub(wm.copy(t).multiplyScalar(2*this.dot(t)))}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(_e(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y,s=this.z-t.z;return e*e+n*n+s*s}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)+Math.abs(this.z-t.z)}setFromSpherical(t){return this.setFromSphericalCoords(t.radius,t.phi,t.theta)}setFromSphericalCoords(t,e,n){let s=Math.sin(e)*t;return this.x=s*Math.sin(n),this.y=Math.cos(e)*t,this.z=s*Math.cos(n),this}setFromCylindrical(t){return this.setFromCylindricalCoords(t.radius,t.theta,t.y)}setFromCylindricalCoords(t,e,n){return this.x=t*Math.sin(e),this.y=n,this.z=t*Math.cos(e),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this}setFromMatrixScale(t){let e=this.setFromMatrixColumn(t,0).length(),n=this.setFromMatrixColumn(t,1).length(),s=this.setFromMatrixColumn(t,2).length();return this.x=e,this.y=n,this.z=s,this}setFromMatrixColumn(t,e){return this.fromArray(t.elements,e*4)}setFromMatrix3Column(t,e){return this.fromArray(t.elements,e*3)}setFromEuler(t){return this.x=t._x,this.y=t._y,this.z=t._z,this}setFromColor(t){return this.x=t.r,this.y=t.g,this.z=t.b,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this}randomDirection(){let t=Math.random()*Math.PI*2,e=Math.random()*2-1,n=Math.sqrt(1-e*e);return this.x=n*Math.cos(t),this.y=e,this.z=n*Math.sin(t),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z}},wm=new B,Av=new Pi,ge=class{static{this.prototype.isMatrix3=!0}constructor(t,e,n,s,r,o,a,l,c){this.elements=[1,0,0,0,1,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c)}set(t,e,n,s,r,o,a,l,c){let h=this.elements;return h[0]=t,h[1]=s,h[2]=a,h[3]=e,h[4]=r,h[5]=l,h[6]=n,h[7]=o,h[8]=c,this}identity(){return this.set(1,0,0,0,1,0,0,0,1),this}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],this}extractBasis(t,e,n){return t.setFromMatrix3Column(this,0),e.setFromMatrix3Column(this,1),n.setFromMatrix3Column(this,2),this}setFromMatrix4(t){let e=t.elements;return this.set(e[0],e[4],e[8],e[1],e[5],e[9],e[2],e[6],e[10]),this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[3],l=n[6],c=n[1],h=n[4],u=n[7],d=n[2],f=n[5],p=n[8],y=s[0],m=s[3],g=s[6],v=s[1],E=s[4],b=s[7],R=s[2],T=s[5],x=s[8];return r[0]=o*y+a*v+l*R,r[3]=o*m+a*E+l*T,r[6]=o*g+a*b+l*x,r[1]=c*y+h*v+u*R,r[4]=c*m+h*E+u*T,r[7]=c*g+h*b+u*x,r[2]=d*y+f*v+p*R,r[5]=d*m+f*E+p*T,r[8]=d*g+f*b+p*x,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[3]*=t,e[6]*=t,e[1]*=t,e[4]*=t,e[7]*=t,e[2]*=t,e[5]*=t,e[8]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8];return e*o*h-e*a*c-n*r*h+n*a*l+s*r*c-s*o*l}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=h*o-a*c,d=a*l-h*r,f=c*r-o*l,p=e*u+n*d+s*f;if(p===0)return this.set(0,0,0,0,0,0,0,0,0);let y=1/p;return t[0]=u*y,t[1]=(s*c-h*n)*y,t[2]=(a*n-s*o)*y,t[3]=d*y,t[4]=(h*e-s*l)*y,t[5]=(s*r-a*e)*y,t[6]=f*y,t[7]=(n*l-c*e)*y,t[8]=(o*e-n*r)*y,this}transpose(){let t,e=this.elements;return t=e[1],e[1]=e[3],e[3]=t,t=e[2],e[2]=e[6],e[6]=t,t=e[5],e[5]=e[7],e[7]=t,this}getNormalMatrix(t){return this.setFromMatrix4(t).invert().transpose()}transposeIntoArray(t){let e=this.elements;return t[0]=e[0],t[1]=e[3],t[2]=e[6],t[3]=e[1],t[4]=e[4],t[5]=e[7],t[6]=e[2],t[7]=e[5],t[8]=e[8],this}setUvTransform(t,e,n,s,r,o,a){let l=Math.cos(r),c=Math.sin(r);return this.set(n*l,n*c,-n*(l*o+c*a)+o+t,-s*c,s*l,-s*(-c*o+l*a)+a+e,0,0,1),this}scale(t,e){return ks("Matrix3: .scale() is deprecated. Use .makeScale() instead."),this.premultiply(Tm.makeScale(t,e)),this}rotate(t){return ks("Matrix3: .rotate() is deprecated. Use .makeRotation() instead."),this.premultiply(Tm.makeRotation(-t)),this}translate(t,e){return ks("Matrix3: .translate() is deprecated. Use .makeTranslation() instead."),this.premultiply(Tm.makeTranslation(t,e)),this}makeTranslation(t,e){return t.isVector2?this.set(1,0,t.x,0,1,t.y,0,0,1):this.set(1,0,t,0,1,e,0,0,1),this}makeRotation(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,n,e,0,0,0,1),this}makeScale(t,e){return this.set(t,0,0,0,e,0,0,0,1),this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<9;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<9;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t}clone(){return new this.constructor().fromArray(this.elements)}},Tm=new ge,Cv=new ge().set(.4123908,.3575843,.1804808,.212639,.7151687,.0721923,.0193308,.1191948,.9505322),Rv=new ge().set(3.2409699,-1.5373832,-.4986108,-.9692436,1.8759675,.0415551,.0556301,-.203977,1.0569715);function C1(){let i={enabled:!0,workingColorSpace:Wl,spaces:{},convert:function(s,r,o){return this.enabled===!1||r===o||!r||!o||(this.spaces[r].transfer===$e&&(s.r=rr(s.r),s.g=rr(s.g),s.b=rr(s.b)),this.spaces[r].primaries!==this.spaces[o].primaries&&(s.applyMatrix3(this.spaces[r].toXYZ),s.applyMatrix3(this.spaces[o].fromXYZ)),this.spaces[o].transfer===$e&&(s.r=Ea(s.r),s.g=Ea(s.g),s.b=Ea(s.b))),s},workingToColorSpace:function(s,r){return this.convert(s,this.workingColorSpace,r)},colorSpaceToWorking:function(s,r){return this.convert(s,r,this.workingColorSpace)},getPrimaries:function(s){return this.spaces[s].primaries},getTransfer:function(s){return s===Oi?$l:this.spaces[s].transfer},getToneMappingMode:function(s){return this.spaces[s].outputColorSpaceConfig.toneMappingMode||"standard"},getLuminanceCoefficients:function(s,r=this.workingColorSpace){return s.fromArray(this.spaces[r].luminanceCoefficients)},define:function(s){Object.assign(this.spaces,s)},_getMatrix:function(s,r,o){return s.copy(this.spaces[o].fromXYZ).multiply(this.spaces[r].toXYZ)},_getDrawingBufferColorSpace:function(s){return this.spaces[s].outputColorSpaceConfig.drawingBufferColorSpace},_getUnpackColorSpace:function(s=this.workingColorSpace){return this.spaces[s].workingColorSpaceConfig.unpackColorSpace}},t=[.64,.33,.3,.6,.15,.06],e=[.2126,.7152,.0722],n=[.3127,.329];return i.define({[Wl]:{primaries:t,whitePoint:n,transfer:$l,toXYZ:Cv,fromXYZ:Rv,luminanceCoefficients:e,workingColorSpaceConfig:{unpackColorSpace:li},outputColorSpaceConfig:{drawingBufferColorSpace:li}},[li]:{primaries:t,whitePoint:n,transfer:$e,toXYZ:Cv,fromXYZ:Rv,luminanceCoefficients:e,outputColorSpaceConfig:{drawingBufferColorSpace:li}}}),i}var Ae=C1();function rr(i){return i<.04045?i*.0773993808:Math.pow(i*.9478672986+.0521327014,2.4)}function Ea(i){return i<.0031308?i*12.92:1.055*Math.pow(i,.41666)-.055}var da,Du=class{static getDataURL(t,e="image/png"){if(/^data:/i.test(t.src)||typeof HTMLCanvasElement>"u")return t.src;let n;if(t instanceof HTMLCanvasElement)n=t;else{da===void 0&&(da=ql("canvas")),da.width=t.width,da.height=t.height;let s=da.getContext("2d");t instanceof ImageData?s.putImageData(t,0,0):s.drawImage(t,0,0,t.width,t.height),n=da}return n.toDataURL(e)}static sRGBToLinear(t){if(typeof HTMLImageElement<"u"&&t instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&t instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&t instanceof ImageBitmap){let e=ql("canvas");e.width=t.width,e.height=t.height;let n=e.getContext("2d");n.drawImage(t,0,0,t.width,t.height);let s=n.getImageData(0,0,t.width,t.height),r=s.data;for(let o=0;o<r.length;o++)r[o]=rr(r[o]/255)*255;return n.putImageData(s,0,0),e}else if(t.data){let e=t.data.slice(0);for(let n=0;n<e.length;n++)e instanceof Uint8Array||e instanceof Uint8ClampedArray?e[n]=Math.floor(rr(e[n]/255)*255):e[n]=rr(e[n]);return{data:e,width:t.width,height:t.height}}else return ce("ImageUtils.sRGBToLinear(): Unsupported image type. No color space conversion applied."),t}},R1=0,Pa=class{constructor(t=null){this.isTextureSource=!0,Object.defineProperty(this,"id",{value:R1++}),this.uuid=So(),this.data=t,this.dataReady=!0,this.version=0}getSize(t){let e=this.data;return typeof HTMLVideoElement<"u"&&e instanceof HTMLVideoElement?t.set(e.videoWidth,e.videoHeight,0):typeof VideoFrame<"u"&&e instanceof VideoFrame?t.set(e.displayWidth,e.displayHeight,0):e!==null?t.set(e.width||0,e.height||0,e.depth||0):t.set(0,0,0),t}set needsUpdate(t){t===!0&&this.version++}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.images[this.uuid]!==void 0)return t.images[this.uuid];let n={uuid:this.uuid,url:""},s=this.data;if(s!==null){let r;if(Array.isArray(s)){r=[];for(let o=0,a=s.length;o<a;o++)s[o].isDataTexture?r.push(Em(s[o].image)):r.push(Em(s[o]))}else r=Em(s);n.url=r}return e||(t.images[this.uuid]=n),n}};function Em(i){return typeof HTMLImageElement<"u"&&i instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&i instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&i instanceof ImageBitmap?Du.getDataURL(i):i.data?{data:Array.from(i.data),width:i.width,height:i.height,type:i.data.constructor.name}:(ce("Texture: Unable to serialize Texture."),{})}var P1=0,Am=new B,Yn=class i extends cs{constructor(t=i.DEFAULT_IMAGE,e=i.DEFAULT_MAPPING,n=Ls,s=Ls,r=wn,o=_o,a=ms,l=Di,c=i.DEFAULT_ANISOTROPY,h=Oi){super(),this.isTexture=!0,Object.defineProperty(this,"id",{value:P1++}),this.uuid=So(),this.name="",this.source=new Pa(t),this.mipmaps=[],this.mapping=e,this.channel=0,this.wrapS=n,this.wrapT=s,this.magFilter=r,this.minFilter=o,this.anisotropy=c,this.format=a,this.internalFormat=null,this.type=l,this.offset=new mt(0,0),this.repeat=new mt(1,1),this.center=new mt(0,0),this.rotation=0,this.matrixAutoUpdate=!0,this.matrix=new ge,this.generateMipmaps=!0,this.mipmapsAutoUpdate=!0,this.premultiplyAlpha=!1,this.flipY=!0,this.unpackAlignment=4,this.colorSpace=h,this.userData={},this.updateRanges=[],this.version=0,this.onUpdate=null,this.renderTarget=null,this.isRenderTargetTexture=!1,this.isArrayTexture=!!(t&&t.depth&&t.depth>1),this.pmremVersion=0,this.isPMREMTexture=!1,this.normalized=!1}get width(){return this.source.getSize(Am).x}get height(){return this.source.getSize(Am).y}get depth(){return this.source.getSize(Am).z}get image(){return this.source.data}set image(t){this.source.data=t}updateMatrix(){this.matrix.setUvTransform(this.offset.x,this.offset.y,this.repeat.x,this.repeat.y,this.rotation,this.center.x,this.center.y)}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}clone(){return new this.constructor().copy(this)}copy(t){return this.name=t.name,this.source=t.source,this.mipmaps=t.mipmaps.slice(0),this.mapping=t.mapping,this.channel=t.channel,this.wrapS=t.wrapS,this.wrapT=t.wrapT,this.magFilter=t.magFilter,this.minFilter=t.minFilter,this.anisotropy=t.anisotropy,this.format=t.format,this.internalFormat=t.internalFormat,this.type=t.type,this.normalized=t.normalized,this.offset.copy(t.offset),this.repeat.copy(t.repeat),this.center.copy(t.center),this.rotation=t.rotation,this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrix.copy(t.matrix),this.generateMipmaps=t.generateMipmaps,this.mipmapsAutoUpdate=t.mipmapsAutoUpdate,this.premultiplyAlpha=t.premultiplyAlpha,this.flipY=t.flipY,this.unpackAlignment=t.unpackAlignment,this.colorSpace=t.colorSpace,this.renderTarget=t.renderTarget,this.isRenderTargetTexture=t.isRenderTargetTexture,this.isPMREMTexture=t.isPMREMTexture,this.isArrayTexture=t.isArrayTexture,this.userData=JSON.parse(JSON.stringify(t.userData)),this.needsUpdate=!0,this}setValues(t){for(let e in t){let n=t[e];if(n===void 0){ce(`Texture.setValues(): parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ce(`Texture.setValues(): property '${e}' does not exist.`);continue}s&&n&&s.isVector2&&n.isVector2||s&&n&&s.isVector3&&n.isVector3||s&&n&&s.isMatrix3&&n.isMatrix3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.textures[this.uuid]!==void 0)return t.textures[this.uuid];let n={metadata:{version:4.7,type:"Texture",generator:"Texture.toJSON"},uuid:this.uuid,name:this.name,image:this.source.toJSON(t).uuid,mapping:this.mapping,channel:this.channel,repeat:[this.repeat.x,this.repeat.y],offset:[this.offset.x,this.offset.y],center:[this.center.x,this.center.y],rotation:this.rotation,wrap:[this.wrapS,this.wrapT],format:this.format,internalFormat:this.internalFormat,type:this.type,normalized:this.normalized,colorSpace:this.colorSpace,minFilter:this.minFilter,magFilter:this.magFilter,anisotropy:this.anisotropy,flipY:this.flipY,generateMipmaps:this.generateMipmaps,mipmapsAutoUpdate:this.mipmapsAutoUpdate,premultiplyAlpha:this.premultiplyAlpha,unpackAlignment:this.unpackAlignment};return Object.keys(this.userData).length>0&&(n.userData=this.userData),e||(t.textures[this.uuid]=n),n}dispose(){this.dispatchEvent({type:"dispose"})}transformUv(t){if(this.mapping!==vg)return t;if(t.applyMatrix3(this.matrix),t.x<0||t.x>1)switch(this.wrapS){case Lu:t.x=t.x-Math.floor(t.x);break;case Ls:t.x=t.x<0?0:1;break;case ku:Math.abs(Math.floor(t.x)%2)===1?t.x=Math.ceil(t.x)-t.x:t.x=t.x-Math.floor(t.x);break}if(t.y<0||t.y>1)switch(this.wrapT){case Lu:t.y=t.y-Math.floor(t.y);break;case Ls:t.y=t.y<0?0:1;break;case ku:Math.abs(Math.floor(t.y)%2)===1?t.y=Math.ceil(t.y)-t.y:t.y=t.y-Math.floor(t.y);break}return this.flipY&&(t.y=1-t.y),t}set needsUpdate(t){t===!0&&(this.version++,this.source.needsUpdate=!0)}set needsPMREMUpdate(t){t===!0&&this.pmremVersion++}};Yn.DEFAULT_IMAGE=null;Yn.DEFAULT_MAPPING=vg;Yn.DEFAULT_ANISOTROPY=1;var nn=class{static{this.prototype.isVector4=!0}constructor(t=0,e=0,n=0,s=1){this.x=t,this.y=e,this.z=n,this.w=s}get width(){return this.z}set width(t){this.z=t}get height(){return this.w}set height(t){this.w=t}set(t,e,n,s){return this.x=t,this.y=e,this.z=n,this.w=s,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this.w=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setW(t){return this.w=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;case 3:this.w=e;break;default:throw new Error("THREE.Vector4: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;case 3:return this.w;default:throw new Error("THREE.Vector4: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z,this.w)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this.w=t.w!==void 0?t.w:1,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this.w+=t.w,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this.w+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this.w=t.w+e.w,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this.w+=t.w*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this.w-=t.w,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this.w-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this.w=t.w-e.w,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this.w*=t.w,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this.w*=t,this}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=this.w,o=t.elements;return this.x=o[0]*e+o[4]*n+o[8]*s+o[12]*r,this.y=o[1]*e+o[5]*n+o[9]*s+o[13]*r,this.z=o[2]*e+o[6]*n+o[10]*s+o[14]*r,this.w=o[3]*e+o[7]*n+o[11]*s+o[15]*r,this}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this.w/=t.w,this}divideScalar(t){return this.multiplyScalar(1/t)}setAxisAngleFromQuaternion(t){let e=_e(t.w,-1,1);this.w=2*Math.acos(e);let n=Math.sqrt(1-e*e);return n<1e-4?(this.x=1,this.y=0,this.z=0):(this.x=t.x/n,this.y=t.y/n,this.z=t.z/n),this}setAxisAngleFromRotationMatrix(t){let e,n,s,r,l=t.elements,c=l[0],h=l[4],u=l[8],d=l[1],f=l[5],p=l[9],y=l[2],m=l[6],g=l[10];if(Math.abs(h-d)<.01&&Math.abs(u-y)<.01&&Math.abs(p-m)<.01){if(Math.abs(h+d)<.1&&Math.abs(u+y)<.1&&Math.abs(p+m)<.1&&Math.abs(c+f+g-3)<.1)return this.set(1,0,0,0),this;e=Math.PI;let E=(c+1)/2,b=(f+1)/2,R=(g+1)/2,T=(h+d)/4,x=(u+y)/4,S=(p+m)/4;return E>b&&E>R?E<.01?(n=0,s=.707106781,r=.707106781):(n=Math.sqrt(E),s=T/n,r=x/n):b>R?b<.01?(n=.707106781,s=0,r=.707106781):(s=Math.sqrt(b),n=T/s,r=S/s):R<.01?(n=.707106781,s=.707106781,r=0):(r=Math.sqrt(R),n=x/r,s=S/r),this.set(n,s,r,e),this}let v=Math.sqrt((m-p)*(m-p)+(u-y)*(u-y)+(d-h)*(d-h));return Math.abs(v)<.001&&(v=1),this.x=(m-p)/v,this.y=(u-y)/v,this.z=(d-h)/v,this.w=Math.acos((c+f+g-1)/2),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this.w=e[15],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this.w=Math.min(this.w,t.w),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this.w=Math.max(this.w,t.w),this}clamp(t,e){return this.x=_e(this.x,t.x,e.x),this.y=_e(this.y,t.y,e.y),this.z=_e(this.z,t.z,e.z),this.w=_e(this.w,t.w,e.w),this}clampScalar(t,e){return this.x=_e(this.x,t,e),this.y=_e(this.y,t,e),this.z=_e(this.z,t,e),this.w=_e(this.w,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(_e(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this.w=Math.floor(this.w),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this.w=Math.ceil(this.w),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this.w=Math.round(this.w),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this.w=Math.trunc(this.w),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this.w=-this.w,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z+this.w*t.w}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)+Math.abs(this.w)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this.w+=(t.w-this.w)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this.w=t.w+(e.w-t.w)*n,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z&&t.w===this.w}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this.w=t[e+3],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t[e+3]=this.w,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this.w=t.getW(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this.w=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z,yield this.w}},Ou=class extends cs{constructor(t=1,e=1,n={}){super(),n=Object.assign({generateMipmaps:!1,internalFormat:null,minFilter:wn,depthBuffer:!0,stencilBuffer:!1,resolveColorBuffer:!0,resolveDepthBuffer:!0,resolveStencilBuffer:!0,storeMultisampledColorBuffer:!0,storeMultisampledDepthBuffer:!0,storeMultisampledStencilBuffer:!0,depthTexture:null,samples:0,count:1,depth:1,multiview:!1,useArrayDepthTexture:!1},n),this.isRenderTarget=!0,this.width=t,this.height=e,this.depth=n.depth,this.scissor=new nn(0,0,t,e),this.scissorTest=!1,this.viewport=new nn(0,0,t,e),this.textures=[];let s=n.count;for(let r=0;r<s;r++)this.textures[r]=new Yn({width:t,height:e,depth:n.depth}),this.textures[r].isRenderTargetTexture=!0,this.textures[r].renderTarget=this;this._setTextureOptions(n),this.depthBuffer=n.depthBuffer,this.stencilBuffer=n.stencilBuffer,this.resolveColorBuffer=n.resolveColorBuffer,this.resolveDepthBuffer=n.resolveDepthBuffer,this.resolveStencilBuffer=n.resolveStencilBuffer,this.storeMultisampledColorBuffer=n.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=n.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=n.storeMultisampledStencilBuffer,this._depthTexture=null,this.depthTexture=n.depthTexture,this.samples=n.samples,this.multiview=n.multiview,this.useArrayDepthTexture=n.useArrayDepthTexture}_setTextureOptions(t={}){let e={minFilter:wn,generateMipmaps:!1,flipY:!1,internalFormat:null};t.mapping!==void 0&&(e.mapping=t.mapping),t.wrapS!==void 0&&(e.wrapS=t.wrapS),t.wrapT!==void 0&&(e.wrapT=t.wrapT),t.wrapR!==void 0&&(e.wrapR=t.wrapR),t.magFilter!==void 0&&(e.magFilter=t.magFilter),t.minFilter!==void 0&&(e.minFilter=t.minFilter),t.format!==void 0&&(e.format=t.format),t.type!==void 0&&(e.type=t.type),t.anisotropy!==void 0&&(e.anisotropy=t.anisotropy),t.colorSpace!==void 0&&(e.colorSpace=t.colorSpace),t.flipY!==void 0&&(e.flipY=t.flipY),t.generateMipmaps!==void 0&&(e.generateMipmaps=t.generateMipmaps),t.mipmapsAutoUpdate!==void 0&&(e.mipmapsAutoUpdate=t.mipmapsAutoUpdate),t.internalFormat!==void 0&&(e.internalFormat=t.internalFormat);for(let n=0;n<this.textures.length;n++)this.textures[n].setValues(e)}get texture(){return this.textures[0]}set texture(t){this.textures[0]=t}set depthTexture(t){this._depthTexture!==null&&this._depthTexture.renderTarget===this&&(this._depthTexture.renderTarget=null),t!==null&&t.renderTarget===null&&(t.renderTarget=this),this._depthTexture=t}get depthTexture(){return this._depthTexture}setSize(t,e,n=1){if(this.width!==t||this.height!==e||this.depth!==n){this.width=t,this.height=e,this.depth=n;for(let r=0,o=this.textures.length;r<o;r++){let a=this.textures[r],l=a.images?a.images[0]:a.image;l.width=t,l.height=e,l.depth=n,a.isData3DTexture!==!0&&(a.isArrayTexture=l.depth>1)}let s=this._depthTexture;this.textures.length===0&&s!==null&&s.renderTarget===this&&(s.image.width=t,s.image.height=e,s.image.depth=n),this.dispose()}this.viewport.set(0,0,t,e),this.scissor.set(0,0,t,e)}clone(){return new this.constructor().copy(this)}copy(t){this.width=t.width,this.height=t.height,this.depth=t.depth,this.scissor.copy(t.scissor),this.scissorTest=t.scissorTest,this.viewport.copy(t.viewport),this.textures.length=0;for(let e=0,n=t.textures.length;e<n;e++){this.textures[e]=t.textures[e].clone(),this.textures[e].isRenderTargetTexture=!0,this.textures[e].renderTarget=this;let s=Object.assign({},t.textures[e].image);this.textures[e].source=new Pa(s)}if(this.depthBuffer=t.depthBuffer,this.stencilBuffer=t.stencilBuffer,this.resolveColorBuffer=t.resolveColorBuffer,this.resolveDepthBuffer=t.resolveDepthBuffer,this.resolveStencilBuffer=t.resolveStencilBuffer,this.storeMultisampledColorBuffer=t.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=t.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=t.storeMultisampledStencilBuffer,t.depthTexture!==null)if(t.depthTexture.renderTarget===t){let e=t.depthTexture.clone();e.renderTarget=null,this.depthTexture=e}else this.depthTexture=t.depthTexture;else this.depthTexture=null;return this.samples=t.samples,this.multiview=t.multiview,this.useArrayDepthTexture=t.useArrayDepthTexture,this}dispose(){this.dispatchEvent({type:"dispose"})}},Ii=class extends Ou{constructor(t=1,e=1,n={}){super(t,e,n),this.isWebGLRenderTarget=!0}},Yl=class extends Yn{constructor(t=null,e=1,n=1,s=1){super(null),this.isDataArrayTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=pn,this.minFilter=pn,this.wrapR=Ls,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1,this.layerUpdates=new Set}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}addLayerUpdate(t){this.layerUpdates.add(t)}clearLayerUpdates(){this.layerUpdates.clear()}};var Uu=class extends Yn{constructor(t=null,e=1,n=1,s=1){super(null),this.isData3DTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=pn,this.minFilter=pn,this.wrapR=Ls,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}};var en=class i{static{this.prototype.isMatrix4=!0}constructor(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){this.elements=[1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m)}set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){let g=this.elements;return g[0]=t,g[4]=e,g[8]=n,g[12]=s,g[1]=r,g[5]=o,g[9]=a,g[13]=l,g[2]=c,g[6]=h,g[10]=u,g[14]=d,g[3]=f,g[7]=p,g[11]=y,g[15]=m,this}identity(){return this.set(1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1),this}clone(){return new i().fromArray(this.elements)}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],e[9]=n[9],e[10]=n[10],e[11]=n[11],e[12]=n[12],e[13]=n[13],e[14]=n[14],e[15]=n[15],this}copyPosition(t){let e=this.elements,n=t.elements;return e[12]=n[12],e[13]=n[13],e[14]=n[14],this}setFromMatrix3(t){let e=t.elements;return this.set(e[0],e[3],e[6],0,e[1],e[4],e[7],0,e[2],e[5],e[8],0,0,0,0,1),this}extractBasis(t,e,n){return this.determinantAffine()===0?(t.set(1,0,0),e.set(0,1,0),n.set(0,0,1),this):(t.setFromMatrixColumn(this,0),e.setFromMatrixColumn(this,1),n.setFromMatrixColumn(this,2),this)}makeBasis(t,e,n){return this.set(t.x,e.x,n.x,0,t.y,e.y,n.y,0,t.z,e.z,n.z,0,0,0,0,1),this}extractRotation(t){if(t.determinantAffine()===0)return this.identity();let e=this.elements,n=t.elements,s=1/fa.setFromMatrixColumn(t,0).length(),r=1/fa.setFromMatrixColumn(t,1).length(),o=1/fa.setFromMatrixColumn(t,2).length();return e[0]=n[0]*s,e[1]=n[1]*s,e[2]=n[2]*s,e[3]=0,e[4]=n[4]*r,e[5]=n[5]*r,e[6]=n[6]*r,e[7]=0,e[8]=n[8]*o,e[9]=n[9]*o,e[10]=n[10]*o,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromEuler(t){let e=this.elements,n=t.x,s=t.y,r=t.z,o=Math.cos(n),a=Math.sin(n),l=Math.cos(s),c=Math.sin(s),h=Math.cos(r),u=Math.sin(r);if(t.order==="XYZ"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=-l*u,e[8]=c,e[1]=f+p*c,e[5]=d-y*c,e[9]=-a*l,e[2]=y-d*c,e[6]=p+f*c,e[10]=o*l}else if(t.order==="YXZ"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d+y*a,e[4]=p*a-f,e[8]=o*c,e[1]=o*u,e[5]=o*h,e[9]=-a,e[2]=f*a-p,e[6]=y+d*a,e[10]=o*l}else if(t.order==="ZXY"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d-y*a,e[4]=-o*u,e[8]=p+f*a,e[1]=f+p*a,e[5]=o*h,e[9]=y-d*a,e[2]=-o*c,e[6]=a,e[10]=o*l}else if(t.order==="ZYX"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=p*c-f,e[8]=d*c+y,e[1]=l*u,e[5]=y*c+d,e[9]=f*c-p,e[2]=-c,e[6]=a*l,e[10]=o*l}else if(t.order==="YZX"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=y-d*u,e[8]=p*u+f,e[1]=u,e[5]=o*h,e[9]=-a*h,e[2]=-c*h,e[6]=f*u+p,e[10]=d-y*u}else if(t.order==="XZY"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=-u,e[8]=c*h,e[1]=d*u+y,e[5]=o*h,e[9]=f*u-p,e[2]=p*u-f,e[6]=a*h,e[10]=y*u+d}return e[3]=0,e[7]=0,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromQuaternion(t){return this.compose(I1,t,L1)}lookAt(t,e,n){let s=this.elements;return Ai.subVectors(t,e),Ai.lengthSq()===0&&(Ai.z=1),Ai.normalize(),Tr.crossVectors(n,Ai),Tr.lengthSq()===0&&(Math.abs(n.z)===1?Ai.x+=1e-4:Ai.z+=1e-4,Ai.normalize(),Tr.crossVectors(n,Ai)),Tr.normalize(),$h.crossVectors(Ai,Tr),s[0]=Tr.x,s[4]=$h.x,s[8]=Ai.x,s[1]=Tr.y,s[5]=$h.y,s[9]=Ai.y,s[2]=Tr.z,s[6]=$h.z,s[10]=Ai.z,this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[4],l=n[8],c=n[12],h=n[1],u=n[5],d=n[9],f=n[13],p=n[2],y=n[6],m=n[10],g=n[14],v=n[3],E=n[7],b=n[11],R=n[15],T=s[0],x=s[4],S=s[8],D=s[12],I=s[1],k=s[5],W=s[9],O=s[13],G=s[2],V=s[6],Y=s[10],z=s[14],st=s[3],K=s[7],tt=s[11],ht=s[15];return r[0]=o*T+a*I+l*G+c*st,r[4]=o*x+a*k+l*V+c*K,r[8]=o*S+a*W+l*Y+c*tt,r[12]=o*D+a*O+l*z+c*ht,r[1]=h*T+u*I+d*G+f*st,r[5]=h*x+u*k+d*V+f*K,r[9]=h*S+u*W+d*Y+f*tt,r[13]=h*D+u*O+d*z+f*ht,r[2]=p*T+y*I+m*G+g*st,r[6]=p*x+y*k+m*V+g*K,r[10]=p*S+y*W+m*Y+g*tt,r[14]=p*D+y*O+m*z+g*ht,r[3]=v*T+E*I+b*G+R*st,r[7]=v*x+E*k+b*V+R*K,r[11]=v*S+E*W+b*Y+R*tt,r[15]=v*D+E*O+b*z+R*ht,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[4]*=t,e[8]*=t,e[12]*=t,e[1]*=t,e[5]*=t,e[9]*=t,e[13]*=t,e[2]*=t,e[6]*=t,e[10]*=t,e[14]*=t,e[3]*=t,e[7]*=t,e[11]*=t,e[15]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[12],o=t[1],a=t[5],l=t[9],c=t[13],h=t[2],u=t[6],d=t[10],f=t[14],p=t[3],y=t[7],m=t[11],g=t[15],v=l*f-c*d,E=a*f-c*u,b=a*d-l*u,R=o*f-c*h,T=o*d-l*h,x=o*u-a*h;return e*(y*v-m*E+g*b)-n*(p*v-m*R+g*T)+s*(p*E-y*R+g*x)-r*(p*b-y*T+m*x)}determinantAffine(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[1],o=t[5],a=t[9],l=t[2],c=t[6],h=t[10];return e*(o*h-a*c)-n*(r*h-a*l)+s*(r*c-o*l)}transpose(){let t=this.elements,e;return e=t[1],t[1]=t[4],t[4]=e,e=t[2],t[2]=t[8],t[8]=e,e=t[6],t[6]=t[9],t[9]=e,e=t[3],t[3]=t[12],t[12]=e,e=t[7],t[7]=t[13],t[13]=e,e=t[11],t[11]=t[14],t[14]=e,this}setPosition(t,e,n){let s=this.elements;return t.isVector3?(s[12]=t.x,s[13]=t.y,s[14]=t.z):(s[12]=t,s[13]=e,s[14]=n),this}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=t[9],d=t[10],f=t[11],p=t[12],y=t[13],m=t[14],g=t[15],v=e*a-n*o,E=e*l-s*o,b=e*c-r*o,R=n*l-s*a,T=n*c-r*a,x=s*c-r*l,S=h*y-u*p,D=h*m-d*p,I=h*g-f*p,k=u*m-d*y,W=u*g-f*y,O=d*g-f*m,G=v*O-E*W+b*k+R*I-T*D+x*S;if(G===0)return this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0);let V=1/G;return t[0]=(a*O-l*W+c*k)*V,t[1]=(s*W-n*O-r*k)*V,t[2]=(y*x-m*T+g*R)*V,t[3]=(d*T-u*x-f*R)*V,t[4]=(l*I-o*O-c*D)*V,t[5]=(e*O-s*I+r*D)*V,t[6]=(m*b-p*x-g*E)*V,t[7]=(h*x-d*b+f*E)*V,t[8]=(o*W-a*I+c*S)*V,t[9]=(n*I-e*W-r*S)*V,t[10]=(p*T-y*b+g*v)*V,t[11]=(u*b-h*T-f*v)*V,t[12]=(a*D-o*k-l*S)*V,t[13]=(e*k-n*D+s*S)*V,t[14]=(y*E-p*R-m*v)*V,t[15]=(h*R-u*E+d*v)*V,this}scale(t){let e=this.elements,n=t.x,s=t.y,r=t.z;return e[0]*=n,e[4]*=s,e[8]*=r,e[1]*=n,e[5]*=s,e[9]*=r,e[2]*=n,e[6]*=s,e[10]*=r,e[3]*=n,e[7]*=s,e[11]*=r,this}getMaxScaleOnAxis(){let t=this.elements,e=t[0]*t[0]+t[1]*t[1]+t[2]*t[2],n=t[4]*t[4]+t[5]*t[5]+t[6]*t[6],s=t[8]*t[8]+t[9]*t[9]+t[10]*t[10];return Math.sqrt(Math.max(e,n,s))}makeTranslation(t,e,n){return t.isVector3?this.set(1,0,0,t.x,0,1,0,t.y,0,0,1,t.z,0,0,0,1):this.set(1,0,0,t,0,1,0,e,0,0,1,n,0,0,0,1),this}makeRotationX(t){let e=Math.cos(t),n=Math.sin(t);return this.set(1,0,0,0,0,e,-n,0,0,n,e,0,0,0,0,1),this}makeRotationY(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,0,n,0,0,1,0,0,-n,0,e,0,0,0,0,1),this}makeRotationZ(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,0,n,e,0,0,0,0,1,0,0,0,0,1),this}makeRotationAxis(t,e){let n=Math.cos(e),s=Math.sin(e),r=1-n,o=t.x,a=t.y,l=t.z,c=r*o,h=r*a;return this.set(c*o+n,c*a-s*l,c*l+s*a,0,c*a+s*l,h*a+n,h*l-s*o,0,c*l-s*a,h*l+s*o,r*l*l+n,0,0,0,0,1),this}makeScale(t,e,n){return this.set(t,0,0,0,0,e,0,0,0,0,n,0,0,0,0,1),this}makeShear(t,e,n,s,r,o){return this.set(1,n,r,0,t,1,o,0,e,s,1,0,0,0,0,1),this}compose(t,e,n){let s=this.elements,r=e._x,o=e._y,a=e._z,l=e._w,c=r+r,h=o+o,u=a+a,d=r*c,f=r*h,p=r*u,y=o*h,m=o*u,g=a*u,v=l*c,E=l*h,b=l*u,R=n.x,T=n.y,x=n.z;return s[0]=(1-(y+g))*R,s[1]=(f+b)*R,s[2]=(p-E)*R,s[3]=0,s[4]=(f-b)*T,s[5]=(1-(d+g))*T,s[6]=(m+v)*T,s[7]=0,s[8]=(p+E)*x,s[9]=(m-v)*x,s[10]=(1-(d+y))*x,s[11]=0,s[12]=t.x,s[13]=t.y,s[14]=t.z,s[15]=1,this}decompose(t,e,n){let s=this.elements;t.x=s[12],t.y=s[13],t.z=s[14];let r=this.determinantAffine();if(r===0)return n.set(1,1,1),e.identity(),this;let o=fa.set(s[0],s[1],s[2]).length(),a=fa.set(s[4],s[5],s[6]).length(),l=fa.set(s[8],s[9],s[10]).length();r<0&&(o=-o),rs.copy(this);let c=1/o,h=1/a,u=1/l;return rs.elements[0]*=c,rs.elements[1]*=c,rs.elements[2]*=c,rs.elements[4]*=h,rs.elements[5]*=h,rs.elements[6]*=h,rs.elements[8]*=u,rs.elements[9]*=u,rs.elements[10]*=u,e.setFromRotationMatrix(rs),n.x=o,n.y=a,n.z=l,this}makePerspective(t,e,n,s,r,o,a=qi,l=!1){let c=this.elements,h=2*r/(e-t),u=2*r/(n-s),d=(e+t)/(e-t),f=(n+s)/(n-s),p,y;if(l)p=r/(o-r),y=o*r/(o-r);else if(a===qi)p=-(o+r)/(o-r),y=-2*o*r/(o-r);else if(a===Xl)p=-o/(o-r),y=-o*r/(o-r);else throw new Error("THREE.Matrix4.makePerspective(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=d,c[12]=0,c[1]=0,c[5]=u,c[9]=f,c[13]=0,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=-1,c[15]=0,this}makeOrthographic(t,e,n,s,r,o,a=qi,l=!1){let c=this.elements,h=2/(e-t),u=2/(n-s),d=-(e+t)/(e-t),f=-(n+s)/(n-s),p,y;if(l)p=1/(o-r),y=o/(o-r);else if(a===qi)p=-2/(o-r),y=-(o+r)/(o-r);else if(a===Xl)p=-1/(o-r),y=-r/(o-r);else throw new Error("THREE.Matrix4.makeOrthographic(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=0,c[12]=d,c[1]=0,c[5]=u,c[9]=0,c[13]=f,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=0,c[15]=1,this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<16;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<16;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t[e+9]=n[9],t[e+10]=n[10],t[e+11]=n[11],t[e+12]=n[12],t[e+13]=n[13],t[e+14]=n[14],t[e+15]=n[15],t}},fa=new B,rs=new en,I1=new B(0,0,0),L1=new B(1,1,1),Tr=new B,$h=new B,Ai=new B,Pv=new en,Iv=new Pi,Rr=class i{constructor(t=0,e=0,n=0,s=i.DEFAULT_ORDER){this.isEuler=!0,this._x=t,this._y=e,this._z=n,this._order=s}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get order(){return this._order}set order(t){this._order=t,this._onChangeCallback()}set(t,e,n,s=this._order){return this._x=t,this._y=e,this._z=n,this._order=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._order)}copy(t){return this._x=t._x,this._y=t._y,this._z=t._z,this._order=t._order,this._onChangeCallback(),this}setFromRotationMatrix(t,e=this._order,n=!0){let s=t.elements,r=s[0],o=s[4],a=s[8],l=s[1],c=s[5],h=s[9],u=s[2],d=s[6],f=s[10];switch(e){case"XYZ":this._y=Math.asin(_e(a,-1,1)),Math.abs(a)<.9999999?(this._x=Math.atan2(-h,f),this._z=Math.atan2(-o,r)):(this._x=Math.atan2(d,c),this._z=0);break;case"YXZ":this._x=Math.asin(-_e(h,-1,1)),Math.abs(h)<.9999999?(this._y=Math.atan2(a,f),this._z=Math.atan2(l,c)):(this._y=Math.atan2(-u,r),this._z=0);break;case"ZXY":this._x=Math.asin(_e(d,-1,1)),Math.abs(d)<.9999999?(this._y=Math.atan2(-u,f),this._z=Math.atan2(-o,c)):(this._y=0,this._z=Math.atan2(l,r));break;case"ZYX":this._y=Math.asin(-_e(u,-1,1)),Math.abs(u)<.9999999?(this._x=Math.atan2(d,f),this._z=Math.atan2(l,r)):(this._x=0,this._z=Math.atan2(-o,c));break;case"YZX":this._z=Math.asin(_e(l,-1,1)),Math.abs(l)<.9999999?(this._x=Math.atan2(-h,c),this._y=Math.atan2(-u,r)):(this._x=0,this._y=Math.atan2(a,f));break;case"XZY":this._z=Math.asin(-_e(o,-1,1)),Math.abs(o)<.9999999?(this._x=Math.atan2(d,c),this._y=Math.atan2(a,r)):(this._x=Math.atan2(-h,f),this._y=0);break;default:ce("Euler: .setFromRotationMatrix() encountered an unknown order: "+e)}return this._order=e,n===!0&&this._onChangeCallback(),this}setFromQuaternion(t,e,n){return Pv.makeRotationFromQuaternion(t),this.setFromRotationMatrix(Pv,e,n)}setFromVector3(t,e=this._order){return this.set(t.x,t.y,t.z,e)}reorder(t){return Iv.setFromEuler(this),this.setFromQuaternion(Iv,t)}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._order===this._order}fromArray(t){return this._x=t[0],this._y=t[1],this._z=t[2],t[3]!==void 0&&(this._order=t[3]),this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._order,t}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._order}};Rr.DEFAULT_ORDER="XYZ";var Zl=class{constructor(){this.mask=1}set(t){this.mask=(1<<t|0)>>>0}enable(t){this.mask|=1<<t|0}enableAll(){this.mask=-1}toggle(t){this.mask^=1<<t|0}disable(t){this.mask&=~(1<<t|0)}disableAll(){this.mask=0}test(t){return(this.mask&t.mask)!==0}isEnabled(t){return(this.mask&(1<<t|0))!==0}},k1=0,Lv=new B,pa=new Pi,tr=new en,Xh=new B,Dl=new B,N1=new B,D1=new Pi,kv=new B(1,0,0),Nv=new B(0,1,0),Dv=new B(0,0,1),Ov={type:"added"},O1={type:"removed"},ma={type:"childadded",child:null},Cm={type:"childremoved",child:null},Rm=!0,Pm=!0,hs=class i extends cs{constructor(){super(),this.isObject3D=!0,Object.defineProperty(this,"id",{value:k1++}),this.uuid=So(),this.name="",this.type="Object3D",this.parent=null,this.children=[],this.up=i.DEFAULT_UP.clone();let t=new B,e=new Rr,n=new Pi,s=new B(1,1,1);function r(){n.setFromEuler(e,!1)}function o(){e.setFromQuaternion(n,void 0,!1)}e._onChange(r),n._onChange(o),Object.defineProperties(this,{position:{configurable:!0,enumerable:!0,value:t},rotation:{configurable:!0,enumerable:!0,value:e},quaternion:{configurable:!0,enumerable:!0,value:n},scale:{configurable:!0,enumerable:!0,value:s},modelViewMatrix:{value:new en},normalMatrix:{value:new ge}}),this.matrix=new en,this.matrixWorld=new en,this.matrixAutoUpdate=Rm,this.matrixWorldAutoUpdate=Pm,this.matrixWorldNeedsUpdate=!1,this.layers=new Zl,this.visible=!0,this.castShadow=!1,this.receiveShadow=!1,this.frustumCulled=!0,this.renderOrder=0,this.animations=[],this.customDepthMaterial=void 0,this.customDistanceMaterial=void 0,this.static=!1,this.userData={},this.pivot=null}onBeforeShadow(){}onAfterShadow(){}onBeforeRender(){}onAfterRender(){}applyMatrix4(t){this.matrixAutoUpdate&&this.updateMatrix(),this.matrix.premultiply(t),this.matrix.decompose(this.position,this.quaternion,this.scale),this.pivot!==null&&this.position.copy(this.pivot).applyMatrix4(this.matrix).sub(this.pivot)}applyQuaternion(t){return this.quaternion.premultiply(t),this}setRotationFromAxisAngle(t,e){this.quaternion.setFromAxisAngle(t,e)}setRotationFromEuler(t){this.quaternion.setFromEuler(t,!0)}setRotationFromMatrix(t){this.quaternion.setFromRotationMatrix(t)}setRotationFromQuaternion(t){this.quaternion.copy(t)}rotateOnAxis(t,e){return pa.setFromAxisAngle(t,e),this.quaternion.multiply(pa),this}rotateOnWorldAxis(t,e){return pa.setFromAxisAngle(t,e),this.quaternion.premultiply(pa),this}rotateX(t){return this.rotateOnAxis(kv,t)}rotateY(t){return this.rotateOnAxis(Nv,t)}rotateZ(t){return this.rotateOnAxis(Dv,t)}translateOnAxis(t,e){return Lv.copy(t).applyQuaternion(this.quaternion),this.position.add(Lv.multiplyScalar(e)),this}translateX(t){return this.translateOnAxis(kv,t)}translateY(t){return this.translateOnAxis(Nv,t)}translateZ(t){return this.translateOnAxis(Dv,t)}localToWorld(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(this.matrixWorld)}worldToLocal(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(tr.copy(this.matrixWorld).invert())}lookAt(t,e,n){t.isVector3?Xh.copy(t):Xh.set(t,e,n);let s=this.parent;this.updateWorldMatrix(!0,!1),Dl.setFromMatrixPosition(this.matrixWorld),this.isCamera||this.isLight?tr.lookAt(Dl,Xh,this.up):tr.lookAt(Xh,Dl,this.up),this.quaternion.setFromRotationMatrix(tr),s&&(tr.extractRotation(s.matrixWorld),pa.setFromRotationMatrix(tr),this.quaternion.premultiply(pa.invert()))}add(t){if(arguments.length>1){for(let e=0;e<arguments.length;e++)this.add(arguments[e]);return this}return t===this?(le("Object3D.add: object can't be added as a child of itself.",t),this):(t&&t.isObject3D?(t.removeFromParent(),t.parent=this,this.children.push(t),t.dispatchEvent(Ov),ma.child=t,this.dispatchEvent(ma),ma.child=null):le("Object3D.add: object not an instance of THREE.Object3D.",t),this)}remove(t){if(arguments.length>1){for(let n=0;n<arguments.length;n++)this.remove(arguments[n]);return this}let e=this.children.indexOf(t);return e!==-1&&(t.parent=null,this.children.splice(e,1),t.dispatchEvent(O1),Cm.child=t,this.dispatchEvent(Cm),Cm.child=null),this}removeFromParent(){let t=this.parent;return t!==null&&t.remove(this),this}clear(){return this.remove(...this.children)}attach(t){return this.updateWorldMatrix(!0,!1),tr.copy(this.matrixWorld).invert(),t.parent!==null&&(t.parent.updateWorldMatrix(!0,!1),tr.multiply(t.parent.matrixWorld)),t.applyMatrix4(tr),t.removeFromParent(),t.parent=this,this.children.push(t),t.updateWorldMatrix(!1,!0),t.dispatchEvent(Ov),ma.child=t,this.dispatchEvent(ma),ma.child=null,this}getObjectById(t){return this.getObjectByProperty("id",t)}getObjectByName(t){return this.getObjectByProperty("name",t)}getObjectByProperty(t,e){if(this[t]===e)return this;for(let n=0,s=this.children.length;n<s;n++){let o=this.children[n].getObjectByProperty(t,e);if(o!==void 0)return o}}getObjectsByProperty(t,e,n=[]){this[t]===e&&n.push(this);let s=this.children;for(let r=0,o=s.length;r<o;r++)s[r].getObjectsByProperty(t,e,n);return n}getWorldPosition(t){return this.updateWorldMatrix(!0,!1),t.setFromMatrixPosition(this.matrixWorld)}getWorldQuaternion(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(Dl,t,N1),t}getWorldScale(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(Dl,D1,t),t}getWorldDirection(t){this.updateWorldMatrix(!0,!1);let e=this.matrixWorld.elements;return t.set(e[8],e[9],e[10]).normalize()}raycast(){}intersectsFrustum(){return!0}traverse(t){t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverse(t)}traverseVisible(t){if(this.visible===!1)return;t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverseVisible(t)}traverseAncestors(t){let e=this.parent;e!==null&&(t(e),e.traverseAncestors(t))}updateMatrix(){this.matrix.compose(this.position,this.quaternion,this.scale);let t=this.pivot;if(t!==null){let e=t.x,n=t.y,s=t.z,r=this.matrix.elements;r[12]+=e-r[0]*e-r[4]*n-r[8]*s,r[13]+=n-r[1]*e-r[5]*n-r[9]*s,r[14]+=s-r[2]*e-r[6]*n-r[10]*s}this.matrixWorldNeedsUpdate=!0}updateMatrixWorld(t){this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||t)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,t=!0);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].updateMatrixWorld(t)}updateWorldMatrix(t,e,n=!1){let s=this.parent;if(t===!0&&s!==null&&s.updateWorldMatrix(!0,!1)===!0&&(n=!0),this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||n)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,n=!0),e===!0){let r=this.children;for(let o=0,a=r.length;o<a;o++)r[o].updateWorldMatrix(!1,!0,n)}return n}toJSON(t){let e=t===void 0||typeof t=="string",n={};e&&(t={geometries:{},materials:{},textures:{},images:{},shapes:{},skeletons:{},animations:{},nodes:{}},n.metadata={version:4.7,type:"Object",generator:"Object3D.toJSON"});let s={};s.uuid=this.uuid,s.type=this.type,s.name=this.name,s.castShadow=this.castShadow,s.receiveShadow=this.receiveShadow,s.visible=this.visible,s.frustumCulled=this.frustumCulled,s.renderOrder=this.renderOrder,s.static=this.static,s.matrixAutoUpdate=this.matrixAutoUpdate,s.matrixWorldAutoUpdate=this.matrixWorldAutoUpdate,Object.keys(this.userData).length>0&&(s.userData=this.userData),s.layers=this.layers.mask,s.matrix=this.matrix.toArray(),s.up=this.up.toArray(),this.pivot!==null&&(s.pivot=this.pivot.toArray()),this.morphTargetDictionary!==void 0&&(s.morphTargetDictionary=Object.assign({},this.morphTargetDictionary)),this.morphTargetInfluences!==void 0&&(s.morphTargetInfluences=this.morphTargetInfluences.slice()),this.isMesh&&(s.count=this.count),this.isInstancedMesh&&(s.type="InstancedMesh",s.instanceMatrix=this.instanceMatrix.toJSON(),this.instanceColor!==null&&(s.instanceColor=this.instanceColor.toJSON()),this.morphTexture!==null&&(s.morphTexture=this.morphTexture.toJSON(t))),this.isBatchedMesh&&(s.type="BatchedMesh",s.perObjectFrustumCulled=this.perObjectFrustumCulled,s.sortObjects=this.sortObjects,s.drawRanges=this._drawRanges,s.reservedRanges=this._reservedRanges,s.geometryInfo=this._geometryInfo.map(a=>({...a,boundingBox:a.boundingBox?a.boundingBox.toJSON():void 0,boundingSphere:a.boundingSphere?a.boundingSphere.toJSON():void 0})),s.instanceInfo=this._instanceInfo.map(a=>({...a})),s.availableInstanceIds=this._availableInstanceIds.slice(),s.availableGeometryIds=this._availableGeometryIds.slice(),s.nextIndexStart=this._nextIndexStart,s.nextVertexStart=this._nextVertexStart,s.geometryCount=this._geometryCount,s.maxInstanceCount=this._maxInstanceCount,s.maxVertexCount=this._maxVertexCount,s.maxIndexCount=this._maxIndexCount,s.geometryInitialized=this._geometryInitialized,s.matricesTexture=this._matricesTexture.toJSON(t),s.indirectTexture=this._indirectTexture.toJSON(t),this._colorsTexture!==null&&(s.colorsTexture=this._colorsTexture.toJSON(t)),this.boundingSphere!==null&&(s.boundingSphere=this.boundingSphere.toJSON()),this.boundingBox!==null&&(s.boundingBox=this.boundingBox.toJSON()));function r(a,l){return a[l.uuid]===void 0&&(a[l.uuid]=l.toJSON(t)),l.uuid}if(this.isScene)this.background&&(this.background.isColor?s.background=this.background.toJSON():this.background.isTexture&&(s.background=this.background.toJSON(t).uuid)),this.environment&&this.environment.isTexture&&this.environment.isRenderTargetTexture!==!0&&(s.environment=this.environment.toJSON(t).uuid);else if(this.isMesh||this.isLine||this.isPoints){s.geometry=r(t.geometries,this.geometry);let a=this.geometry.parameters;if(a!==void 0&&a.shapes!==void 0){let l=a.shapes;if(Array.isArray(l))for(let c=0,h=l.length;c<h;c++){let u=l[c];r(t.shapes,u)}else r(t.shapes,l)}}if(this.isSkinnedMesh&&(s.bindMode=this.bindMode,s.bindMatrix=this.bindMatrix.toArray(),this.skeleton!==void 0&&(r(t.skeletons,this.skeleton),s.skeleton=this.skeleton.uuid)),this.material!==void 0)if(Array.isArray(this.material)){let a=[];for(let l=0,c=this.material.length;l<c;l++)a.push(r(t.materials,this.material[l]));s.material=a}else s.material=r(t.materials,this.material);if(this.children.length>0){s.children=[];for(let a=0;a<this.children.length;a++)s.children.push(this.children[a].toJSON(t).object)}if(this.animations.length>0){s.animations=[];for(let a=0;a<this.animations.length;a++){let l=this.animations[a];s.animations.push(r(t.animations,l))}}if(e){let a=o(t.geometries),l=o(t.materials),c=o(t.textures),h=o(t.images),u=o(t.shapes),d=o(t.skeletons),f=o(t.animations),p=o(t.nodes);a.length>0&&(n.geometries=a),l.length>0&&(n.materials=l),c.length>0&&(n.textures=c),h.length>0&&(n.images=h),u.length>0&&(n.shapes=u),d.length>0&&(n.skeletons=d),f.length>0&&(n.animations=f),p.length>0&&(n.nodes=p)}return n.object=s,n;function o(a){let l=[];for(let c in a){let h=a[c];delete h.metadata,l.push(h)}return l}}clone(t){return new this.constructor().copy(this,t)}copy(t,e=!0){if(this.name=t.name,this.up.copy(t.up),this.position.copy(t.position),this.rotation.order=t.rotation.order,this.quaternion.copy(t.quaternion),this.scale.copy(t.scale),this.pivot=t.pivot!==null?t.pivot.clone():null,this.matrix.copy(t.matrix),this.matrixWorld.copy(t.matrixWorld),this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrixWorldAutoUpdate=t.matrixWorldAutoUpdate,this.matrixWorldNeedsUpdate=t.matrixWorldNeedsUpdate,this.layers.mask=t.layers.mask,this.visible=t.visible,this.castShadow=t.castShadow,this.receiveShadow=t.receiveShadow,this.frustumCulled=t.frustumCulled,this.renderOrder=t.renderOrder,this.static=t.static,this.animations=t.animations.slice(),this.userData=JSON.parse(JSON.stringify(t.userData)),e===!0)for(let n=0;n<t.children.length;n++){let s=t.children[n];this.add(s.clone())}return this}dispose(){this.dispatchEvent({type:"dispose"})}static get DEFAULT_MATRIX_AUTO_UPDATE(){return ks('Object3D: "DEFAULT_MATRIX_AUTO_UPDATE" has been deprecated. Set "matrixAutoUpdate" per object instead.'),Rm}static set DEFAULT_MATRIX_AUTO_UPDATE(t){ks('Object3D: "DEFAULT_MATRIX_AUTO_UPDATE" has been deprecated. Set "matrixAutoUpdate" per object instead.'),Rm=t}static get DEFAULT_MATRIX_WORLD_AUTO_UPDATE(){return ks('Object3D: "DEFAULT_MATRIX_WORLD_AUTO_UPDATE" has been deprecated. Set "matrixWorldAutoUpdate" per object instead.'),Pm}static set DEFAULT_MATRIX_WORLD_AUTO_UPDATE(t){ks('Object3D: "DEFAULT_MATRIX_WORLD_AUTO_UPDATE" has been deprecated. Set "matrixWorldAutoUpdate" per object instead.'),Pm=t}};hs.DEFAULT_UP=new B(0,1,0);var uo=class extends hs{constructor(){super(),this.isGroup=!0,this.type="Group"}},U1={type:"move"},Ia=class{constructor(){this._targetRay=null,this._grip=null,this._hand=null}getHandSpace(){return this._hand===null&&(this._hand=new uo,this._hand.matrixAutoUpdate=!1,this._hand.visible=!1,this._hand.joints={},this._hand.inputState={pinching:!1}),this._hand}getTargetRaySpace(){return this._targetRay===null&&(this._targetRay=new uo,this._targetRay.matrixAutoUpdate=!1,this._targetRay.visible=!1,this._targetRay.hasLinearVelocity=!1,this._targetRay.linearVelocity=new B,this._targetRay.hasAngularVelocity=!1,this._targetRay.angularVelocity=new B),this._targetRay}getGripSpace(){return this._grip===null&&(this._grip=new uo,this._grip.matrixAutoUpdate=!1,this._grip.visible=!1,this._grip.hasLinearVelocity=!1,this._grip.linearVelocity=new B,this._grip.hasAngularVelocity=!1,this._grip.angularVelocity=new B,this._grip.eventsEnabled=!1),this._grip}dispatchEvent(t){return this._targetRay!==null&&this._targetRay.dispatchEvent(t),this._grip!==null&&this._grip.dispatchEvent(t),this._hand!==null&&this._hand.dispatchEvent(t),this}connect(t){if(t&&t.hand){let e=this._hand;if(e)for(let n of t.hand.values())this._getHandJoint(e,n)}return this.dispatchEvent({type:"connected",data:t}),this}disconnect(t){return this.dispatchEvent({type:"disconnected",data:t}),this._targetRay!==null&&(this._targetRay.visible=!1),this._grip!==null&&(this._grip.visible=!1),this._hand!==null&&(this._hand.visible=!1),this}update(t,e,n){let s=null,r=null,o=null,a=this._targetRay,l=this._grip,c=this._hand;if(t&&e.session.visibilityState!=="visible-blurred"){if(c&&t.hand){o=!0;for(let y of t.hand.values()){let m=e.getJointPose(y,n),g=this._getHandJoint(c,y);m!==null&&(g.matrix.fromArray(m.transform.matrix),g.matrix.decompose(g.position,g.quaternion,g.scale),g.matrixWorldNeedsUpdate=!0,g.jointRadius=m.radius),g.visible=m!==null}let h=c.joints["index-finger-tip"],u=c.joints["thumb-tip"],d=h.position.distanceTo(u.position),f=.02,p=.005;c.inputState.pinching&&d>f+p?(c.inputState.pinching=!1,this.dispatchEvent({type:"pinchend",handedness:t.handedness,target:this})):!c.inputState.pinching&&d<=f-p&&(c.inputState.pinching=!0,this.dispatchEvent({type:"pinchstart",handedness:t.handedness,target:this}))}else l!==null&&t.gripSpace&&(r=e.getPose(t.gripSpace,n),r!==null&&(l.matrix.fromArray(r.transform.matrix),l.matrix.decompose(l.position,l.quaternion,l.scale),l.matrixWorldNeedsUpdate=!0,r.linearVelocity?(l.hasLinearVelocity=!0,l.linearVelocity.copy(r.linearVelocity)):l.hasLinearVelocity=!1,r.angularVelocity?(l.hasAngularVelocity=!0,l.angularVelocity.copy(r.angularVelocity)):l.hasAngularVelocity=!1,l.eventsEnabled&&l.dispatchEvent({type:"gripUpdated",data:t,target:this})));a!==null&&(s=e.getPose(t.targetRaySpace,n),s===null&&r!==null&&(s=r),s!==null&&(a.matrix.fromArray(s.transform.matrix),a.matrix.decompose(a.position,a.quaternion,a.scale),a.matrixWorldNeedsUpdate=!0,s.linearVelocity?(a.hasLinearVelocity=!0,a.linearVelocity.copy(s.linearVelocity)):a.hasLinearVelocity=!1,s.angularVelocity?(a.hasAngularVelocity=!0,a.angularVelocity.copy(s.angularVelocity)):a.hasAngularVelocity=!1,this.dispatchEvent(U1)))}return a!==null&&(a.visible=s!==null),l!==null&&(l.visible=r!==null),c!==null&&(c.visible=o!==null),this}_getHandJoint(t,e){if(t.joints[e.jointName]===void 0){let n=new uo;n.matrixAutoUpdate=!1,n.visible=!1,t.joints[e.jointName]=n,t.add(n)}return t.joints[e.jointName]}},z_={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074},os={h:0,s:0,l:0},oo={h:0,s:0,l:0};function Im(i,t,e){return e<0&&(e+=1),e>1&&(e-=1),e<1/6?i+(t-i)*6*e:e<1/2?t:e<2/3?i+(t-i)*6*(2/3-e):i}var Le=class{constructor(t,e,n){return this.isColor=!0,this.r=1,this.g=1,this.b=1,this.set(t,e,n)}set(t,e,n){if(e===void 0&&n===void 0){let s=t;s&&s.isColor?this.copy(s):typeof s=="number"?this.setHex(s):typeof s=="string"&&this.setStyle(s)}else this.setRGB(t,e,n);return this}setScalar(t){return this.r=t,this.g=t,this.b=t,this}setHex(t,e=li){return t=Math.floor(t),this.r=(t>>16&255)/255,this.g=(t>>8&255)/255,this.b=(t&255)/255,Ae.colorSpaceToWorking(this,e),this}setRGB(t,e,n,s=Ae.workingColorSpace){return this.r=t,this.g=e,this.b=n,Ae.colorSpaceToWorking(this,s),this}setHSL(t,e,n,s=Ae.workingColorSpace){if(t=kg(t,1),e=_e(e,0,1),n=_e(n,0,1),e===0)this.r=this.g=this.b=n;else{let r=n<=.5?n*(1+e):n+e-n*e,o=2*n-r;this.r=Im(o,r,t+1/3),this.g=Im(o,r,t),this.b=Im(o,r,t-1/3)}return Ae.colorSpaceToWorking(this,s),this}setStyle(t,e=li){function n(r){r!==void 0&&parseFloat(r)<1&&ce("Color: Alpha component of "+t+" will be ignored.")}let s;if(s=/^(\w+)\(([^\)]*)\)/.exec(t)){let r,o=s[1],a=s[2];switch(o){case"rgb":case"rgba":if(r=/^\s*(\d+)\s*,\s*(\d+)\s*,\s*(\d+)\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(255,parseInt(r[1],10))/255,Math.min(255,parseInt(r[2],10))/255,Math.min(255,parseInt(r[3],10))/255,e);if(r=/^\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(100,parseFloat(r[1]))/100,Math.min(100,parseFloat(r[2]))/100,Math.min(100,parseFloat(r[3]))/100,e);break;case"hsl":case"hsla":if(r=/^\s*([+-]?(?:\d+(?:\.\d+)?|\.\d+))\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setHSL(parseFloat(r[1])/360,parseFloat(r[2])/100,parseFloat(r[3])/100,e);break;default:ce("Color: Unknown color model "+t)}}else if(s=/^\#([A-Fa-f\d]+)$/.exec(t)){let r=s[1],o=r.length;if(o===3)return this.setRGB(parseInt(r.charAt(0),16)/15,parseInt(r.charAt(1),16)/15,parseInt(r.charAt(2),16)/15,e);if(o===6)return this.setHex(parseInt(r,16),e);ce("Color: Invalid hex color "+t)}else if(t&&t.length>0)return this.setColorName(t,e);return this}setColorName(t,e=li){let n=z_[t.toLowerCase()];return n!==void 0?this.setHex(n,e):ce("Color: Unknown color "+t),this}clone(){return new this.constructor(this.r,this.g,this.b)}copy(t){return this.r=t.r,this.g=t.g,this.b=t.b,this}copySRGBToLinear(t){return this.r=rr(t.r),this.g=rr(t.g),this.b=rr(t.b),this}copyLinearToSRGB(t){return this.r=Ea(t.r),this.g=Ea(t.g),this.b=Ea(t.b),this}convertSRGBToLinear(){return this.copySRGBToLinear(this),this}convertLinearToSRGB(){return this.copyLinearToSRGB(this),this}getHex(t=li){return Ae.workingToColorSpace(Qn.copy(this),t),Math.round(_e(Qn.r*255,0,255))*65536+Math.round(_e(Qn.g*255,0,255))*256+Math.round(_e(Qn.b*255,0,255))}getHexString(t=li){return("000000"+this.getHex(t).toString(16)).slice(-6)}getHSL(t,e=Ae.workingColorSpace){Ae.workingToColorSpace(Qn.copy(this),e);let n=Qn.r,s=Qn.g,r=Qn.b,o=Math.max(n,s,r),a=Math.min(n,s,r),l,c,h=(a+o)/2;if(a===o)l=0,c=0;else{let u=o-a;switch(c=h<=.5?u/(o+a):u/(2-o-a),o){case n:l=(s-r)/u+(s<r?6:0);break;case s:l=(r-n)/u+2;break;case r:l=(n-s)/u+4;break}l/=6}return t.h=l,t.s=c,t.l=h,t}getRGB(t,e=Ae.workingColorSpace){return Ae.workingToColorSpace(Qn.copy(this),e),t.r=Qn.r,t.g=Qn.g,t.b=Qn.b,t}getStyle(t=li){Ae.workingToColorSpace(Qn.copy(this),t);let e=Qn.r,n=Qn.g,s=Qn.b;return t!==li?`color(${t} ${e.toFixed(3)} ${n.toFixed(3)} ${s.toFixed(3)})`:`rgb(${Math.round(e*255)},${Math.round(n*255)},${Math.round(s*255)})`}offsetHSL(t,e,n){return this.getHSL(os),this.setHSL(os.h+t,os.s+e,os.l+n)}add(t){return this.r+=t.r,this.g+=t.g,this.b+=t.b,this}addColors(t,e){return this.r=t.r+e.r,this.g=t.g+e.g,this.b=t.b+e.b,this}addScalar(t){return this.r+=t,this.g+=t,this.b+=t,this}sub(t){return this.r=Math.max(0,this.r-t.r),this.g=Math.max(0,this.g-t.g),this.b=Math.max(0,this.b-t.b),this}multiply(t){return this.r*=t.r,this.g*=t.g,this.b*=t.b,this}multiplyScalar(t){return this.r*=t,this.g*=t,this.b*=t,this}lerp(t,e){return this.r+=(t.r-this.r)*e,this.g+=(t.g-this.g)*e,this.b+=(t.b-this.b)*e,this}lerpColors(t,e,n){return this.r=t.r+(e.r-t.r)*n,this.g=t.g+(e.g-t.g)*n,this.b=t.b+(e.b-t.b)*n,this}lerpHSL(t,e){this.getHSL(os),t.getHSL(oo),os.s===0&&(os.h=oo.h),oo.s===0&&(oo.h=os.h);let n=zl(os.h,oo.h,e),s=zl(os.s,oo.s,e),r=zl(os.l,oo.l,e);return this.setHSL(n,s,r),this}setFromVector3(t){return this.r=t.x,this.g=t.y,this.b=t.z,this}applyMatrix3(t){let e=this.r,n=this.g,s=this.b,r=t.elements;return this.r=r[0]*e+r[3]*n+r[6]*s,this.g=r[1]*e+r[4]*n+r[7]*s,this.b=r[2]*e+r[5]*n+r[8]*s,this}equals(t){return t.r===this.r&&t.g===this.g&&t.b===this.b}fromArray(t,e=0){return this.r=t[e],this.g=t[e+1],this.b=t[e+2],this}toArray(t=[],e=0){return t[e]=this.r,t[e+1]=this.g,t[e+2]=this.b,t}fromBufferAttribute(t,e){return this.r=t.getX(e),this.g=t.getY(e),this.b=t.getZ(e),this}toJSON(){return this.getHex()}*[Symbol.iterator](){yield this.r,yield this.g,yield this.b}},Qn=new Le;Le.NAMES=z_;var Kl=class extends hs{constructor(){super(),this.isScene=!0,this.type="Scene",this.background=null,this.environment=null,this.fog=null,this.backgroundBlurriness=0,this.backgroundIntensity=1,this.backgroundRotation=new Rr,this.environmentIntensity=1,this.environmentRotation=new Rr,this.overrideMaterial=null,typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}copy(t,e){return super.copy(t,e),this.background=t.background!==null?t.background.clone():null,this.environment=t.environment!==null?t.environment.clone():null,this.fog=t.fog!==null?t.fog.clone():null,this.backgroundBlurriness=t.backgroundBlurriness,this.backgroundIntensity=t.backgroundIntensity,this.backgroundRotation.copy(t.backgroundRotation),this.environmentIntensity=t.environmentIntensity,this.environmentRotation.copy(t.environmentRotation),this.overrideMaterial=t.overrideMaterial!==null?t.overrideMaterial.clone():null,this.matrixAutoUpdate=t.matrixAutoUpdate,this}toJSON(t){let e=super.toJSON(t);return this.fog!==null&&(e.object.fog=this.fog.toJSON()),e.object.backgroundBlurriness=this.backgroundBlurriness,e.object.backgroundIntensity=this.backgroundIntensity,e.object.backgroundRotation=this.backgroundRotation.toArray(),e.object.environmentIntensity=this.environmentIntensity,e.object.environmentRotation=this.environmentRotation.toArray(),e}},as=new B,er=new B,Lm=new B,nr=new B,ga=new B,ya=new B,Uv=new B,km=new B,Nm=new B,Dm=new B,Om=new nn,Um=new nn,Fm=new nn,La=class i{constructor(t=new B,e=new B,n=new B){this.a=t,this.b=e,this.c=n}static getNormal(t,e,n,s){s.subVectors(n,e),as.subVectors(t,e),s.cross(as);let r=s.lengthSq();return r>0?s.multiplyScalar(1/Math.sqrt(r)):s.set(0,0,0)}static getBarycoord(t,e,n,s,r){as.subVectors(s,e),er.subVectors(n,e),Lm.subVectors(t,e);let o=as.dot(as),a=as.dot(er),l=as.dot(Lm),c=er.dot(er),h=er.dot(Lm),u=o*c-a*a;if(u===0)return r.set(0,0,0),null;let d=1/u,f=(c*l-a*h)*d,p=(o*h-a*l)*d;return r.set(1-f-p,p,f)}static containsPoint(t,e,n,s){return this.getBarycoord(t,e,n,s,nr)===null?!1:nr.x>=0&&nr.y>=0&&nr.x+nr.y<=1}static getInterpolation(t,e,n,s,r,o,a,l){return this.getBarycoord(t,e,n,s,nr)===null?(l.x=0,l.y=0,"z"in l&&(l.z=0),"w"in l&&(l.w=0),null):(l.setScalar(0),l.addScaledVector(r,nr.x),l.addScaledVector(o,nr.y),l.addScaledVector(a,nr.z),l)}static getInterpolatedAttribute(t,e,n,s,r,o){return Om.setScalar(0),Um.setScalar(0),Fm.setScalar(0),Om.fromBufferAttribute(t,e),Um.fromBufferAttribute(t,n),Fm.fromBufferAttribute(t,s),o.setScalar(0),o.addScaledVector(Om,r.x),o.addScaledVector(Um,r.y),o.addScaledVector(Fm,r.z),o}static isFrontFacing(t,e,n,s){return as.subVectors(n,e),er.subVectors(t,e),as.cross(er).dot(s)<0}set(t,e,n){return this.a.copy(t),this.b.copy(e),this.c.copy(n),this}setFromPointsAndIndices(t,e,n,s){return this.a.copy(t[e]),this.b.copy(t[n]),this.c.copy(t[s]),this}setFromAttributeAndIndices(t,e,n,s){return this.a.fromBufferAttribute(t,e),this.b.fromBufferAttribute(t,n),this.c.fromBufferAttribute(t,s),this}clone(){return new this.constructor().copy(this)}copy(t){return this.a.copy(t.a),this.b.copy(t.b),this.c.copy(t.c),this}getArea(){return as.subVectors(this.c,this.b),er.subVectors(this.a,this.b),as.cross(er).length()*.5}getMidpoint(t){return t.addVectors(this.a,this.b).add(this.c).multiplyScalar(1/3)}getNormal(t){return i.getNormal(this.a,this.b,this.c,t)}getPlane(t){return t.setFromCoplanarPoints(this.a,this.b,this.c)}getBarycoord(t,e){return i.getBarycoord(t,this.a,this.b,this.c,e)}getInterpolation(t,e,n,s,r){return i.getInterpolation(t,this.a,this.b,this.c,e,n,s,r)}containsPoint(t){return i.containsPoint(t,this.a,this.b,this.c)}isFrontFacing(t){return i.isFrontFacing(this.a,this.b,this.c,t)}intersectsBox(t){return t.intersectsTriangle(this)}closestPointToPoint(t,e){let n=this.a,s=this.b,r=this.c,o,a;ga.subVectors(s,n),ya.subVectors(r,n),km.subVectors(t,n);let l=ga.dot(km),c=ya.dot(km);if(l<=0&&c<=0)return e.copy(n);Nm.subVectors(t,s);let h=ga.dot(Nm),u=ya.dot(Nm);if(h>=0&&u<=h)return e.copy(s);let d=l*u-h*c;if(d<=0&&l>=0&&h<=0&&l-h>0)return o=l/(l-h),e.copy(n).addScaledVector(ga,o);Dm.subVectors(t,r);let f=ga.dot(Dm),p=ya.dot(Dm);if(p>=0&&f<=p)return e.copy(r);let y=f*c-l*p;if(y<=0&&c>=0&&p<=0)return a=c/(c-p),e.copy(n).addScaledVector(ya,a);let m=h*p-f*u;if(m<=0&&u-h>=0&&f-p>=0)return Uv.subVectors(r,s),a=(u-h)/(u-h+(f-p)),e.copy(s).addScaledVector(Uv,a);let g=1/(m+y+d);return o=y*g,a=d*g,e.copy(n).addScaledVector(ga,o).addScaledVector(ya,a)}equals(t){return t.a.equals(this.a)&&t.b.equals(this.b)&&t.c.equals(this.c)}},Os=class{constructor(t=new B(1/0,1/0,1/0),e=new B(-1/0,-1/0,-1/0)){this.isBox3=!0,this.min=t,this.max=e}set(t,e){return this.min.copy(t),this.max.copy(e),this}setFromArray(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e+=3)this.expandByPoint(ls.fromArray(t,e));return this}setFromBufferAttribute(t){this.makeEmpty();for(let e=0,n=t.count;e<n;e++)this.expandByPoint(ls.fromBufferAttribute(t,e));return this}setFromPoints(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e++)this.expandByPoint(t[e]);return this}setFromCenterAndSize(t,e){let n=ls.copy(e).multiplyScalar(.5);return this.min.copy(t).sub(n),this.max.copy(t).add(n),this}setFromObject(t,e=!1){return this.makeEmpty(),this.expandByObject(t,e)}clone(){return new this.constructor().copy(this)}copy(t){return this.min.copy(t.min),this.max.copy(t.max),this}makeEmpty(){return this.min.x=this.min.y=this.min.z=1/0,this.max.x=this.max.y=this.max.z=-1/0,this}isEmpty(){return this.max.x<this.min.x||this.max.y<this.min.y||this.max.z<this.min.z}getCenter(t){return this.isEmpty()?t.set(0,0,0):t.addVectors(this.min,this.max).multiplyScalar(.5)}getSize(t){return this.isEmpty()?t.set(0,0,0):t.subVectors(this.max,this.min)}expandByPoint(t){return this.min.min(t),this.max.max(t),this}expandByVector(t){return this.min.sub(t),this.max.add(t),this}expandByScalar(t){return this.min.addScalar(-t),this.max.addScalar(t),this}expandByObject(t,e=!1){t.updateWorldMatrix(!1,!1);let n=t.geometry;if(n!==void 0){let r=n.getAttribute("position");if(e===!0&&r!==void 0&&t.isInstancedMesh!==!0&&t.isBatchedMesh!==!0)for(let o=0,a=r.count;o<a;o++)t.isMesh===!0?t.getVertexPosition(o,ls):ls.fromBufferAttribute(r,o),ls.applyMatrix4(t.matrixWorld),this.expandByPoint(ls);else t.boundingBox!==void 0?(t.boundingBox===null&&t.computeBoundingBox(),qh.copy(t.boundingBox)):(n.boundingBox===null&&n.computeBoundingBox(),qh.copy(n.boundingBox)),qh.applyMatrix4(t.matrixWorld),this.union(qh)}let s=t.children;for(let r=0,o=s.length;r<o;r++)this.expandByObject(s[r],e);return this}containsPoint(t){return t.x>=this.min.x&&t.x<=this.max.x&&t.y>=this.min.y&&t.y<=this.max.y&&t.z>=this.min.z&&t.z<=this.max.z}containsBox(t){return this.min.x<=t.min.x&&t.max.x<=this.max.x&&this.min.y<=t.min.y&&t.max.y<=this.max.y&&this.min.z<=t.min.z&&t.max.z<=this.max.z}getParameter(t,e){return e.set((t.x-this.min.x)/(this.max.x-this.min.x),(t.y-this.min.y)/(this.max.y-this.min.y),(t.z-this.min.z)/(this.max.z-this.min.z))}intersectsBox(t){return t.max.x>=this.min.x&&t.min.x<=this.max.x&&t.max.y>=this.min.y&&t.min.y<=this.max.y&&t.max.z>=this.min.z&&t.min.z<=this.max.z}intersectsSphere(t){return t.isEmpty()?!1:(this.clampPoint(t.center,ls),ls.distanceToSquared(t.center)<=t.radius*t.radius)}intersectsPlane(t){let e,n;return t.normal.x>0?(e=t.normal.x*this.min.x,n=t.normal.x*this.max.x):(e=t.normal.x*this.max.x,n=t.normal.x*this.min.x),t.normal.y>0?(e+=t.normal.y*this.min.y,n+=t.normal.y*this.max.y):(e+=t.normal.y*this.max.y,n+=t.normal.y*this.min.y),t.normal.z>0?(e+=t.normal.z*this.min.z,n+=t.normal.z*this.max.z):(e+=t.normal.z*this.max.z,n+=t.normal.z*this.min.z),e<=-t.constant&&n>=-t.constant}intersectsTriangle(t){if(this.isEmpty()||(this.getCenter(Ol),Yh.subVectors(this.max,Ol),xa.subVectors(t.a,Ol),va.subVectors(t.b,Ol),_a.subVectors(t.c,Ol),!Bm(F1,xa,va,_a,Yh)))return!1;Er.subVectors(va,xa),Ar.subVectors(_a,va),ao.subVectors(xa,_a);let e=[0,-Er.z,Er.y,0,-Ar.z,Ar.y,0,-ao.z,ao.y,Er.z,0,-Er.x,Ar.z,0,-Ar.x,ao.z,0,-ao.x,-Er.y,Er.x,0,-Ar.y,Ar.x,0,-ao.y,ao.x,0];return Bm(e,xa,va,_a,Yh)?(Zh.crossVectors(Er,Ar),e=[Zh.x,Zh.y,Zh.z],Bm(e,xa,va,_a,Yh)):!1}clampPoint(t,e){return e.copy(t).clamp(this.min,this.max)}distanceToPoint(t){return this.clampPoint(t,ls).distanceTo(t)}getBoundingSphere(t){return this.isEmpty()?t.makeEmpty():(this.getCenter(t.center),t.radius=this.getSize(ls).length()*.5),t}intersect(t){return this.min.max(t.min),this.max.min(t.max),this.isEmpty()&&this.makeEmpty(),this}union(t){return this.min.min(t.min),this.max.max(t.max),this}applyMatrix4(t){return this.isEmpty()?this:(ir[0].set(this.min.x,this.min.y,this.min.z).applyMatrix4(t),ir[1].set(this.min.x,this.min.y,this.max.z).applyMatrix4(t),ir[2].set(this.min.x,this.max.y,this.min.z).applyMatrix4(t),ir[3].set(this.min.x,this.max.y,this.max.z).applyMatrix4(t),ir[4].set(this.max.x,this.min.y,this.min.z).applyMatrix4(t),ir[5].set(this.max.x,this.min.y,this.max.z).applyMatrix4(t),ir[6].set(this.max.x,this.max.y,this.min.z).applyMatrix4(t),ir[7].set(this.max.x,this.max.y,this.max.z).applyMatrix4(t),this.setFromPoints(ir),this)}translate(t){return this.min.add(t),this.max.add(t),this}equals(t){return t.min.equals(this.min)&&t.max.equals(this.max)}toJSON(){return{min:this.min.toArray(),max:this.max.toArray()}}fromJSON(t){return this.min.fromArray(t.min),this.max.fromArray(t.max),this}},ir=[new B,new B,new B,new B,new B,new B,new B,new B],ls=new B,qh=new Os,xa=new B,va=new B,_a=new B,Er=new B,Ar=new B,ao=new B,Ol=new B,Yh=new B,Zh=new B,lo=new B,F1=[1,0,0,0,1,0,0,0,1];function Bm(i,t,e,n,s){for(let r=0,o=i.length-3;r<=o;r+=3){lo.fromArray(i,r);let a=s.x*Math.abs(lo.x)+s.y*Math.abs(lo.y)+s.z*Math.abs(lo.z),l=t.dot(lo),c=e.dot(lo),h=n.dot(lo);if(Math.max(-Math.max(l,c,h),Math.min(l,c,h))>a)return!1}return!0}var Rn=new B,Kh=new mt,B1=0,hi=class extends cs{constructor(t,e,n=!1){if(super(),Array.isArray(t))throw new TypeError("THREE.BufferAttribute: array should be a Typed Array.");this.isBufferAttribute=!0,Object.defineProperty(this,"id",{value:B1++}),this.name="",this.array=t,this.itemSize=e,this.count=t!==void 0?t.length/e:0,this.normalized=n,this.usage=k_,this.updateRanges=[],this.gpuType=pi,this.version=0,this._normalizationScale=t!==void 0?Ng(t):void 0}onUploadCallback(){}set needsUpdate(t){t===!0&&this.version++}setUsage(t){return this.usage=t,this}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}copy(t){return this.name=t.name,this.array=new t.array.constructor(t.array),this.itemSize=t.itemSize,this.count=t.count,this.normalized=t.normalized,this.usage=t.usage,this.gpuType=t.gpuType,this._normalizationScale=t._normalizationScale,this}copyAt(t,e,n){t*=this.itemSize,n*=e.itemSize;for(let s=0,r=this.itemSize;s<r;s++)this.array[t+s]=e.array[n+s];return this}copyArray(t){return this.array.set(t),this}applyMatrix3(t){if(this.itemSize===2)for(let e=0,n=this.count;e<n;e++)Kh.fromBufferAttribute(this,e),Kh.applyMatrix3(t),this.setXY(e,Kh.x,Kh.y);else if(this.itemSize===3)for(let e=0,n=this.count;e<n;e++)Rn.fromBufferAttribute(this,e),Rn.applyMatrix3(t),this.setXYZ(e,Rn.x,Rn.y,Rn.z);return this}applyMatrix4(t){for(let e=0,n=this.count;e<n;e++)Rn.fromBufferAttribute(this,e),Rn.applyMatrix4(t),this.setXYZ(e,Rn.x,Rn.y,Rn.z);return this}applyNormalMatrix(t){for(let e=0,n=this.count;e<n;e++)Rn.fromBufferAttribute(this,e),Rn.applyNormalMatrix(t),this.setXYZ(e,Rn.x,Rn.y,Rn.z);return this}transformDirection(t){for(let e=0,n=this.count;e<n;e++)Rn.fromBufferAttribute(this,e),Rn.transformDirection(t),this.setXYZ(e,Rn.x,Rn.y,Rn.z);return this}set(t,e=0){return this.array.set(t,e),this}getComponent(t,e){let n=this.array[t*this.itemSize+e];return this.normalized&&(n=this._denormalize(n)),n}setComponent(t,e,n){return this.normalized&&(n=this._normalize(n)),this.array[t*this.itemSize+e]=n,this}getX(t){let e=this.array[t*this.itemSize];return this.normalized&&(e=this._denormalize(e)),e}setX(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize]=e,this}getY(t){let e=this.array[t*this.itemSize+1];return this.normalized&&(e=this._denormalize(e)),e}setY(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+1]=e,this}getZ(t){let e=this.array[t*this.itemSize+2];return this.normalized&&(e=this._denormalize(e)),e}setZ(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+2]=e,this}getW(t){let e=this.array[t*this.itemSize+3];return this.normalized&&(e=this._denormalize(e)),e}setW(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+3]=e,this}setXY(t,e,n){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n)),this.array[t+0]=e,this.array[t+1]=n,this}setXYZ(t,e,n,s){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this}setXYZW(t,e,n,s,r){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s),r=this._normalize(r)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this.array[t+3]=r,this}onUpload(t){return this.onUploadCallback=t,this}clone(){return new this.constructor(this.array,this.itemSize).copy(this)}toJSON(){let t={itemSize:this.itemSize,type:this.array.constructor.name,array:Array.from(this.array),normalized:this.normalized};return t.name=this.name,t.usage=this.usage,t.gpuType=this.gpuType,t}dispose(){this.dispatchEvent({type:"dispose"})}_denormalize(t){let e=this._normalizationScale;return e!==void 0?Math.max(t/e,-1):F_(t,this.array)}_normalize(t){let e=this._normalizationScale;return e!==void 0?Math.round(t*e):B_(t,this.array)}};var ka=class extends hi{constructor(t,e,n){super(new Uint16Array(t),e,n)}};var Na=class extends hi{constructor(t,e,n){super(new Uint32Array(t),e,n)}};var Ze=class extends hi{constructor(t,e,n){super(new Float32Array(t),e,n)}},z1=new Os,Ul=new B,zm=new B,or=class{constructor(t=new B,e=-1){this.isSphere=!0,this.center=t,this.radius=e}set(t,e){return this.center.copy(t),this.radius=e,this}setFromPoints(t,e){let n=this.center;e!==void 0?n.copy(e):z1.setFromPoints(t).getCenter(n);let s=0;for(let r=0,o=t.length;r<o;r++)s=Math.max(s,n.distanceToSquared(t[r]));return this.radius=Math.sqrt(s),this}copy(t){return this.center.copy(t.center),this.radius=t.radius,this}isEmpty(){return this.radius<0}makeEmpty(){return this.center.set(0,0,0),this.radius=-1,this}containsPoint(t){return this.radius>=0&&t.distanceToSquared(this.center)<=this.radius*this.radius}distanceToPoint(t){return t.distanceTo(this.center)-this.radius}intersectsSphere(t){if(this.isEmpty()||t.isEmpty())return!1;let e=this.radius+t.radius;return t.center.distanceToSquared(this.center)<=e*e}intersectsBox(t){return t.intersectsSphere(this)}intersectsPlane(t){return Math.abs(t.distanceToPoint(this.center))<=this.radius}clampPoint(t,e){let n=this.center.distanceToSquared(t);return e.copy(t),n>this.radius*this.radius&&(e.sub(this.center).normalize(),e.multiplyScalar(this.radius).add(this.center)),e}getBoundingBox(t){return this.isEmpty()?(t.makeEmpty(),t):(t.set(this.center,this.center),t.expandByScalar(this.radius),t)}applyMatrix4(t){return this.center.applyMatrix4(t),this.radius=this.radius*t.getMaxScaleOnAxis(),this}translate(t){return this.center.add(t),this}expandByPoint(t){if(this.isEmpty())return this.center.copy(t),this.radius=0,this;Ul.subVectors(t,this.center);let e=Ul.lengthSq();if(e>this.radius*this.radius){let n=Math.sqrt(e),s=(n-this.radius)*.5;this.center.addScaledVector(Ul,s/n),this.radius+=s}return this}union(t){return t.isEmpty()?this:this.isEmpty()?(this.copy(t),this):(this.center.equals(t.center)===!0?this.radius=Math.max(this.radius,t.radius):(zm.subVectors(t.center,this.center).setLength(t.radius),this.expandByPoint(Ul.copy(t.center).add(zm)),this.expandByPoint(Ul.copy(t.center).sub(zm))),this)}equals(t){return t.center.equals(this.center)&&t.radius===this.radius}clone(){return new this.constructor().copy(this)}toJSON(){return{radius:this.radius,center:this.center.toArray()}}fromJSON(t){return this.radius=t.radius,this.center.fromArray(t.center),this}},H1=0,Xi=new en,Hm=new hs,ba=new B,Ci=new Os,Fl=new Os,Ps=new B,jh=new B,Jh=new B,Nn=class i extends cs{constructor(){super(),this.isBufferGeometry=!0,Object.defineProperty(this,"id",{value:H1++}),this.uuid=So(),this.name="",this.type="BufferGeometry",this.index=null,this.indirect=null,this.indirectOffset=0,this.attributes={},this.morphAttributes={},this.morphTargetsRelative=!1,this.groups=[],this.boundingBox=null,this.boundingSphere=null,this.drawRange={start:0,count:1/0},this.userData={},this._transformed=!1}getIndex(){return this.index}setIndex(t){return Array.isArray(t)?this.index=new(h1(t)?Na:ka)(t,1):this.index=t,this}setIndirect(t,e=0){return this.indirect=t,this.indirectOffset=e,this}getIndirect(){return this.indirect}getAttribute(t){return this.attributes[t]}setAttribute(t,e){return this.attributes[t]=e,this}deleteAttribute(t){return delete this.attributes[t],this}hasAttribute(t){return this.attributes[t]!==void 0}addGroup(t,e,n=0){this.groups.push({start:t,count:e,materialIndex:n})}clearGroups(){this.groups=[]}setDrawRange(t,e){this.drawRange.start=t,this.drawRange.count=e}applyMatrix4(t){let e=this.attributes.position;e!==void 0&&(e.applyMatrix4(t),e.needsUpdate=!0);let n=this.attributes.normal;if(n!==void 0){let r=new ge().getNormalMatrix(t);n.applyNormalMatrix(r),n.needsUpdate=!0}let s=this.attributes.tangent;return s!==void 0&&(s.transformDirection(t),s.needsUpdate=!0),this.boundingBox!==null&&this.computeBoundingBox(),this.boundingSphere!==null&&this.computeBoundingSphere(),this._transformed=!0,this}applyQuaternion(t){return Xi.makeRotationFromQuaternion(t),this.applyMatrix4(Xi),this}rotateX(t){return Xi.makeRotationX(t),this.applyMatrix4(Xi),this}rotateY(t){return Xi.makeRotationY(t),this.applyMatrix4(Xi),this}rotateZ(t){return Xi.makeRotationZ(t),this.applyMatrix4(Xi),this}translate(t,e,n){return Xi.makeTranslation(t,e,n),this.applyMatrix4(Xi),this}scale(t,e,n){return Xi.makeScale(t,e,n),this.applyMatrix4(Xi),this}lookAt(t){return Hm.lookAt(t),Hm.updateMatrix(),this.applyMatrix4(Hm.matrix),this}center(){return this.computeBoundingBox(),this.boundingBox.getCenter(ba).negate(),this.translate(ba.x,ba.y,ba.z),this}setFromPoints(t){let e=this.getAttribute("position");if(e===void 0){let n=[];for(let s=0,r=t.length;s<r;s++){let o=t[s];n.push(o.x,o.y,o.z||0)}this.setAttribute("position",new Ze(n,3))}else{let n=Math.min(t.length,e.count);for(let s=0;s<n;s++){let r=t[s];e.setXYZ(s,r.x,r.y,r.z||0)}t.length>e.count&&ce("BufferGeometry: Buffer size too small for points data. Use .dispose() and create a new geometry."),e.needsUpdate=!0}return this}computeBoundingBox(){this.boundingBox===null&&(this.boundingBox=new Os);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){le("BufferGeometry.computeBoundingBox(): GLBufferAttribute requires a manual bounding box.",this),this.boundingBox.set(new B(-1/0,-1/0,-1/0),new B(1/0,1/0,1/0));return}if(t!==void 0){if(this.boundingBox.setFromBufferAttribute(t),e)for(let n=0,s=e.length;n<s;n++){let r=e[n];Ci.setFromBufferAttribute(r),this.morphTargetsRelative?(jh.addVectors(this.boundingBox.min,Ci.min),Jh.addVectors(this.boundingBox.max,Ci.max),this.boundingBox.expandByPoint(jh),this.boundingBox.expandByPoint(Jh)):(this.boundingBox.expandByPoint(Ci.min),this.boundingBox.expandByPoint(Ci.max))}}else this.boundingBox.makeEmpty();(isNaN(this.boundingBox.min.x)||isNaN(this.boundingBox.min.y)||isNaN(this.boundingBox.min.z))&&le('BufferGeometry.computeBoundingBox(): Computed min/max have NaN values. The "position" attribute is likely to have NaN values.',this)}computeBoundingSphere(){this.boundingSphere===null&&(this.boundingSphere=new or);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){le("BufferGeometry.computeBoundingSphere(): GLBufferAttribute requires a manual bounding sphere.",this),this.boundingSphere.set(new B,1/0);return}if(t){let n=this.boundingSphere.center;if(Ci.setFromBufferAttribute(t),e)for(let r=0,o=e.length;r<o;r++){let a=e[r];Fl.setFromBufferAttribute(a),this.morphTargetsRelative?(jh.addVectors(Ci.min,Fl.min),Jh.addVectors(Ci.max,Fl.max),Ci.expandByPoint(jh),Ci.expandByPoint(Jh)):(Ci.expandByPoint(Fl.min),Ci.expandByPoint(Fl.max))}Ci.getCenter(n);let s=0;for(let r=0,o=t.count;r<o;r++)Ps.fromBufferAttribute(t,r),s=Math.max(s,n.distanceToSquared(Ps));if(e)for(let r=0,o=e.length;r<o;r++){let a=e[r],l=this.morphTargetsRelative;for(let c=0,h=a.count;c<h;c++)Ps.fromBufferAttribute(a,c),l&&(ba.fromBufferAttribute(t,c),Ps.add(ba)),s=Math.max(s,n.distanceToSquared(Ps))}this.boundingSphere.radius=Math.sqrt(s),isNaN(this.boundingSphere.radius)&&le('BufferGeometry.computeBoundingSphere(): Computed radius is NaN. The "position" attribute is likely to have NaN values.',this)}}computeTangents(){let t=this.index,e=this.attributes;if(t===null||e.position===void 0||e.normal===void 0||e.uv===void 0){le("BufferGeometry: .computeTangents() failed. Missing required attributes (index, position, normal or uv)");return}let n=e.position,s=e.normal,r=e.uv,o=this.getAttribute("tangent");(o===void 0||o.count!==n.count)&&(o=new hi(new Float32Array(4*n.count),4),this.setAttribute("tangent",o));let a=[],l=[],c=new Uint8Array(n.count);for(let D=0;D<n.count;D++)a[D]=new B,l[D]=new B;let h=new B,u=new B,d=new B,f=new mt,p=new mt,y=new mt,m=new B,g=new B;function v(D,I,k){c[D]=c[I]=c[k]=1,h.fromBufferAttribute(n,D),u.fromBufferAttribute(n,I),d.fromBufferAttribute(n,k),f.fromBufferAttribute(r,D),p.fromBufferAttribute(r,I),y.fromBufferAttribute(r,k),u.sub(h),d.sub(h),p.sub(f),y.sub(f);let W=1/(p.x*y.y-y.x*p.y);isFinite(W)&&(m.copy(u).multiplyScalar(y.y).addScaledVector(d,-p.y).multiplyScalar(W),g.copy(d).multiplyScalar(p.x).addScaledVector(u,-y.x).multiplyScalar(W),a[D].add(m),a[I].add(m),a[k].add(m),l[D].add(g),l[I].add(g),l[k].add(g))}let E=this.groups;E.length===0&&(E=[{start:0,count:t.count}]);for(let D=0,I=E.length;D<I;++D){let k=E[D],W=k.start,O=k.count;for(let G=W,V=Math.min(t.count,W+O);G<V;G+=3)v(t.getX(G+0),t.getX(G+1),t.getX(G+2))}let b=new B,R=new B,T=new B,x=new B;function S(D){T.fromBufferAttribute(s,D),x.copy(T);let I=a[D];b.copy(I),b.sub(T.multiplyScalar(T.dot(I))).normalize(),b.lengthSq()===0&&(Math.abs(x.x)<.9?b.set(1,0,0):b.set(0,1,0),b.crossVectors(x,b).normalize()),R.crossVectors(x,I);let W=R.dot(l[D])<0?-1:1;o.setXYZW(D,b.x,b.y,b.z,W)}for(let D=0,I=n.count;D<I;++D)c[D]&&S(D);this._transformed=!0}computeVertexNormals(){let t=this.index,e=this.getAttribute("position");if(e!==void 0){let n=this.getAttribute("normal");if(n===void 0||n.count!==e.count)n=new hi(new Float32Array(e.count*3),3),this.setAttribute("normal",n);else for(let d=0,f=n.count;d<f;d++)n.setXYZ(d,0,0,0);let s=new B,r=new B,o=new B,a=new B,l=new B,c=new B,h=new B,u=new B;if(t)for(let d=0,f=t.count;d<f;d+=3){let p=t.getX(d+0),y=t.getX(d+1),m=t.getX(d+2);s.fromBufferAttribute(e,p),r.fromBufferAttribute(e,y),o.fromBufferAttribute(e,m),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),a.fromBufferAttribute(n,p),l.fromBufferAttribute(n,y),c.fromBufferAttribute(n,m),a.add(h),l.add(h),c.add(h),n.setXYZ(p,a.x,a.y,a.z),n.setXYZ(y,l.x,l.y,l.z),n.setXYZ(m,c.x,c.y,c.z)}else for(let d=0,f=e.count;d<f;d+=3)s.fromBufferAttribute(e,d+0),r.fromBufferAttribute(e,d+1),o.fromBufferAttribute(e,d+2),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),n.setXYZ(d+0,h.x,h.y,h.z),n.setXYZ(d+1,h.x,h.y,h.z),n.setXYZ(d+2,h.x,h.y,h.z);this.normalizeNormals(),n.needsUpdate=!0}}normalizeNormals(){let t=this.attributes.normal;for(let e=0,n=t.count;e<n;e++)Ps.fromBufferAttribute(t,e),Ps.normalize(),t.setXYZ(e,Ps.x,Ps.y,Ps.z)}toNonIndexed(){function t(a,l){let c=a.array,h=a.itemSize,u=a.normalized,d=new c.constructor(l.length*h),f=0,p=0;for(let y=0,m=l.length;y<m;y++){a.isInterleavedBufferAttribute?f=l[y]*a.data.stride+a.offset:f=l[y]*h;for(let g=0;g<h;g++)d[p++]=c[f++]}return new hi(d,h,u)}if(this.index===null)return ce("BufferGeometry.toNonIndexed(): BufferGeometry is already non-indexed."),this;let e=new i,n=this.index.array,s=this.attributes;for(let a in s){let l=s[a],c=t(l,n);e.setAttribute(a,c)}let r=this.morphAttributes;for(let a in r){let l=[],c=r[a];for(let h=0,u=c.length;h<u;h++){let d=c[h],f=t(d,n);l.push(f)}e.morphAttributes[a]=l}e.morphTargetsRelative=this.morphTargetsRelative;let o=this.groups;for(let a=0,l=o.length;a<l;a++){let c=o[a];e.addGroup(c.start,c.count,c.materialIndex)}return e}toJSON(){let t={metadata:{version:4.7,type:"BufferGeometry",generator:"BufferGeometry.toJSON"}};if(t.uuid=this.uuid,t.type=this.parameters!==void 0&&this._transformed===!0?"BufferGeometry":this.type,t.name=this.name,Object.keys(this.userData).length>0&&(t.userData=this.userData),this.parameters!==void 0&&this._transformed!==!0){let l=this.parameters;for(let c in l)l[c]!==void 0&&(t[c]=l[c]);return t}t.data={attributes:{}};let e=this.index;e!==null&&(t.data.index={type:e.array.constructor.name,array:Array.prototype.slice.call(e.array)});let n=this.attributes;for(let l in n){let c=n[l];t.data.attributes[l]=c.toJSON(t.data)}let s={},r=!1;for(let l in this.morphAttributes){let c=this.morphAttributes[l],h=[];for(let u=0,d=c.length;u<d;u++){let f=c[u];h.push(f.toJSON(t.data))}h.length>0&&(s[l]=h,r=!0)}r&&(t.data.morphAttributes=s,t.data.morphTargetsRelative=this.morphTargetsRelative);let o=this.groups;o.length>0&&(t.data.groups=JSON.parse(JSON.stringify(o)));let a=this.boundingSphere;return a!==null&&(t.data.boundingSphere=a.toJSON()),t}clone(){return new this.constructor().copy(this)}copy(t){this.index=null,this.attributes={},this.morphAttributes={},this.groups=[],this.boundingBox=null,this.boundingSphere=null;let e={};this.name=t.name;let n=t.index;n!==null&&this.setIndex(n.clone());let s=t.attributes;for(let c in s){let h=s[c];this.setAttribute(c,h.clone(e))}let r=t.morphAttributes;for(let c in r){let h=[],u=r[c];for(let d=0,f=u.length;d<f;d++)h.push(u[d].clone(e));this.morphAttributes[c]=h}this.morphTargetsRelative=t.morphTargetsRelative;let o=t.groups;for(let c=0,h=o.length;c<h;c++){let u=o[c];this.addGroup(u.start,u.count,u.materialIndex)}let a=t.boundingBox;a!==null&&(this.boundingBox=a.clone());let l=t.boundingSphere;return l!==null&&(this.boundingSphere=l.clone()),this.drawRange.start=t.drawRange.start,this.drawRange.count=t.drawRange.count,this.userData=t.userData,this._transformed=t._transformed,this}dispose(){this.dispatchEvent({type:"dispose"})}};var Gm=new B,G1=new B,V1=new ge,Ri=class{constructor(t=new B(1,0,0),e=0){this.isPlane=!0,this.normal=t,this.constant=e}set(t,e){return this.normal.copy(t),this.constant=e,this}setComponents(t,e,n,s){return this.normal.set(t,e,n),this.constant=s,this}setFromNormalAndCoplanarPoint(t,e){return this.normal.copy(t),this.constant=-e.dot(this.normal),this}setFromCoplanarPoints(t,e,n){let s=Gm.subVectors(n,e).cross(G1.subVectors(t,e)).normalize();return this.setFromNormalAndCoplanarPoint(s,t),this}copy(t){return this.normal.copy(t.normal),this.constant=t.constant,this}normalize(){let t=1/this.normal.length();return this.normal.multiplyScalar(t),this.constant*=t,this}negate(){return this.constant*=-1,this.normal.negate(),this}distanceToPoint(t){return this.normal.dot(t)+this.constant}distanceToSphere(t){return this.distanceToPoint(t.center)-t.radius}projectPoint(t,e){return e.copy(t).addScaledVector(this.normal,-this.distanceToPoint(t))}intersectLine(t,e,n=!0){let s=t.delta(Gm),r=this.normal.dot(s);if(r===0)return this.distanceToPoint(t.start)===0?e.copy(t.start):null;let o=-(t.start.dot(this.normal)+this.constant)/r;return n===!0&&(o<0||o>1)?null:e.copy(t.start).addScaledVector(s,o)}intersectsLine(t){let e=this.distanceToPoint(t.start),n=this.distanceToPoint(t.end);return e<0&&n>0||n<0&&e>0}intersectsBox(t){return t.intersectsPlane(this)}intersectsSphere(t){return t.intersectsPlane(this)}coplanarPoint(t){return t.copy(this.normal).multiplyScalar(-this.constant)}applyMatrix4(t,e){let n=e||V1.getNormalMatrix(t),s=this.coplanarPoint(Gm).applyMatrix4(t),r=this.normal.applyMatrix3(n).normalize();return this.constant=-s.dot(r),this}translate(t){return this.constant-=t.dot(this.normal),this}equals(t){return t.normal.equals(this.normal)&&t.constant===this.constant}clone(){return new this.constructor().copy(this)}toJSON(){return{normal:this.normal.toArray(),constant:this.constant}}fromJSON(t){return this.normal.fromArray(t.normal),this.constant=t.constant,this}},W1=0,Pr=class extends cs{constructor(){super(),this.isMaterial=!0,Object.defineProperty(this,"id",{value:W1++}),this.uuid=So(),this.name="",this.type="Material",this.blending=Ha,this.side=Or,this.vertexColors=!1,this.opacity=1,this.transparent=!1,this.alphaHash=!1,this.blendSrc=hg,this.blendDst=vc,this.blendEquation=vo,this.blendSrcAlpha=null,this.blendDstAlpha=null,this.blendEquationAlpha=null,this.blendColor=new Le(0,0,0),this.blendAlpha=0,this.depthFunc=Aa,this.depthTest=!0,this.depthWrite=!0,this.stencilWriteMask=255,this.stencilFunc=A_,this.stencilRef=0,this.stencilFuncMask=255,this.stencilFail=wu,this.stencilZFail=wu,this.stencilZPass=wu,this.stencilWrite=!1,this.clippingPlanes=null,this.clipIntersection=!1,this.clipShadows=!1,this.shadowSide=null,this.colorWrite=!0,this.precision=null,this.polygonOffset=!1,this.polygonOffsetFactor=0,this.polygonOffsetUnits=0,this.dithering=!1,this.alphaToCoverage=!1,this.premultipliedAlpha=!1,this.forceSinglePass=!1,this.allowOverride=!0,this.visible=!0,this.toneMapped=!0,this.userData={},this.version=0,this._alphaTest=0}get alphaTest(){return this._alphaTest}set alphaTest(t){this._alphaTest>0!=t>0&&this.version++,this._alphaTest=t}onBeforeRender(){}onBeforeCompile(){}customProgramCacheKey(){return this.onBeforeCompile.toString()}setValues(t){if(t!==void 0)for(let e in t){let n=t[e];if(n===void 0){ce(`Material: parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ce(`Material: '${e}' is not a property of THREE.${this.type}.`);continue}s&&s.isColor?s.set(n):s&&s.isVector2&&n&&n.isVector2||s&&s.isEuler&&n&&n.isEuler||s&&s.isVector3&&n&&n.isVector3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";e&&(t={textures:{},images:{}});let n={metadata:{version:4.7,type:"Material",generator:"Material.toJSON"}};n.uuid=this.uuid,n.type=this.type,n.blending=this.blending,n.side=this.side,n.shadowSide=this.shadowSide,n.vertexColors=this.vertexColors,n.opacity=this.opacity,n.transparent=this.transparent,n.blendSrc=this.blendSrc,n.blendDst=this.blendDst,n.blendEquation=this.blendEquation,n.blendSrcAlpha=this.blendSrcAlpha,n.blendDstAlpha=this.blendDstAlpha,n.blendEquationAlpha=this.blendEquationAlpha,n.blendColor=this.blendColor.getHex(),n.blendAlpha=this.blendAlpha,n.depthFunc=this.depthFunc,n.depthTest=this.depthTest,n.depthWrite=this.depthWrite,n.colorWrite=this.colorWrite,n.clipIntersection=this.clipIntersection,n.clipShadows=this.clipShadows,n.stencilWriteMask=this.stencilWriteMask,n.stencilFunc=this.stencilFunc,n.stencilRef=this.stencilRef,n.stencilFuncMask=this.stencilFuncMask,n.stencilFail=this.stencilFail,n.stencilZFail=this.stencilZFail,n.stencilZPass=this.stencilZPass,n.stencilWrite=this.stencilWrite,n.polygonOffset=this.polygonOffset,n.polygonOffsetFactor=this.polygonOffsetFactor,n.polygonOffsetUnits=this.polygonOffsetUnits,n.dithering=this.dithering,n.alphaTest=this.alphaTest,n.alphaHash=this.alphaHash,n.alphaToCoverage=this.alphaToCoverage,n.premultipliedAlpha=this.premultipliedAlpha,n.forceSinglePass=this.forceSinglePass,n.allowOverride=this.allowOverride,n.visible=this.visible,n.toneMapped=this.toneMapped,n.name=this.name,this.color&&this.color.isColor&&(n.color=this.color.getHex()),this.roughness!==void 0&&(n.roughness=this.roughness),this.metalness!==void 0&&(n.metalness=this.metalness),this.sheen!==void 0&&(n.sheen=this.sheen),this.sheenColor&&this.sheenColor.isColor&&(n.sheenColor=this.sheenColor.getHex()),this.sheenRoughness!==void 0&&(n.sheenRoughness=this.sheenRoughness),this.emissive&&this.emissive.isColor&&(n.emissive=this.emissive.getHex()),this.emissiveIntensity!==void 0&&(n.emissiveIntensity=this.emissiveIntensity),this.specular&&this.specular.isColor&&(n.specular=this.specular.getHex()),this.specularIntensity!==void 0&&(n.specularIntensity=this.specularIntensity),this.specularColor&&this.specularColor.isColor&&(n.specularColor=this.specularColor.getHex()),this.shininess!==void 0&&(n.shininess=this.shininess),this.clearcoat!==void 0&&(n.clearcoat=this.clearcoat),this.clearcoatRoughness!==void 0&&(n.clearcoatRoughness=this.clearcoatRoughness),this.diffuseRoughness!==void 0&&(n.diffuseRoughness=this.diffuseRoughness),this.diffuseRoughnessMap&&this.diffuseRoughnessMap.isTexture&&(n.diffuseRoughnessMap=this.diffuseRoughnessMap.toJSON(t).uuid),this.clearcoatMap&&this.clearcoatMap.isTexture&&(n.clearcoatMap=this.clearcoatMap.toJSON(t).uuid),this.clearcoatRoughnessMap&&this.clearcoatRoughnessMap.isTexture&&(n.clearcoatRoughnessMap=this.clearcoatRoughnessMap.toJSON(t).uuid),this.clearcoatNormalMap&&this.clearcoatNormalMap.isTexture&&(n.clearcoatNormalMap=this.clearcoatNormalMap.toJSON(t).uuid,n.clearcoatNormalScale=this.clearcoatNormalScale.toArray()),this.sheenColorMap&&this.sheenColorMap.isTexture&&(n.sheenColorMap=this.sheenColorMap.toJSON(t).uuid),this.sheenRoughnessMap&&this.sheenRoughnessMap.isTexture&&(n.sheenRoughnessMap=this.sheenRoughnessMap.toJSON(t).uuid),this.dispersion!==void 0&&(n.dispersion=this.dispersion),this.retroreflectivity!==void 0&&(n.retroreflectivity=this.retroreflectivity),this.iridescence!==void 0&&(n.iridescence=this.iridescence),this.iridescenceIOR!==void 0&&(n.iridescenceIOR=this.iridescenceIOR),this.iridescenceThicknessMinimum!==void 0&&(n.iridescenceThicknessMinimum=this.iridescenceThicknessMinimum),this.iridescenceThicknessMaximum!==void 0&&(n.iridescenceThicknessMaximum=this.iridescenceThicknessMaximum),this.iridescenceMap&&this.iridescenceMap.isTexture&&(n.iridescenceMap=this.iridescenceMap.toJSON(t).uuid),this.iridescenceThicknessMap&&this.iridescenceThicknessMap.isTexture&&(n.iridescenceThicknessMap=this.iridescenceThicknessMap.toJSON(t).uuid),this.anisotropy!==void 0&&(n.anisotropy=this.anisotropy),this.anisotropyRotation!==void 0&&(n.anisotropyRotation=this.anisotropyRotation),this.anisotropyMap&&this.anisotropyMap.isTexture&&(n.anisotropyMap=this.anisotropyMap.toJSON(t).uuid),this.map&&this.map.isTexture&&(n.map=this.map.toJSON(t).uuid),this.matcap&&this.matcap.isTexture&&(n.matcap=this.matcap.toJSON(t).uuid),this.alphaMap&&this.alphaMap.isTexture&&(n.alphaMap=this.alphaMap.toJSON(t).uuid),this.lightMap&&this.lightMap.isTexture&&(n.lightMap=this.lightMap.toJSON(t).uuid,n.lightMapIntensity=this.lightMapIntensity),this.aoMap&&this.aoMap.isTexture&&(n.aoMap=this.aoMap.toJSON(t).uuid,n.aoMapIntensity=this.aoMapIntensity),this.bumpMap&&this.bumpMap.isTexture&&(n.bumpMap=this.bumpMap.toJSON(t).uuid,n.bumpScale=this.bumpScale),this.normalMap&&this.normalMap.isTexture&&(n.normalMap=this.normalMap.toJSON(t).uuid,n.normalMapType=this.normalMapType,n.normalScale=this.normalScale.toArray()),this.displacementMap&&this.displacementMap.isTexture&&(n.displacementMap=this.displacementMap.toJSON(t).uuid,n.displacementScale=this.displacementScale,n.displacementBias=this.displacementBias),this.roughnessMap&&this.roughnessMap.isTexture&&(n.roughnessMap=this.roughnessMap.toJSON(t).uuid),this.metalnessMap&&this.metalnessMap.isTexture&&(n.metalnessMap=this.metalnessMap.toJSON(t).uuid),this.emissiveMap&&this.emissiveMap.isTexture&&(n.emissiveMap=this.emissiveMap.toJSON(t).uuid),this.specularMap&&this.specularMap.isTexture&&(n.specularMap=this.specularMap.toJSON(t).uuid),this.specularIntensityMap&&this.specularIntensityMap.isTexture&&(n.specularIntensityMap=this.specularIntensityMap.toJSON(t).uuid),this.specularColorMap&&this.specularColorMap.isTexture&&(n.specularColorMap=this.specularColorMap.toJSON(t).uuid),this.envMap&&this.envMap.isTexture&&(n.envMap=this.envMap.toJSON(t).uuid,this.combine!==void 0&&(n.combine=this.combine)),this.envMapRotation!==void 0&&(n.envMapRotation=this.envMapRotation.toArray()),this.envMapIntensity!==void 0&&(n.envMapIntensity=this.envMapIntensity),this.reflectivity!==void 0&&(n.reflectivity=this.reflectivity),this.refractionRatio!==void 0&&(n.refractionRatio=this.refractionRatio),this.gradientMap&&this.gradientMap.isTexture&&(n.gradientMap=this.gradientMap.toJSON(t).uuid),this.transmission!==void 0&&(n.transmission=this.transmission),this.transmissionMap&&this.transmissionMap.isTexture&&(n.transmissionMap=this.transmissionMap.toJSON(t).uuid),this.thickness!==void 0&&(n.thickness=this.thickness),this.thicknessMap&&this.thicknessMap.isTexture&&(n.thicknessMap=this.thicknessMap.toJSON(t).uuid),this.attenuationDistance!==void 0&&(n.attenuationDistance=this.attenuationDistance),this.attenuationColor!==void 0&&(n.attenuationColor=this.attenuationColor.getHex()),this.size!==void 0&&(n.size=this.size),this.sizeAttenuation!==void 0&&(n.sizeAttenuation=this.sizeAttenuation),Array.isArray(this.clippingPlanes)&&this.clippingPlanes.length>0&&(n.clippingPlanes=this.clippingPlanes.map(r=>r.toJSON())),this.rotation!==void 0&&(n.rotation=this.rotation),this.depthPacking!==void 0&&(n.depthPacking=this.depthPacking),this.linewidth!==void 0&&(n.linewidth=this.linewidth),this.linecap!==void 0&&(n.linecap=this.linecap),this.linejoin!==void 0&&(n.linejoin=this.linejoin),this.dashSize!==void 0&&(n.dashSize=this.dashSize),this.gapSize!==void 0&&(n.gapSize=this.gapSize),this.scale!==void 0&&(n.scale=this.scale),this.wireframe!==void 0&&(n.wireframe=this.wireframe),this.wireframeLinewidth!==void 0&&(n.wireframeLinewidth=this.wireframeLinewidth),this.wireframeLinecap!==void 0&&(n.wireframeLinecap=this.wireframeLinecap),this.wireframeLinejoin!==void 0&&(n.wireframeLinejoin=this.wireframeLinejoin),this.flatShading!==void 0&&(n.flatShading=this.flatShading),this.fog!==void 0&&(n.fog=this.fog),Object.keys(this.userData).length>0&&(n.userData=this.userData);function s(r){let o=[];for(let a in r){let l=r[a];delete l.metadata,o.push(l)}return o}if(e){let r=s(t.textures),o=s(t.images);r.length>0&&(n.textures=r),o.length>0&&(n.images=o)}return n}fromJSON(t,e){if(t.uuid!==void 0&&(this.uuid=t.uuid),t.name!==void 0&&(this.name=t.name),t.color!==void 0&&this.color!==void 0&&this.color.setHex(t.color),t.roughness!==void 0&&(this.roughness=t.roughness),t.metalness!==void 0&&(this.metalness=t.metalness),t.sheen!==void 0&&(this.sheen=t.sheen),t.sheenColor!==void 0&&(this.sheenColor=new Le().setHex(t.sheenColor)),t.sheenRoughness!==void 0&&(this.sheenRoughness=t.sheenRoughness),t.emissive!==void 0&&this.emissive!==void 0&&this.emissive.setHex(t.emissive),t.specular!==void 0&&this.specular!==void 0&&this.specular.setHex(t.specular),t.specularIntensity!==void 0&&(this.specularIntensity=t.specularIntensity),t.specularColor!==void 0&&this.specularColor!==void 0&&this.specularColor.setHex(t.specularColor),t.shininess!==void 0&&(this.shininess=t.shininess),t.clearcoat!==void 0&&(this.clearcoat=t.clearcoat),t.clearcoatRoughness!==void 0&&(this.clearcoatRoughness=t.clearcoatRoughness),t.diffuseRoughness!==void 0&&(this.diffuseRoughness=t.diffuseRoughness),t.dispersion!==void 0&&(this.dispersion=t.dispersion),t.retroreflectivity!==void 0&&(this.retroreflectivity=t.retroreflectivity),t.iridescence!==void 0&&(this.iridescence=t.iridescence),t.iridescenceIOR!==void 0&&(this.iridescenceIOR=t.iridescenceIOR),t.iridescenceThicknessMinimum!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessMinimum),t.iridescenceThicknessMaximum!==void 0&&(this.iridescenceThicknessMaximum=t.iridescenceThicknessMaximum),t.iridescenceThicknessRange!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessRange[0],this.iridescenceThicknessMaximum=t.iridescenceThicknessRange[1]),t.transmission!==void 0&&(this.transmission=t.transmission),t.thickness!==void 0&&(this.thickness=t.thickness),t.attenuationDistance!==void 0&&(this.attenuationDistance=t.attenuationDistance===null?1/0:t.attenuationDistance),t.attenuationColor!==void 0&&this.attenuationColor!==void 0&&this.attenuationColor.setHex(t.attenuationColor),t.anisotropy!==void 0&&(this.anisotropy=t.anisotropy),t.anisotropyRotation!==void 0&&(this.anisotropyRotation=t.anisotropyRotation),t.fog!==void 0&&(this.fog=t.fog),t.flatShading!==void 0&&(this.flatShading=t.flatShading),t.blending!==void 0&&(this.blending=t.blending),t.combine!==void 0&&(this.combine=t.combine),t.side!==void 0&&(this.side=t.side),t.shadowSide!==void 0&&(this.shadowSide=t.shadowSide),t.opacity!==void 0&&(this.opacity=t.opacity),t.transparent!==void 0&&(this.transparent=t.transparent),t.alphaTest!==void 0&&(this.alphaTest=t.alphaTest),t.alphaHash!==void 0&&(this.alphaHash=t.alphaHash),t.depthFunc!==void 0&&(this.depthFunc=t.depthFunc),t.depthTest!==void 0&&(this.depthTest=t.depthTest),t.depthWrite!==void 0&&(this.depthWrite=t.depthWrite),t.colorWrite!==void 0&&(this.colorWrite=t.colorWrite),t.clippingPlanes!==void 0&&(this.clippingPlanes=t.clippingPlanes.map(n=>new Ri().fromJSON(n))),t.clipIntersection!==void 0&&(this.clipIntersection=t.clipIntersection),t.clipShadows!==void 0&&(this.clipShadows=t.clipShadows),t.depthPacking!==void 0&&(this.depthPacking=t.depthPacking),t.blendSrc!==void 0&&(this.blendSrc=t.blendSrc),t.blendDst!==void 0&&(this.blendDst=t.blendDst),t.blendEquation!==void 0&&(this.blendEquation=t.blendEquation),t.blendSrcAlpha!==void 0&&(this.blendSrcAlpha=t.blendSrcAlpha),t.blendDstAlpha!==void 0&&(this.blendDstAlpha=t.blendDstAlpha),t.blendEquationAlpha!==void 0&&(this.blendEquationAlpha=t.blendEquationAlpha),t.blendColor!==void 0&&this.blendColor!==void 0&&this.blendColor.setHex(t.blendColor),t.blendAlpha!==void 0&&(this.blendAlpha=t.blendAlpha),t.stencilWriteMask!==void 0&&(this.stencilWriteMask=t.stencilWriteMask),t.stencilFunc!==void 0&&(this.stencilFunc=t.stencilFunc),t.stencilRef!==void 0&&(this.stencilRef=t.stencilRef),t.stencilFuncMask!==void 0&&(this.stencilFuncMask=t.stencilFuncMask),t.stencilFail!==void 0&&(this.stencilFail=t.stencilFail),t.stencilZFail!==void 0&&(this.stencilZFail=t.stencilZFail),t.stencilZPass!==void 0&&(this.stencilZPass=t.stencilZPass),t.stencilWrite!==void 0&&(this.stencilWrite=t.stencilWrite),t.wireframe!==void 0&&(this.wireframe=t.wireframe),t.wireframeLinewidth!==void 0&&(this.wireframeLinewidth=t.wireframeLinewidth),t.wireframeLinecap!==void 0&&(this.wireframeLinecap=t.wireframeLinecap),t.wireframeLinejoin!==void 0&&(this.wireframeLinejoin=t.wireframeLinejoin),t.rotation!==void 0&&(this.rotation=t.rotation),t.linewidth!==void 0&&(this.linewidth=t.linewidth),t.linecap!==void 0&&(this.linecap=t.linecap),t.linejoin!==void 0&&(this.linejoin=t.linejoin),t.dashSize!==void 0&&(this.dashSize=t.dashSize),t.gapSize!==void 0&&(this.gapSize=t.gapSize),t.scale!==void 0&&(this.scale=t.scale),t.polygonOffset!==void 0&&(this.polygonOffset=t.polygonOffset),t.polygonOffsetFactor!==void 0&&(this.polygonOffsetFactor=t.polygonOffsetFactor),t.polygonOffsetUnits!==void 0&&(this.polygonOffsetUnits=t.polygonOffsetUnits),t.dithering!==void 0&&(this.dithering=t.dithering),t.alphaToCoverage!==void 0&&(this.alphaToCoverage=t.alphaToCoverage),t.premultipliedAlpha!==void 0&&(this.premultipliedAlpha=t.premultipliedAlpha),t.forceSinglePass!==void 0&&(this.forceSinglePass=t.forceSinglePass),t.allowOverride!==void 0&&(this.allowOverride=t.allowOverride),t.visible!==void 0&&(this.visible=t.visible),t.toneMapped!==void 0&&(this.toneMapped=t.toneMapped),t.userData!==void 0&&(this.userData=t.userData),t.vertexColors!==void 0&&(typeof t.vertexColors=="number"?this.vertexColors=t.vertexColors>0:this.vertexColors=t.vertexColors),t.size!==void 0&&(this.size=t.size),t.sizeAttenuation!==void 0&&(this.sizeAttenuation=t.sizeAttenuation),t.map!==void 0&&(this.map=e[t.map]||null),t.matcap!==void 0&&(this.matcap=e[t.matcap]||null),t.alphaMap!==void 0&&(this.alphaMap=e[t.alphaMap]||null),t.bumpMap!==void 0&&(this.bumpMap=e[t.bumpMap]||null),t.bumpScale!==void 0&&(this.bumpScale=t.bumpScale),t.normalMap!==void 0&&(this.normalMap=e[t.normalMap]||null),t.normalMapType!==void 0&&(this.normalMapType=t.normalMapType),t.normalScale!==void 0){let n=t.normalScale;Array.isArray(n)===!1&&(n=[n,n]),this.normalScale=new mt().fromArray(n)}return t.displacementMap!==void 0&&(this.displacementMap=e[t.displacementMap]||null),t.displacementScale!==void 0&&(this.displacementScale=t.displacementScale),t.displacementBias!==void 0&&(this.displacementBias=t.displacementBias),t.roughnessMap!==void 0&&(this.roughnessMap=e[t.roughnessMap]||null),t.metalnessMap!==void 0&&(this.metalnessMap=e[t.metalnessMap]||null),t.emissiveMap!==void 0&&(this.emissiveMap=e[t.emissiveMap]||null),t.emissiveIntensity!==void 0&&(this.emissiveIntensity=t.emissiveIntensity),t.specularMap!==void 0&&(this.specularMap=e[t.specularMap]||null),t.specularIntensityMap!==void 0&&(this.specularIntensityMap=e[t.specularIntensityMap]||null),t.specularColorMap!==void 0&&(this.specularColorMap=e[t.specularColorMap]||null),t.envMap!==void 0&&(this.envMap=e[t.envMap]||null),t.envMapRotation!==void 0&&this.envMapRotation.fromArray(t.envMapRotation),t.envMapIntensity!==void 0&&(this.envMapIntensity=t.envMapIntensity),t.reflectivity!==void 0&&(this.reflectivity=t.reflectivity),t.refractionRatio!==void 0&&(this.refractionRatio=t.refractionRatio),t.lightMap!==void 0&&(this.lightMap=e[t.lightMap]||null),t.lightMapIntensity!==void 0&&(this.lightMapIntensity=t.lightMapIntensity),t.aoMap!==void 0&&(this.aoMap=e[t.aoMap]||null),t.aoMapIntensity!==void 0&&(this.aoMapIntensity=t.aoMapIntensity),t.gradientMap!==void 0&&(this.gradientMap=e[t.gradientMap]||null),t.clearcoatMap!==void 0&&(this.clearcoatMap=e[t.clearcoatMap]||null),t.clearcoatRoughnessMap!==void 0&&(this.clearcoatRoughnessMap=e[t.clearcoatRoughnessMap]||null),t.clearcoatNormalMap!==void 0&&(this.clearcoatNormalMap=e[t.clearcoatNormalMap]||null),t.clearcoatNormalScale!==void 0&&(this.clearcoatNormalScale=new mt().fromArray(t.clearcoatNormalScale)),t.diffuseRoughnessMap!==void 0&&(this.diffuseRoughnessMap=e[t.diffuseRoughnessMap]||null),t.iridescenceMap!==void 0&&(this.iridescenceMap=e[t.iridescenceMap]||null),t.iridescenceThicknessMap!==void 0&&(this.iridescenceThicknessMap=e[t.iridescenceThicknessMap]||null),t.transmissionMap!==void 0&&(this.transmissionMap=e[t.transmissionMap]||null),t.thicknessMap!==void 0&&(this.thicknessMap=e[t.thicknessMap]||null),t.anisotropyMap!==void 0&&(this.anisotropyMap=e[t.anisotropyMap]||null),t.sheenColorMap!==void 0&&(this.sheenColorMap=e[t.sheenColorMap]||null),t.sheenRoughnessMap!==void 0&&(this.sheenRoughnessMap=e[t.sheenRoughnessMap]||null),this}clone(){return new this.constructor().copy(this)}copy(t){this.name=t.name,this.blending=t.blending,this.side=t.side,this.vertexColors=t.vertexColors,this.opacity=t.opacity,this.transparent=t.transparent,this.blendSrc=t.blendSrc,this.blendDst=t.blendDst,this.blendEquation=t.blendEquation,this.blendSrcAlpha=t.blendSrcAlpha,this.blendDstAlpha=t.blendDstAlpha,this.blendEquationAlpha=t.blendEquationAlpha,this.blendColor.copy(t.blendColor),this.blendAlpha=t.blendAlpha,this.depthFunc=t.depthFunc,this.depthTest=t.depthTest,this.depthWrite=t.depthWrite,this.stencilWriteMask=t.stencilWriteMask,this.stencilFunc=t.stencilFunc,this.stencilRef=t.stencilRef,this.stencilFuncMask=t.stencilFuncMask,this.stencilFail=t.stencilFail,this.stencilZFail=t.stencilZFail,this.stencilZPass=t.stencilZPass,this.stencilWrite=t.stencilWrite;let e=t.clippingPlanes,n=null;if(e!==null){let s=e.length;n=new Array(s);for(let r=0;r!==s;++r)n[r]=e[r].clone()}return this.clippingPlanes=n,this.clipIntersection=t.clipIntersection,this.clipShadows=t.clipShadows,this.shadowSide=t.shadowSide,this.colorWrite=t.colorWrite,this.precision=t.precision,this.polygonOffset=t.polygonOffset,this.polygonOffsetFactor=t.polygonOffsetFactor,this.polygonOffsetUnits=t.polygonOffsetUnits,this.dithering=t.dithering,this.alphaTest=t.alphaTest,this.alphaHash=t.alphaHash,this.alphaToCoverage=t.alphaToCoverage,this.premultipliedAlpha=t.premultipliedAlpha,this.forceSinglePass=t.forceSinglePass,this.allowOverride=t.allowOverride,this.visible=t.visible,this.toneMapped=t.toneMapped,this.userData=JSON.parse(JSON.stringify(t.userData)),this}dispose(){this.dispatchEvent({type:"dispose"})}set needsUpdate(t){t===!0&&this.version++}};var sr=new B,Vm=new B,Qh=new B,tu=new B,fo=class{constructor(t=new B,e=new B(0,0,-1)){this.origin=t,this.direction=e}set(t,e){return this.origin.copy(t),this.direction.copy(e),this}copy(t){return this.origin.copy(t.origin),this.direction.copy(t.direction),this}at(t,e){return e.copy(this.origin).addScaledVector(this.direction,t)}lookAt(t){return this.direction.copy(t).sub(this.origin).normalize(),this}recast(t){return this.origin.copy(this.at(t,sr)),this}closestPointToPoint(t,e){e.subVectors(t,this.origin);let n=e.dot(this.direction);return n<0?e.copy(this.origin):e.copy(this.origin).addScaledVector(this.direction,n)}distanceToPoint(t){return Math.sqrt(this.distanceSqToPoint(t))}distanceSqToPoint(t){let e=sr.subVectors(t,this.origin).dot(this.direction);return e<0?this.origin.distanceToSquared(t):(sr.copy(this.origin).addScaledVector(this.direction,e),sr.distanceToSquared(t))}distanceSqToSegment(t,e,n,s){Vm.copy(t).add(e).multiplyScalar(.5),Qh.copy(e).sub(t).normalize(),tu.copy(this.origin).sub(Vm);let r=t.distanceTo(e)*.5,o=-this.direction.dot(Qh),a=tu.dot(this.direction),l=-tu.dot(Qh),c=tu.lengthSq(),h=Math.abs(1-o*o),u,d,f,p;if(h>0)if(u=o*l-a,d=o*a-l,p=r*h,u>=0)if(d>=-p)if(d<=p){let y=1/h;u*=y,d*=y,f=u*(u+o*d+2*a)+d*(o*u+d+2*l)+c}else d=r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d=-r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d<=-p?(u=Math.max(0,-(-o*r+a)),d=u>0?-r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c):d<=p?(u=0,d=Math.min(Math.max(-r,-l),r),f=d*(d+2*l)+c):(u=Math.max(0,-(o*r+a)),d=u>0?r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c);else d=o>0?-r:r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;return n&&n.copy(this.origin).addScaledVector(this.direction,u),s&&s.copy(Vm).addScaledVector(Qh,d),f}intersectSphere(t,e){if(t.radius<0)return null;sr.subVectors(t.center,this.origin);let n=sr.dot(this.direction),s=sr.dot(sr)-n*n,r=t.radius*t.radius;if(s>r)return null;let o=Math.sqrt(r-s),a=n-o,l=n+o;return l<0?null:a<0?this.at(l,e):this.at(a,e)}intersectsSphere(t){return t.radius<0?!1:this.distanceSqToPoint(t.center)<=t.radius*t.radius}distanceToPlane(t){let e=t.normal.dot(this.direction);if(e===0)return t.distanceToPoint(this.origin)===0?0:null;let n=-(this.origin.dot(t.normal)+t.constant)/e;return n>=0?n:null}intersectPlane(t,e){let n=this.distanceToPlane(t);return n===null?null:this.at(n,e)}intersectsPlane(t){let e=t.distanceToPoint(this.origin);return e===0||t.normal.dot(this.direction)*e<0}intersectBox(t,e){let n,s,r,o,a,l,c=1/this.direction.x,h=1/this.direction.y,u=1/this.direction.z,d=this.origin;return c>=0?(n=(t.min.x-d.x)*c,s=(t.max.x-d.x)*c):(n=(t.max.x-d.x)*c,s=(t.min.x-d.x)*c),h>=0?(r=(t.min.y-d.y)*h,o=(t.max.y-d.y)*h):(r=(t.max.y-d.y)*h,o=(t.min.y-d.y)*h),n>o||r>s||((r>n||isNaN(n))&&(n=r),(o<s||isNaN(s))&&(s=o),u>=0?(a=(t.min.z-d.z)*u,l=(t.max.z-d.z)*u):(a=(t.max.z-d.z)*u,l=(t.min.z-d.z)*u),n>l||a>s)||((a>n||n!==n)&&(n=a),(l<s||s!==s)&&(s=l),s<0)?null:this.at(n>=0?n:s,e)}intersectsBox(t){return this.intersectBox(t,sr)!==null}intersectTriangle(t,e,n,s,r){let o=this.origin,a=this.direction,l=a.x,c=a.y,h=a.z,u=t.x-o.x,d=t.y-o.y,f=t.z-o.z,p=e.x-o.x,y=e.y-o.y,m=e.z-o.z,g=n.x-o.x,v=n.y-o.y,E=n.z-o.z,b=Math.abs(l),R=Math.abs(c),T=Math.abs(h),x,S,D,I,k,W,O,G,V,Y,z,st;if(b>=R&&b>=T?(D=l,W=u,V=p,st=g,l>=0?(x=c,S=h,I=d,k=f,O=y,G=m,Y=v,z=E):(x=h,S=c,I=f,k=d,O=m,G=y,Y=E,z=v)):R>=T?(D=c,W=d,V=y,st=v,c>=0?(x=h,S=l,I=f,k=u,O=m,G=p,Y=E,z=g):(x=l,S=h,I=u,k=f,O=p,G=m,Y=g,z=E)):(D=h,W=f,V=m,st=E,h>=0?(x=l,S=c,I=u,k=d,O=p,G=y,Y=g,z=v):(x=c,S=l,I=d,k=u,O=y,G=p,Y=v,z=g)),D===0)return null;let K=x/D,tt=S/D,ht=1/D,ut=I-K*W,ft=k-tt*W,Q=O-K*V,xt=G-tt*V,bt=Y-K*st,Pt=z-tt*st,Mt=bt*xt-Pt*Q,Vt=ut*Pt-ft*bt,he=Q*ft-xt*ut;if(s){if(Mt<0||Vt<0||he<0)return null}else if((Mt<0||Vt<0||he<0)&&(Mt>0||Vt>0||he>0))return null;let Yt=Mt+Vt+he;if(Yt===0)return null;let ue=ht*(Mt*W+Vt*V+he*st);return(Yt>0?ue<0:ue>0)?null:this.at(ue/Yt,r)}applyMatrix4(t){return this.origin.applyMatrix4(t),this.direction.transformDirection(t),this}equals(t){return t.origin.equals(this.origin)&&t.direction.equals(this.direction)}clone(){return new this.constructor().copy(this)}},Ir=class extends Pr{constructor(t){super(),this.isMeshBasicMaterial=!0,this.type="MeshBasicMaterial",this.color=new Le(16777215),this.map=null,this.lightMap=null,this.lightMapIntensity=1,this.aoMap=null,this.aoMapIntensity=1,this.specularMap=null,this.alphaMap=null,this.envMap=null,this.envMapRotation=new Rr,this.combine=ug,this.reflectivity=1,this.refractionRatio=.98,this.wireframe=!1,this.wireframeLinewidth=1,this.wireframeLinecap="round",this.wireframeLinejoin="round",this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.lightMap=t.lightMap,this.lightMapIntensity=t.lightMapIntensity,this.aoMap=t.aoMap,this.aoMapIntensity=t.aoMapIntensity,this.specularMap=t.specularMap,this.alphaMap=t.alphaMap,this.envMap=t.envMap,this.envMapRotation.copy(t.envMapRotation),this.combine=t.combine,this.reflectivity=t.reflectivity,this.refractionRatio=t.refractionRatio,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.wireframeLinecap=t.wireframeLinecap,this.wireframeLinejoin=t.wireframeLinejoin,this.fog=t.fog,this}},Fv=new en,co=new fo,eu=new or,Bv=new B,nu=new B,iu=new B,su=new B,zv=new B,Hv=new B,Gv=new B,ru=new mt,ou=new mt,au=new mt,Wm=new nn,lu=new nn,Vv=new B,cu=new B,Dn=class extends hs{constructor(t=new Nn,e=new Ir){super(),this.isMesh=!0,this.type="Mesh",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.count=1,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this.count=t.count,this}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}getVertexPosition(t,e){return this.getVertexAttribute("position",t,e)}getVertexAttribute(t,e,n){let s=this.geometry,r=s.attributes[t],o=s.morphAttributes[t],a=s.morphTargetsRelative;n.fromBufferAttribute(r,e);let l=this.morphTargetInfluences;if(o&&l){lu.setScalar(0);for(let c=0,h=o.length;c<h;c++){let u=l[c];u!==0&&(Wm.fromBufferAttribute(o[c],e),a?lu.addScaledVector(Wm,u):lu.addScaledVector(Wm.sub(n),u))}n.add(lu)}return n}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.material,r=this.matrixWorld;s!==void 0&&(n.boundingSphere===null&&n.computeBoundingSphere(),eu.copy(n.boundingSphere),eu.applyMatrix4(r),co.copy(t.ray).recast(t.near),!(eu.containsPoint(co.origin)===!1&&(co.intersectSphere(eu,Bv)===null||co.origin.distanceToSquared(Bv)>(t.far-t.near)**2))&&(Fv.copy(r).invert(),co.copy(t.ray).applyMatrix4(Fv),!(n.boundingBox!==null&&co.intersectsBox(n.boundingBox)===!1)&&this._computeIntersections(t,e,co)))}_computeIntersections(t,e,n){let s,r=this.geometry,o=this.material,a=r.index,l=r.attributes.position,c=r.attributes.uv,h=r.attributes.uv1,u=r.attributes.normal,d=r.groups,f=r.drawRange;if(a!==null)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],v=Math.max(m.start,f.start),E=Math.min(a.count,Math.min(m.start+m.count,f.start+f.count));for(let b=v,R=E;b<R;b+=3){let T=a.getX(b),x=a.getX(b+1),S=a.getX(b+2);s=hu(this,g,t,n,c,h,u,T,x,S),s&&(s.faceIndex=Math.floor(b/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(a.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let v=a.getX(m),E=a.getX(m+1),b=a.getX(m+2);s=hu(this,o,t,n,c,h,u,v,E,b),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}else if(l!==void 0)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],v=Math.max(m.start,f.start),E=Math.min(l.count,Math.min(m.start+m.count,f.start+f.count));for(let b=v,R=E;b<R;b+=3){let T=b,x=b+1,S=b+2;s=hu(this,g,t,n,c,h,u,T,x,S),s&&(s.faceIndex=Math.floor(b/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(l.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let v=m,E=m+1,b=m+2;s=hu(this,o,t,n,c,h,u,v,E,b),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}}};function $1(i,t,e,n,s,r,o,a){let l;if(t.side===ui?l=n.intersectTriangle(o,r,s,!0,a):l=n.intersectTriangle(s,r,o,t.side===Or,a),l===null)return null;cu.copy(a),cu.applyMatrix4(i.matrixWorld);let c=e.ray.origin.distanceTo(cu);return c<e.near||c>e.far?null:{distance:c,point:cu.clone(),object:i}}function hu(i,t,e,n,s,r,o,a,l,c){i.getVertexAttribute("position",a,nu),i.getVertexAttribute("position",l,iu),i.getVertexAttribute("position",c,su);let h=$1(i,t,e,n,nu,iu,su,Vv);if(h){let u=new B;La.getBarycoord(Vv,nu,iu,su,u),s&&(i.getVertexAttribute("uv",a,ru),i.getVertexAttribute("uv",l,ou),i.getVertexAttribute("uv",c,au),h.uv=new mt().addScaledVector(ru,u.x).addScaledVector(ou,u.y).addScaledVector(au,u.z)),r&&(i.getVertexAttribute("uv1",a,ru),i.getVertexAttribute("uv1",l,ou),i.getVertexAttribute("uv1",c,au),h.uv1=new mt().addScaledVector(ru,u.x).addScaledVector(ou,u.y).addScaledVector(au,u.z)),o&&(i.getVertexAttribute("normal",a,zv),i.getVertexAttribute("normal",l,Hv),i.getVertexAttribute("normal",c,Gv),h.normal=new B().addScaledVector(zv,u.x).addScaledVector(Hv,u.y).addScaledVector(Gv,u.z),h.normal.dot(n.direction)>0&&h.normal.multiplyScalar(-1));let d={a,b:l,c,normal:new B,materialIndex:0};La.getNormal(nu,iu,su,d.normal),h.face=d,h.barycoord=u}return h}var Da=class extends Yn{constructor(t=null,e=1,n=1,s,r,o,a,l,c=pn,h=pn,u,d){super(null,o,a,l,c,h,s,r,u,d),this.isDataTexture=!0,this.image={data:t,width:e,height:n},this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}};var ho=new or,X1=new mt(.5,.5),uu=new B,po=class{constructor(t=new Ri,e=new Ri,n=new Ri,s=new Ri,r=new Ri,o=new Ri){this.planes=[t,e,n,s,r,o]}set(t,e,n,s,r,o){let a=this.planes;return a[0].copy(t),a[1].copy(e),a[2].copy(n),a[3].copy(s),a[4].copy(r),a[5].copy(o),this}copy(t){let e=this.planes;for(let n=0;n<6;n++)e[n].copy(t.planes[n]);return this}setFromProjectionMatrix(t,e=qi,n=!1){let s=this.planes,r=t.elements,o=r[0],a=r[1],l=r[2],c=r[3],h=r[4],u=r[5],d=r[6],f=r[7],p=r[8],y=r[9],m=r[10],g=r[11],v=r[12],E=r[13],b=r[14],R=r[15];if(s[0].setComponents(c-o,f-h,g-p,R-v).normalize(),s[1].setComponents(c+o,f+h,g+p,R+v).normalize(),s[2].setComponents(c+a,f+u,g+y,R+E).normalize(),s[3].setComponents(c-a,f-u,g-y,R-E).normalize(),n)s[4].setComponents(l,d,m,b).normalize(),s[5].setComponents(c-l,f-d,g-m,R-b).normalize();else if(s[4].setComponents(c-l,f-d,g-m,R-b).normalize(),e===qi)s[5].setComponents(c+l,f+d,g+m,R+b).normalize();else if(e===Xl)s[5].setComponents(l,d,m,b).normalize();else throw new Error("THREE.Frustum.setFromProjectionMatrix(): Invalid coordinate system: "+e);return this}intersectsObject(t){if(t.boundingSphere!==void 0)t.boundingSphere===null&&t.computeBoundingSphere(),ho.copy(t.boundingSphere).applyMatrix4(t.matrixWorld);else{let e=t.geometry;e.boundingSphere===null&&e.computeBoundingSphere(),ho.copy(e.boundingSphere).applyMatrix4(t.matrixWorld)}return this.intersectsSphere(ho)}intersectsSprite(t){ho.center.set(0,0,0);let e=X1.distanceTo(t.center);return ho.radius=.7071067811865476+e,ho.applyMatrix4(t.matrixWorld),this.intersectsSphere(ho)}intersectsSphere(t){let e=this.planes,n=t.center,s=-t.radius;for(let r=0;r<6;r++)if(e[r].distanceToPoint(n)<s)return!1;return!0}intersectsBox(t){let e=this.planes;for(let n=0;n<6;n++){let s=e[n];if(uu.x=s.normal.x>0?t.max.x:t.min.x,uu.y=s.normal.y>0?t.max.y:t.min.y,uu.z=s.normal.z>0?t.max.z:t.min.z,s.distanceToPoint(uu)<0)return!1}return!0}containsPoint(t){let e=this.planes;for(let n=0;n<6;n++)if(e[n].distanceToPoint(t)<0)return!1;return!0}clone(){return new this.constructor().copy(this)}},Wv=new en,Fu=class i{constructor(){this.coordinateSystem=qi,this._frustums=[],this._count=0}setFromArrayCamera(t){let e=t.cameras,n=this._frustums;for(let s=0;s<e.length;s++){let r=e[s];Wv.multiplyMatrices(r.projectionMatrix,r.matrixWorldInverse),n[s]===void 0&&(n[s]=new po),n[s].setFromProjectionMatrix(Wv,r.coordinateSystem,r.reversedDepth)}return this._count=e.length,this}getFrustum(t){return this._frustums[t]}intersectsObject(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsObject(t))return!0;return!1}intersectsSprite(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSprite(t))return!0;return!1}intersectsSphere(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSphere(t))return!0;return!1}intersectsBox(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsBox(t))return!0;return!1}containsPoint(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].containsPoint(t))return!0;return!1}copy(t){this.coordinateSystem=t.coordinateSystem;let e=this._frustums,n=t._frustums;for(let s=0;s<t._count;s++)e[s]===void 0&&(e[s]=new po),e[s].copy(n[s]);return this._count=t._count,this}clone(){return new i().copy(this)}};var Bu=class extends Pr{constructor(t){super(),this.isPointsMaterial=!0,this.type="PointsMaterial",this.color=new Le(16777215),this.map=null,this.alphaMap=null,this.size=1,this.sizeAttenuation=!0,this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.alphaMap=t.alphaMap,this.size=t.size,this.sizeAttenuation=t.sizeAttenuation,this.fog=t.fog,this}},$v=new en,Qm=new fo,du=new or,fu=new B,jl=class extends hs{constructor(t=new Nn,e=new Bu){super(),this.isPoints=!0,this.type="Points",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.matrixWorld,r=t.params.Points.threshold,o=n.drawRange;if(n.boundingSphere===null&&n.computeBoundingSphere(),du.copy(n.boundingSphere),du.applyMatrix4(s),du.radius+=r,t.ray.intersectsSphere(du)===!1)return;$v.copy(s).invert(),Qm.copy(t.ray).applyMatrix4($v);let a=r/s.getMaxScaleOnAxis(),l=a*a,c=n.index,u=n.attributes.position;if(c!==null){let d=Math.max(0,o.start),f=Math.min(c.count,o.start+o.count);for(let p=d,y=f;p<y;p++){let m=c.getX(p);fu.fromBufferAttribute(u,m),Xv(fu,m,l,s,t,e,this)}}else{let d=Math.max(0,o.start),f=Math.min(u.count,o.start+o.count);for(let p=d,y=f;p<y;p++)fu.fromBufferAttribute(u,p),Xv(fu,p,l,s,t,e,this)}}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}};function Xv(i,t,e,n,s,r,o){let a=Qm.distanceSqToPoint(i);if(a<e){let l=new B;Qm.closestPointToPoint(i,l),l.applyMatrix4(n);let c=s.ray.origin.distanceTo(l);if(c<s.near||c>s.far)return;r.push({distance:c,distanceToRay:Math.sqrt(a),point:l,index:t,face:null,faceIndex:null,barycoord:null,object:o})}}var Jl=class extends Yn{constructor(t=[],e=lr,n,s,r,o,a,l,c,h){super(t,e,n,s,r,o,a,l,c,h),this.isCubeTexture=!0,this.flipY=!1}get images(){return this.image}set images(t){this.image=t}},mo=class extends Yn{constructor(t,e,n,s,r,o,a,l,c){super(t,e,n,s,r,o,a,l,c),this.isCanvasTexture=!0,this.needsUpdate=!0}};var ar=class extends Yn{constructor(t,e,n=fs,s,r,o,a=pn,l=pn,c,h=Ds,u=1){if(h!==Ds&&h!==Fs)throw new Error("THREE.DepthTexture: format must be either THREE.DepthFormat or THREE.DepthStencilFormat");let d={width:t,height:e,depth:u};super(d,s,r,o,a,l,h,n,c),this.isDepthTexture=!0,this.flipY=!1,this.generateMipmaps=!1,this.compareFunction=null}copy(t){return super.copy(t),this.source=new Pa(Object.assign({},t.image)),this.compareFunction=t.compareFunction,this}toJSON(t){let e=super.toJSON(t);return e.compareFunction=this.compareFunction,e}},Ql=class extends ar{constructor(t,e=fs,n=lr,s,r,o=pn,a=pn,l,c=Ds){let h={width:t,height:t,depth:1},u=[h,h,h,h,h,h];super(t,t,e,n,s,r,o,a,l,c),this.image=u,this.isCubeDepthTexture=!0,this.isCubeTexture=!0}get images(){return this.image}set images(t){this.image=t}},tc=class extends Yn{constructor(t=null){super(),this.sourceTexture=t,this.isExternalTexture=!0}copy(t){return super.copy(t),this.sourceTexture=t.sourceTexture,this}},Lr=class i extends Nn{constructor(t=1,e=1,n=1,s=1,r=1,o=1){super(),this.type="BoxGeometry",this.parameters={width:t,height:e,depth:n,widthSegments:s,heightSegments:r,depthSegments:o};let a=this;s=Math.floor(s),r=Math.floor(r),o=Math.floor(o);let l=[],c=[],h=[],u=[],d=0,f=0;p("z","y","x",-1,-1,n,e,t,o,r,0),p("z","y","x",1,-1,n,e,-t,o,r,1),p("x","z","y",1,1,t,n,e,s,o,2),p("x","z","y",1,-1,t,n,-e,s,o,3),p("x","y","z",1,-1,t,e,n,s,r,4),p("x","y","z",-1,-1,t,e,-n,s,r,5),this.setIndex(l),this.setAttribute("position",new Ze(c,3)),this.setAttribute("normal",new Ze(h,3)),this.setAttribute("uv",new Ze(u,2));function p(y,m,g,v,E,b,R,T,x,S,D){let I=b/x,k=R/S,W=b/2,O=R/2,G=T/2,V=x+1,Y=S+1,z=0,st=0,K=new B;for(let tt=0;tt<Y;tt++){let ht=tt*k-O;for(let ut=0;ut<V;ut++){let ft=ut*I-W;K[y]=ft*v,K[m]=ht*E,K[g]=G,c.push(K.x,K.y,K.z),K[y]=0,K[m]=0,K[g]=T>0?1:-1,h.push(K.x,K.y,K.z),u.push(ut/x),u.push(1-tt/S),z+=1}}for(let tt=0;tt<S;tt++)for(let ht=0;ht<x;ht++){let ut=d+ht+V*tt,ft=d+ht+V*(tt+1),Q=d+(ht+1)+V*(tt+1),xt=d+(ht+1)+V*tt;l.push(ut,ft,xt),l.push(ft,Q,xt),st+=6}a.addGroup(f,st,D),f+=st,d+=z}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.depth,t.widthSegments,t.heightSegments,t.depthSegments)}};var ec=class i extends Nn{constructor(t=1,e=32,n=0,s=Math.PI*2){super(),this.type="CircleGeometry",this.parameters={radius:t,segments:e,thetaStart:n,thetaLength:s},e=Math.max(3,e);let r=[],o=[],a=[],l=[],c=new B,h=new mt;o.push(0,0,0),a.push(0,0,1),l.push(.5,.5);for(let u=0,d=3;u<=e;u++,d+=3){let f=n+u/e*s;c.x=t*Math.cos(f),c.y=t*Math.sin(f),o.push(c.x,c.y,c.z),a.push(0,0,1),h.x=(o[d]/t+1)/2,h.y=(o[d+1]/t+1)/2,l.push(h.x,h.y)}for(let u=1;u<=e;u++)r.push(u,u+1,0);this.setIndex(r),this.setAttribute("position",new Ze(o,3)),this.setAttribute("normal",new Ze(a,3)),this.setAttribute("uv",new Ze(l,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.segments,t.thetaStart,t.thetaLength)}},nc=class i extends Nn{constructor(t=1,e=1,n=1,s=32,r=1,o=!1,a=0,l=Math.PI*2){super(),this.type="CylinderGeometry",this.parameters={radiusTop:t,radiusBottom:e,height:n,radialSegments:s,heightSegments:r,openEnded:o,thetaStart:a,thetaLength:l};let c=this;s=Math.floor(s),r=Math.floor(r);let h=[],u=[],d=[],f=[],p=0,y=[],m=n/2,g=0;v(),o===!1&&(t>0&&E(!0),e>0&&E(!1)),this.setIndex(h),this.setAttribute("position",new Ze(u,3)),this.setAttribute("normal",new Ze(d,3)),this.setAttribute("uv",new Ze(f,2));function v(){let b=new B,R=new B,T=0,x=(e-t)/n;for(let S=0;S<=r;S++){let D=[],I=S/r,k=I*(e-t)+t;for(let W=0;W<=s;W++){let O=W/s,G=O*l+a,V=Math.sin(G),Y=Math.cos(G);R.x=k*V,R.y=-I*n+m,R.z=k*Y,u.push(R.x,R.y,R.z),b.set(V,x,Y).normalize(),d.push(b.x,b.y,b.z),f.push(O,1-I),D.push(p++)}y.push(D)}for(let S=0;S<s;S++)for(let D=0;D<r;D++){let I=y[D][S],k=y[D+1][S],W=y[D+1][S+1],O=y[D][S+1];(t>0||D!==0)&&(h.push(I,k,O),T+=3),(e>0||D!==r-1)&&(h.push(k,W,O),T+=3)}c.addGroup(g,T,0),g+=T}function E(b){let R=p,T=new mt,x=new B,S=0,D=b===!0?t:e,I=b===!0?1:-1;for(let W=1;W<=s;W++)u.push(0,m*I,0),d.push(0,I,0),f.push(.5,.5),p++;let k=p;for(let W=0;W<=s;W++){let G=W/s*l+a,V=Math.cos(G),Y=Math.sin(G);x.x=D*Y,x.y=m*I,x.z=D*V,u.push(x.x,x.y,x.z),d.push(0,I,0),T.x=V*.5+.5,T.y=Y*.5*I+.5,f.push(T.x,T.y),p++}for(let W=0;W<s;W++){let O=R+W,G=k+W;b===!0?h.push(G,G+1,O):h.push(G+1,G,O),S+=3}c.addGroup(g,S,b===!0?1:2),g+=S}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radiusTop,t.radiusBottom,t.height,t.radialSegments,t.heightSegments,t.openEnded,t.thetaStart,t.thetaLength)}};var pu=new B,mu=new B,$m=new B,gu=new La,ic=class extends Nn{constructor(t=null,e=1){if(super(),this.type="EdgesGeometry",this.parameters={geometry:t,thresholdAngle:e},t!==null){let s=Math.pow(10,4),r=Math.cos(Ta*e),o=t.getIndex(),a=t.getAttribute("position"),l=o?o.count:a.count,c=[0,0,0],h=["a","b","c"],u=new Array(3),d=new Map,f=[];for(let p=0;p<l;p+=3){o?(c[0]=o.getX(p),c[1]=o.getX(p+1),c[2]=o.getX(p+2)):(c[0]=p,c[1]=p+1,c[2]=p+2);let{a:y,b:m,c:g}=gu;if(y.fromBufferAttribute(a,c[0]),m.fromBufferAttribute(a,c[1]),g.fromBufferAttribute(a,c[2]),gu.getNormal($m),u[0]=`${Math.round(y.x*s)},${Math.round(y.y*s)},${Math.round(y.z*s)}`,u[1]=`${Math.round(m.x*s)},${Math.round(m.y*s)},${Math.round(m.z*s)}`,u[2]=`${Math.round(g.x*s)},${Math.round(g.y*s)},${Math.round(g.z*s)}`,!(u[0]===u[1]||u[1]===u[2]||u[2]===u[0]))for(let v=0;v<3;v++){let E=(v+1)%3,b=u[v],R=u[E],T=gu[h[v]],x=gu[h[E]],S=`${b}_${R}`,D=`${R}_${b}`,I=d.get(D);I?($m.dot(I.normal)<=r&&(f.push(T.x,T.y,T.z),f.push(x.x,x.y,x.z)),d.set(D,null)):d.has(S)||d.set(S,{index0:c[v],index1:c[E],normal:$m.clone()})}}for(let p of d.values())if(p){let{index0:y,index1:m}=p;pu.fromBufferAttribute(a,y),mu.fromBufferAttribute(a,m),f.push(pu.x,pu.y,pu.z),f.push(mu.x,mu.y,mu.z)}this.setAttribute("position",new Ze(f,3))}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}},Li=class{constructor(){this.type="Curve",this.arcLengthDivisions=200,this.needsUpdate=!1,this.cacheArcLengths=null}getPoint(){ce("Curve: .getPoint() not implemented.")}getPointAt(t,e){let n=this.getUtoTmapping(t);return this.getPoint(n,e)}getPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return e}getSpacedPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPointAt(n/t));return e}getLength(){let t=this.getLengths();return t[t.length-1]}getLengths(t=this.arcLengthDivisions){if(this.cacheArcLengths&&this.cacheArcLengths.length===t+1&&!this.needsUpdate)return this.cacheArcLengths;this.needsUpdate=!1;let e=[],n,s=this.getPoint(0),r=0;e.push(0);for(let o=1;o<=t;o++)n=this.getPoint(o/t),r+=n.distanceTo(s),e.push(r),s=n;return this.cacheArcLengths=e,e}updateArcLengths(){this.needsUpdate=!0,this.getLengths()}getUtoTmapping(t,e=null){let n=this.getLengths(),s=0,r=n.length,o;e?o=e:o=t*n[r-1];let a=0,l=r-1,c;for(;a<=l;)if(s=Math.floor(a+(l-a)/2),c=n[s]-o,c<0)a=s+1;else if(c>0)l=s-1;else{l=s;break}if(s=l,n[s]===o)return s/(r-1);let h=n[s],d=n[s+1]-h,f=(o-h)/d;return(s+f)/(r-1)}getTangent(t,e){let s=t-1e-4,r=t+1e-4;s<0&&(s=0),r>1&&(r=1);let o=this.getPoint(s),a=this.getPoint(r),l=e||(o.isVector2?new mt:new B);return l.copy(a).sub(o).normalize(),l}getTangentAt(t,e){let n=this.getUtoTmapping(t);return this.getTangent(n,e)}computeFrenetFrames(t,e=!1){let n=new B,s=[],r=[],o=[],a=new B,l=new en;for(let f=0;f<=t;f++){let p=f/t;s[f]=this.getTangentAt(p,new B)}r[0]=new B,o[0]=new B;let c=Number.MAX_VALUE,h=Math.abs(s[0].x),u=Math.abs(s[0].y),d=Math.abs(s[0].z);h<=c&&(c=h,n.set(1,0,0)),u<=c&&(c=u,n.set(0,1,0)),d<=c&&n.set(0,0,1),a.crossVectors(s[0],n).normalize(),r[0].crossVectors(s[0],a),o[0].crossVectors(s[0],r[0]);for(let f=1;f<=t;f++){if(r[f]=r[f-1].clone(),o[f]=o[f-1].clone(),a.crossVectors(s[f-1],s[f]),a.length()>Number.EPSILON){a.normalize();let p=Math.acos(_e(s[f-1].dot(s[f]),-1,1));r[f].applyMatrix4(l.makeRotationAxis(a,p))}o[f].crossVectors(s[f],r[f])}if(e===!0){let f=Math.acos(_e(r[0].dot(r[t]),-1,1));f/=t,s[0].dot(a.crossVectors(r[0],r[t]))>0&&(f=-f);for(let p=1;p<=t;p++)r[p].applyMatrix4(l.makeRotationAxis(s[p],f*p)),o[p].crossVectors(s[p],r[p])}return{tangents:s,normals:r,binormals:o}}clone(){return new this.constructor().copy(this)}copy(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}toJSON(){let t={metadata:{version:4.7,type:"Curve",generator:"Curve.toJSON"}};return t.arcLengthDivisions=this.arcLengthDivisions,t.type=this.type,t}fromJSON(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}},Oa=class extends Li{constructor(t=0,e=0,n=1,s=1,r=0,o=Math.PI*2,a=!1,l=0){super(),this.isEllipseCurve=!0,this.type="EllipseCurve",this.aX=t,this.aY=e,this.xRadius=n,this.yRadius=s,this.aStartAngle=r,this.aEndAngle=o,this.aClockwise=a,this.aRotation=l}getPoint(t,e=new mt){let n=e,s=Math.PI*2,r=this.aEndAngle-this.aStartAngle,o=Math.abs(r)<Number.EPSILON;for(;r<0;)r+=s;for(;r>s;)r-=s;r<Number.EPSILON&&(o?r=0:r=s),this.aClockwise===!0&&!o&&(r===s?r=-s:r=r-s);let a=this.aStartAngle+t*r,l=this.aX+this.xRadius*Math.cos(a),c=this.aY+this.yRadius*Math.sin(a);if(this.aRotation!==0){let h=Math.cos(this.aRotation),u=Math.sin(this.aRotation),d=l-this.aX,f=c-this.aY;l=d*h-f*u+this.aX,c=d*u+f*h+this.aY}return n.set(l,c)}copy(t){return super.copy(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}toJSON(){let t=super.toJSON();return t.aX=this.aX,t.aY=this.aY,t.xRadius=this.xRadius,t.yRadius=this.yRadius,t.aStartAngle=this.aStartAngle,t.aEndAngle=this.aEndAngle,t.aClockwise=this.aClockwise,t.aRotation=this.aRotation,t}fromJSON(t){return super.fromJSON(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}},zu=class extends Oa{constructor(t,e,n,s,r,o){super(t,e,n,n,s,r,o),this.isArcCurve=!0,this.type="ArcCurve"}};function Dg(){let i=0,t=0,e=0,n=0;function s(r,o,a,l){i=r,t=a,e=-3*r+3*o-2*a-l,n=2*r-2*o+a+l}return{initCatmullRom:function(r,o,a,l,c){s(o,a,c*(a-r),c*(l-o))},initNonuniformCatmullRom:function(r,o,a,l,c,h,u){let d=(o-r)/c-(a-r)/(c+h)+(a-o)/h,f=(a-o)/h-(l-o)/(h+u)+(l-a)/u;d*=h,f*=h,s(o,a,d,f)},calc:function(r){let o=r*r,a=o*r;return i+t*r+e*o+n*a}}}var qv=new B,Yv=new B,Xm=new Dg,qm=new Dg,Ym=new Dg,Hu=class extends Li{constructor(t=[],e=!1,n="centripetal",s=.5){super(),this.isCatmullRomCurve3=!0,this.type="CatmullRomCurve3",this.points=t,this.closed=e,this.curveType=n,this.tension=s}getPoint(t,e=new B){let n=e,s=this.points,r=s.length,o=(r-(this.closed?0:1))*t,a=Math.floor(o),l=o-a;this.closed?a+=a>0?0:(Math.floor(Math.abs(a)/r)+1)*r:l===0&&a===r-1&&(a=r-2,l=1);let c,h;this.closed||a>0?c=s[(a-1)%r]:(Yv.subVectors(s[0],s[1]).add(s[0]),c=Yv);let u=s[a%r],d=s[(a+1)%r];if(this.closed||a+2<r?h=s[(a+2)%r]:(qv.subVectors(s[r-1],s[r-2]).add(s[r-1]),h=qv),this.curveType==="centripetal"||this.curveType==="chordal"){let f=this.curveType==="chordal"?.5:.25,p=Math.pow(c.distanceToSquared(u),f),y=Math.pow(u.distanceToSquared(d),f),m=Math.pow(d.distanceToSquared(h),f);y<1e-4&&(y=1),p<1e-4&&(p=y),m<1e-4&&(m=y),Xm.initNonuniformCatmullRom(c.x,u.x,d.x,h.x,p,y,m),qm.initNonuniformCatmullRom(c.y,u.y,d.y,h.y,p,y,m),Ym.initNonuniformCatmullRom(c.z,u.z,d.z,h.z,p,y,m)}else this.curveType==="catmullrom"&&(Xm.initCatmullRom(c.x,u.x,d.x,h.x,this.tension),qm.initCatmullRom(c.y,u.y,d.y,h.y,this.tension),Ym.initCatmullRom(c.z,u.z,d.z,h.z,this.tension));return n.set(Xm.calc(l),qm.calc(l),Ym.calc(l)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t.closed=this.closed,t.curveType=this.curveType,t.tension=this.tension,t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new B().fromArray(s))}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}};function Zv(i,t,e,n,s){let r=(n-t)*.5,o=(s-e)*.5,a=i*i,l=i*a;return(2*e-2*n+r+o)*l+(-3*e+3*n-2*r-o)*a+r*i+e}function q1(i,t){let e=1-i;return e*e*t}function Y1(i,t){return 2*(1-i)*i*t}function Z1(i,t){return i*i*t}function Hl(i,t,e,n){return q1(i,t)+Y1(i,e)+Z1(i,n)}function K1(i,t){let e=1-i;return e*e*e*t}function j1(i,t){let e=1-i;return 3*e*e*i*t}function J1(i,t){return 3*(1-i)*i*i*t}function Q1(i,t){return i*i*i*t}function Gl(i,t,e,n,s){return K1(i,t)+j1(i,e)+J1(i,n)+Q1(i,s)}var sc=class extends Li{constructor(t=new mt,e=new mt,n=new mt,s=new mt){super(),this.isCubicBezierCurve=!0,this.type="CubicBezierCurve",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new mt){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(Gl(t,s.x,r.x,o.x,a.x),Gl(t,s.y,r.y,o.y,a.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},Gu=class extends Li{constructor(t=new B,e=new B,n=new B,s=new B){super(),this.isCubicBezierCurve3=!0,this.type="CubicBezierCurve3",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new B){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(Gl(t,s.x,r.x,o.x,a.x),Gl(t,s.y,r.y,o.y,a.y),Gl(t,s.z,r.z,o.z,a.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},rc=class extends Li{constructor(t=new mt,e=new mt){super(),this.isLineCurve=!0,this.type="LineCurve",this.v1=t,this.v2=e}getPoint(t,e=new mt){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new mt){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},Vu=class extends Li{constructor(t=new B,e=new B){super(),this.isLineCurve3=!0,this.type="LineCurve3",this.v1=t,this.v2=e}getPoint(t,e=new B){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new B){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},oc=class extends Li{constructor(t=new mt,e=new mt,n=new mt){super(),this.isQuadraticBezierCurve=!0,this.type="QuadraticBezierCurve",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new mt){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(Hl(t,s.x,r.x,o.x),Hl(t,s.y,r.y,o.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},Wu=class extends Li{constructor(t=new B,e=new B,n=new B){super(),this.isQuadraticBezierCurve3=!0,this.type="QuadraticBezierCurve3",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new B){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(Hl(t,s.x,r.x,o.x),Hl(t,s.y,r.y,o.y),Hl(t,s.z,r.z,o.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},ac=class extends Li{constructor(t=[]){super(),this.isSplineCurve=!0,this.type="SplineCurve",this.points=t}getPoint(t,e=new mt){let n=e,s=this.points,r=(s.length-1)*t,o=Math.floor(r),a=r-o,l=s[o===0?o:o-1],c=s[o],h=s[o>s.length-2?s.length-1:o+1],u=s[o>s.length-3?s.length-1:o+2];return n.set(Zv(a,l.x,c.x,h.x,u.x),Zv(a,l.y,c.y,h.y,u.y)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new mt().fromArray(s))}return this}},tg=Object.freeze({__proto__:null,ArcCurve:zu,CatmullRomCurve3:Hu,CubicBezierCurve:sc,CubicBezierCurve3:Gu,EllipseCurve:Oa,LineCurve:rc,LineCurve3:Vu,QuadraticBezierCurve:oc,QuadraticBezierCurve3:Wu,SplineCurve:ac}),$u=class extends Li{constructor(){super(),this.type="CurvePath",this.curves=[],this.autoClose=!1,this.cacheLengths=null}add(t){this.curves.push(t)}closePath(){let t=this.curves[0].getPoint(0),e=this.curves[this.curves.length-1].getPoint(1);if(!t.equals(e)){let n=t.isVector2===!0?"LineCurve":"LineCurve3";this.curves.push(new tg[n](e,t))}return this}getPoint(t,e){let n=t*this.getLength(),s=this.getCurveLengths(),r=0;for(;r<s.length;){if(s[r]>=n){let o=s[r]-n,a=this.curves[r],l=a.getLength(),c=l===0?0:1-o/l;return a.getPointAt(c,e)}r++}return null}getLength(){let t=this.getCurveLengths();return t[t.length-1]}updateArcLengths(){this.needsUpdate=!0,this.cacheLengths=null,this.getCurveLengths()}getCurveLengths(){if(this.cacheLengths&&this.cacheLengths.length===this.curves.length)return this.cacheLengths;let t=[],e=0;for(let n=0,s=this.curves.length;n<s;n++)e+=this.curves[n].getLength(),t.push(e);return this.cacheLengths=t,t}getSpacedPoints(t=40){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return this.autoClose&&e.push(e[0]),e}getPoints(t=12){let e=[],n;for(let s=0,r=this.curves;s<r.length;s++){let o=r[s],a=o.isEllipseCurve?t*2:o.isLineCurve||o.isLineCurve3?1:o.isSplineCurve?t*o.points.length:t,l=o.getPoints(a);for(let c=0;c<l.length;c++){let h=l[c];n&&n.equals(h)||(e.push(h),n=h)}}return this.autoClose&&e.length>1&&!e[e.length-1].equals(e[0])&&e.push(e[0]),e}copy(t){super.copy(t),this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(s.clone())}return this.autoClose=t.autoClose,this.cacheLengths=null,this}toJSON(){let t=super.toJSON();t.autoClose=this.autoClose,t.curves=[];for(let e=0,n=this.curves.length;e<n;e++){let s=this.curves[e];t.curves.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.autoClose=t.autoClose,this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(new tg[s.type]().fromJSON(s))}return this.cacheLengths=null,this}},lc=class extends $u{constructor(t){super(),this.type="Path",this.currentPoint=new mt,t&&this.setFromPoints(t)}setFromPoints(t){this.moveTo(t[0].x,t[0].y);for(let e=1,n=t.length;e<n;e++)this.lineTo(t[e].x,t[e].y);return this}moveTo(t,e){return this.currentPoint.set(t,e),this}lineTo(t,e){let n=new rc(this.currentPoint.clone(),new mt(t,e));return this.curves.push(n),this.currentPoint.set(t,e),this}quadraticCurveTo(t,e,n,s){let r=new oc(this.currentPoint.clone(),new mt(t,e),new mt(n,s));return this.curves.push(r),this.currentPoint.set(n,s),this}bezierCurveTo(t,e,n,s,r,o){let a=new sc(this.currentPoint.clone(),new mt(t,e),new mt(n,s),new mt(r,o));return this.curves.push(a),this.currentPoint.set(r,o),this}splineThru(t){let e=[this.currentPoint.clone()].concat(t),n=new ac(e);return this.curves.push(n),this.currentPoint.copy(t[t.length-1]),this}arc(t,e,n,s,r,o){let a=this.currentPoint.x,l=this.currentPoint.y;return this.absarc(t+a,e+l,n,s,r,o),this}absarc(t,e,n,s,r,o){return this.absellipse(t,e,n,n,s,r,o),this}ellipse(t,e,n,s,r,o,a,l){let c=this.currentPoint.x,h=this.currentPoint.y;return this.absellipse(t+c,e+h,n,s,r,o,a,l),this}absellipse(t,e,n,s,r,o,a,l){let c=new Oa(t,e,n,s,r,o,a,l);if(this.curves.length>0){let u=c.getPoint(0);u.equals(this.currentPoint)||this.lineTo(u.x,u.y)}this.curves.push(c);let h=c.getPoint(1);return this.currentPoint.copy(h),this}copy(t){return super.copy(t),this.currentPoint.copy(t.currentPoint),this}toJSON(){let t=super.toJSON();return t.currentPoint=this.currentPoint.toArray(),t}fromJSON(t){return super.fromJSON(t),this.currentPoint.fromArray(t.currentPoint),this}},go=class extends lc{constructor(t){super(t),this.uuid=So(),this.type="Shape",this.holes=[]}getPointsHoles(t){let e=[];for(let n=0,s=this.holes.length;n<s;n++)e[n]=this.holes[n].getPoints(t);return e}extractPoints(t){return{shape:this.getPoints(t),holes:this.getPointsHoles(t)}}copy(t){super.copy(t),this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.uuid=this.uuid,t.holes=[];for(let e=0,n=this.holes.length;e<n;e++){let s=this.holes[e];t.holes.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.uuid=t.uuid,this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(new lc().fromJSON(s))}return this}};function tE(i,t,e=2){let n=t&&t.length,s=n?t[0]*e:i.length,r=H_(i,0,s,e,!0),o=[];if(!r||r.next===r.prev)return o;let a,l,c;if(n&&(r=rE(i,t,r,e)),i.length>80*e){a=i[0],l=i[1];let h=a,u=l;for(let d=e;d<s;d+=e){let f=i[d],p=i[d+1];f<a&&(a=f),p<l&&(l=p),f>h&&(h=f),p>u&&(u=p)}c=Math.max(h-a,u-l),c=c!==0?32767/c:0}return cc(r,o,e,a,l,c,0),o}function H_(i,t,e,n,s){let r;if(s===gE(i,t,e,n)>0)for(let o=t;o<e;o+=n)r=Kv(o/n|0,i[o],i[o+1],r);else for(let o=e-n;o>=t;o-=n)r=Kv(o/n|0,i[o],i[o+1],r);return r&&Ua(r,r.next)&&(uc(r),r=r.next),r}function yo(i,t){if(!i)return i;t||(t=i);let e=i,n;do if(n=!1,!e.steiner&&(Ua(e,e.next)||fn(e.prev,e,e.next)===0)){if(uc(e),e=t=e.prev,e===e.next)break;n=!0}else e=e.next;while(n||e!==t);return t}function cc(i,t,e,n,s,r,o){if(!i)return;!o&&r&&hE(i,n,s,r);let a=i;for(;i.prev!==i.next;){let l=i.prev,c=i.next;if(r?nE(i,n,s,r):eE(i)){t.push(l.i,i.i,c.i),uc(i),i=c.next,a=c.next;continue}if(i=c,i===a){o?o===1?(i=iE(yo(i),t),cc(i,t,e,n,s,r,2)):o===2&&sE(i,t,e,n,s,r):cc(yo(i),t,e,n,s,r,1);break}}}function eE(i){let t=i.prev,e=i,n=i.next;if(fn(t,e,n)>=0)return!1;let s=t.x,r=e.x,o=n.x,a=t.y,l=e.y,c=n.y,h=Math.min(s,r,o),u=Math.min(a,l,c),d=Math.max(s,r,o),f=Math.max(a,l,c),p=n.next;for(;p!==t;){if(p.x>=h&&p.x<=d&&p.y>=u&&p.y<=f&&Bl(s,a,r,l,o,c,p.x,p.y)&&fn(p.prev,p,p.next)>=0)return!1;p=p.next}return!0}function nE(i,t,e,n){let s=i.prev,r=i,o=i.next;if(fn(s,r,o)>=0)return!1;let a=s.x,l=r.x,c=o.x,h=s.y,u=r.y,d=o.y,f=Math.min(a,l,c),p=Math.min(h,u,d),y=Math.max(a,l,c),m=Math.max(h,u,d),g=eg(f,p,t,e,n),v=eg(y,m,t,e,n),E=i.prevZ,b=i.nextZ;for(;E&&E.z>=g&&b&&b.z<=v;){if(E.x>=f&&E.x<=y&&E.y>=p&&E.y<=m&&E!==s&&E!==o&&Bl(a,h,l,u,c,d,E.x,E.y)&&fn(E.prev,E,E.next)>=0||(E=E.prevZ,b.x>=f&&b.x<=y&&b.y>=p&&b.y<=m&&b!==s&&b!==o&&Bl(a,h,l,u,c,d,b.x,b.y)&&fn(b.prev,b,b.next)>=0))return!1;b=b.nextZ}for(;E&&E.z>=g;){if(E.x>=f&&E.x<=y&&E.y>=p&&E.y<=m&&E!==s&&E!==o&&Bl(a,h,l,u,c,d,E.x,E.y)&&fn(E.prev,E,E.next)>=0)return!1;E=E.prevZ}for(;b&&b.z<=v;){if(b.x>=f&&b.x<=y&&b.y>=p&&b.y<=m&&b!==s&&b!==o&&Bl(a,h,l,u,c,d,b.x,b.y)&&fn(b.prev,b,b.next)>=0)return!1;b=b.nextZ}return!0}function iE(i,t){let e=i;do{let n=e.prev,s=e.next.next;!Ua(n,s)&&V_(n,e,e.next,s)&&hc(n,s)&&hc(s,n)&&(t.push(n.i,e.i,s.i),uc(e),uc(e.next),e=i=s),e=e.next}while(e!==i);return yo(e)}function sE(i,t,e,n,s,r){let o=i;do{let a=o.next.next;for(;a!==o.prev;){if(o.i!==a.i&&fE(o,a)){let l=W_(o,a);o=yo(o,o.next),l=yo(l,l.next),cc(o,t,e,n,s,r,0),cc(l,t,e,n,s,r,0);return}a=a.next}o=o.next}while(o!==i)}function rE(i,t,e,n){let s=[];for(let r=0,o=t.length;r<o;r++){let a=t[r]*n,l=r<o-1?t[r+1]*n:i.length,c=H_(i,a,l,n,!1);c===c.next&&(c.steiner=!0),s.push(dE(c))}s.sort(oE);for(let r=0;r<s.length;r++)e=aE(s[r],e);return e}function oE(i,t){let e=i.x-t.x;if(e===0&&(e=i.y-t.y,e===0)){let n=(i.next.y-i.y)/(i.next.x-i.x),s=(t.next.y-t.y)/(t.next.x-t.x);e=n-s}return e}function aE(i,t){let e=lE(i,t);if(!e)return t;let n=W_(e,i);return yo(n,n.next),yo(e,e.next)}function lE(i,t){let e=t,n=i.x,s=i.y,r=-1/0,o;if(Ua(i,e))return e;do{if(Ua(i,e.next))return e.next;if(s<=e.y&&s>=e.next.y&&e.next.y!==e.y){let u=e.x+(s-e.y)*(e.next.x-e.x)/(e.next.y-e.y);if(u<=n&&u>r&&(r=u,o=e.x<e.next.x?e:e.next,u===n))return o}e=e.next}while(e!==t);if(!o)return null;let a=o,l=o.x,c=o.y,h=1/0;e=o;do{if(n>=e.x&&e.x>=l&&n!==e.x&&G_(s<c?n:r,s,l,c,s<c?r:n,s,e.x,e.y)){let u=Math.abs(s-e.y)/(n-e.x);hc(e,i)&&(u<h||u===h&&(e.x>o.x||e.x===o.x&&cE(o,e)))&&(o=e,h=u)}e=e.next}while(e!==a);return o}function cE(i,t){return fn(i.prev,i,t.prev)<0&&fn(t.next,i,i.next)<0}function hE(i,t,e,n){let s=i;do s.z===0&&(s.z=eg(s.x,s.y,t,e,n)),s.prevZ=s.prev,s.nextZ=s.next,s=s.next;while(s!==i);s.prevZ.nextZ=null,s.prevZ=null,uE(s)}function uE(i){let t,e=1;do{let n=i,s;i=null;let r=null;for(t=0;n;){t++;let o=n,a=0;for(let c=0;c<e&&(a++,o=o.nextZ,!!o);c++);let l=e;for(;a>0||l>0&&o;)a!==0&&(l===0||!o||n.z<=o.z)?(s=n,n=n.nextZ,a--):(s=o,o=o.nextZ,l--),r?r.nextZ=s:i=s,s.prevZ=r,r=s;n=o}r.nextZ=null,e*=2}while(t>1);return i}function eg(i,t,e,n,s){return i=(i-e)*s|0,t=(t-n)*s|0,i=(i|i<<8)&16711935,i=(i|i<<4)&252645135,i=(i|i<<2)&858993459,i=(i|i<<1)&1431655765,t=(t|t<<8)&16711935,t=(t|t<<4)&252645135,t=(t|t<<2)&858993459,t=(t|t<<1)&1431655765,i|t<<1}function dE(i){let t=i,e=i;do(t.x<e.x||t.x===e.x&&t.y<e.y)&&(e=t),t=t.next;while(t!==i);return e}function G_(i,t,e,n,s,r,o,a){return(s-o)*(t-a)>=(i-o)*(r-a)&&(i-o)*(n-a)>=(e-o)*(t-a)&&(e-o)*(r-a)>=(s-o)*(n-a)}function Bl(i,t,e,n,s,r,o,a){return!(i===o&&t===a)&&G_(i,t,e,n,s,r,o,a)}function fE(i,t){return i.next.i!==t.i&&i.prev.i!==t.i&&!pE(i,t)&&(hc(i,t)&&hc(t,i)&&mE(i,t)&&(fn(i.prev,i,t.prev)||fn(i,t.prev,t))||Ua(i,t)&&fn(i.prev,i,i.next)>0&&fn(t.prev,t,t.next)>0)}function fn(i,t,e){return(t.y-i.y)*(e.x-t.x)-(t.x-i.x)*(e.y-t.y)}function Ua(i,t){return i.x===t.x&&i.y===t.y}function V_(i,t,e,n){let s=xu(fn(i,t,e)),r=xu(fn(i,t,n)),o=xu(fn(e,n,i)),a=xu(fn(e,n,t));return!!(s!==r&&o!==a||s===0&&yu(i,e,t)||r===0&&yu(i,n,t)||o===0&&yu(e,i,n)||a===0&&yu(e,t,n))}function yu(i,t,e){return t.x<=Math.max(i.x,e.x)&&t.x>=Math.min(i.x,e.x)&&t.y<=Math.max(i.y,e.y)&&t.y>=Math.min(i.y,e.y)}function xu(i){return i>0?1:i<0?-1:0}function pE(i,t){let e=i;do{if(e.i!==i.i&&e.next.i!==i.i&&e.i!==t.i&&e.next.i!==t.i&&V_(e,e.next,i,t))return!0;e=e.next}while(e!==i);return!1}function hc(i,t){return fn(i.prev,i,i.next)<0?fn(i,t,i.next)>=0&&fn(i,i.prev,t)>=0:fn(i,t,i.prev)<0||fn(i,i.next,t)<0}function mE(i,t){let e=i,n=!1,s=(i.x+t.x)/2,r=(i.y+t.y)/2;do e.y>r!=e.next.y>r&&e.next.y!==e.y&&s<(e.next.x-e.x)*(r-e.y)/(e.next.y-e.y)+e.x&&(n=!n),e=e.next;while(e!==i);return n}function W_(i,t){let e=ng(i.i,i.x,i.y),n=ng(t.i,t.x,t.y),s=i.next,r=t.prev;return i.next=t,t.prev=i,e.next=s,s.prev=e,n.next=e,e.prev=n,r.next=n,n.prev=r,n}function Kv(i,t,e,n){let s=ng(i,t,e);return n?(s.next=n.next,s.prev=n,n.next.prev=s,n.next=s):(s.prev=s,s.next=s),s}function uc(i){i.next.prev=i.prev,i.prev.next=i.next,i.prevZ&&(i.prevZ.nextZ=i.nextZ),i.nextZ&&(i.nextZ.prevZ=i.prevZ)}function ng(i,t,e){return{i,x:t,y:e,prev:null,next:null,z:0,prevZ:null,nextZ:null,steiner:!1}}function gE(i,t,e,n){let s=0;for(let r=t,o=e-n;r<e;r+=n)s+=(i[o]-i[r])*(i[r+1]+i[o+1]),o=r;return s}var ig=class{static triangulate(t,e,n=2){return tE(t,e,n)}},Ns=class i{static area(t){let e=t.length,n=0;for(let s=e-1,r=0;r<e;s=r++)n+=t[s].x*t[r].y-t[r].x*t[s].y;return n*.5}static isClockWise(t){return i.area(t)<0}static triangulateShape(t,e){let n=[],s=[],r=[];jv(t),Jv(n,t);let o=t.length;e.forEach(jv);for(let l=0;l<e.length;l++)s.push(o),o+=e[l].length,Jv(n,e[l]);let a=ig.triangulate(n,s);for(let l=0;l<a.length;l+=3)r.push(a.slice(l,l+3));return r}};function jv(i){let t=i.length;t>2&&i[t-1].equals(i[0])&&i.pop()}function Jv(i,t){for(let e=0;e<t.length;e++)i.push(t[e].x),i.push(t[e].y)}var dc=class i extends Nn{constructor(t=new go([new mt(.5,.5),new mt(-.5,.5),new mt(-.5,-.5),new mt(.5,-.5)]),e={}){super(),this.type="ExtrudeGeometry",this.parameters={shapes:t,options:e},t=Array.isArray(t)?t:[t];let n=this,s=[],r=[];for(let a=0,l=t.length;a<l;a++){let c=t[a];o(c)}this.setAttribute("position",new Ze(s,3)),this.setAttribute("uv",new Ze(r,2)),this.computeVertexNormals();function o(a){let l=[],c=e.curveSegments!==void 0?e.curveSegments:12,h=e.steps!==void 0?e.steps:1,u=e.depth!==void 0?e.depth:1,d=e.bevelEnabled!==void 0?e.bevelEnabled:!0,f=e.bevelThickness!==void 0?e.bevelThickness:.2,p=e.bevelSize!==void 0?e.bevelSize:f-.1,y=e.bevelOffset!==void 0?e.bevelOffset:0,m=e.bevelSegments!==void 0?e.bevelSegments:3,g=e.extrudePath,v=e.UVGenerator!==void 0?e.UVGenerator:yE,E,b=!1,R,T,x,S;if(g){E=g.getSpacedPoints(h),b=!0,d=!1;let rt=g.isCatmullRomCurve3?g.closed:!1;R=g.computeFrenetFrames(h,rt),T=new B,x=new B,S=new B}d||(m=0,f=0,p=0,y=0);let D=a.extractPoints(c),I=D.shape,k=D.holes;!Ns.isClockWise(I)&&(I=I.reverse());for(let rt=0,St=k.length;rt<St;rt++){let yt=k[rt];Ns.isClockWise(yt)&&(k[rt]=yt.reverse())}function O(rt){let yt=10000000000000001e-36,Bt=rt[0];for(let Ct=1;Ct<=rt.length;Ct++){let re=Ct%rt.length,Ft=rt[re],ye=Ft.x-Bt.x,me=Ft.y-Bt.y,be=ye*ye+me*me,U=Math.max(Math.abs(Ft.x),Math.abs(Ft.y),Math.abs(Bt.x),Math.abs(Bt.y)),wt=yt*U*U;if(be<=wt){rt.splice(re,1),Ct--;continue}Bt=Ft}}O(I),k.forEach(O);let G=k.length,V=I;for(let rt=0;rt<G;rt++){let St=k[rt];I=I.concat(St)}function Y(rt,St,yt){return St||le("ExtrudeGeometry: vec does not exist"),rt.clone().addScaledVector(St,yt)}let z=I.length;function st(rt,St,yt){let Bt,Ct,re,Ft=rt.x-St.x,ye=rt.y-St.y,me=yt.x-rt.x,be=yt.y-rt.y,U=Ft*Ft+ye*ye,wt=Ft*be-ye*me;if(Math.abs(wt)>Number.EPSILON){let qt=Math.sqrt(U),pe=Math.sqrt(me*me+be*be),vt=St.x-ye/qt,Ge=St.y+Ft/qt,Zt=yt.x-be/pe,ie=yt.y+me/pe,P=((Zt-vt)*be-(ie-Ge)*me)/(Ft*be-ye*me);Bt=vt+Ft*P-rt.x,Ct=Ge+ye*P-rt.y;let w=Bt*Bt+Ct*Ct;if(w<=2)return new mt(Bt,Ct);re=Math.sqrt(w/2)}else{let qt=!1;Ft>Number.EPSILON?me>Number.EPSILON&&(qt=!0):Ft<-Number.EPSILON?me<-Number.EPSILON&&(qt=!0):Math.sign(ye)===Math.sign(be)&&(qt=!0),qt?(Bt=-ye,Ct=Ft,re=Math.sqrt(U)):(Bt=Ft,Ct=ye,re=Math.sqrt(U/2))}return new mt(Bt/re,Ct/re)}let K=[];for(let rt=0,St=V.length,yt=St-1,Bt=rt+1;rt<St;rt++,yt++,Bt++)yt===St&&(yt=0),Bt===St&&(Bt=0),K[rt]=st(V[rt],V[yt],V[Bt]);let tt=[],ht,ut=K.concat();for(let rt=0,St=G;rt<St;rt++){let yt=k[rt];ht=[];for(let Bt=0,Ct=yt.length,re=Ct-1,Ft=Bt+1;Bt<Ct;Bt++,re++,Ft++)re===Ct&&(re=0),Ft===Ct&&(Ft=0),ht[Bt]=st(yt[Bt],yt[re],yt[Ft]);tt.push(ht),ut=ut.concat(ht)}let ft;if(m===0)ft=Ns.triangulateShape(V,k);else{let rt=[],St=[];for(let yt=0;yt<m;yt++){let Bt=yt/m,Ct=f*Math.cos(Bt*Math.PI/2),re=p*Math.sin(Bt*Math.PI/2)+y;for(let Ft=0,ye=V.length;Ft<ye;Ft++){let me=Y(V[Ft],K[Ft],re);Vt(me.x,me.y,-Ct),Bt===0&&rt.push(me)}for(let Ft=0,ye=G;Ft<ye;Ft++){let me=k[Ft];ht=tt[Ft];let be=[];for(let U=0,wt=me.length;U<wt;U++){let qt=Y(me[U],ht[U],re);Vt(qt.x,qt.y,-Ct),Bt===0&&be.push(qt)}Bt===0&&St.push(be)}}ft=Ns.triangulateShape(rt,St)}let Q=ft.length,xt=p+y;for(let rt=0;rt<z;rt++){let St=d?Y(I[rt],ut[rt],xt):I[rt];b?(x.copy(R.normals[0]).multiplyScalar(St.x),T.copy(R.binormals[0]).multiplyScalar(St.y),S.copy(E[0]).add(x).add(T),Vt(S.x,S.y,S.z)):Vt(St.x,St.y,0)}for(let rt=1;rt<=h;rt++)for(let St=0;St<z;St++){let yt=d?Y(I[St],ut[St],xt):I[St];b?(x.copy(R.normals[rt]).multiplyScalar(yt.x),T.copy(R.binormals[rt]).multiplyScalar(yt.y),S.copy(E[rt]).add(x).add(T),Vt(S.x,S.y,S.z)):Vt(yt.x,yt.y,u/h*rt)}for(let rt=m-1;rt>=0;rt--){let St=rt/m,yt=f*Math.cos(St*Math.PI/2),Bt=p*Math.sin(St*Math.PI/2)+y;for(let Ct=0,re=V.length;Ct<re;Ct++){let Ft=Y(V[Ct],K[Ct],Bt);Vt(Ft.x,Ft.y,u+yt)}for(let Ct=0,re=k.length;Ct<re;Ct++){let Ft=k[Ct];ht=tt[Ct];for(let ye=0,me=Ft.length;ye<me;ye++){let be=Y(Ft[ye],ht[ye],Bt);b?Vt(be.x,be.y+E[h-1].y,E[h-1].x+yt):Vt(be.x,be.y,u+yt)}}}bt(),Pt();function bt(){let rt=s.length/3;if(d){let St=0,yt=z*St;for(let Bt=0;Bt<Q;Bt++){let Ct=ft[Bt];he(Ct[2]+yt,Ct[1]+yt,Ct[0]+yt)}St=h+m*2,yt=z*St;for(let Bt=0;Bt<Q;Bt++){let Ct=ft[Bt];he(Ct[0]+yt,Ct[1]+yt,Ct[2]+yt)}}else{for(let St=0;St<Q;St++){let yt=ft[St];he(yt[2],yt[1],yt[0])}for(let St=0;St<Q;St++){let yt=ft[St];he(yt[0]+z*h,yt[1]+z*h,yt[2]+z*h)}}n.addGroup(rt,s.length/3-rt,0)}function Pt(){let rt=s.length/3,St=0;Mt(V,St),St+=V.length;for(let yt=0,Bt=k.length;yt<Bt;yt++){let Ct=k[yt];Mt(Ct,St),St+=Ct.length}n.addGroup(rt,s.length/3-rt,1)}function Mt(rt,St){let yt=rt.length;for(;--yt>=0;){let Bt=yt,Ct=yt-1;Ct<0&&(Ct=rt.length-1);for(let re=0,Ft=h+m*2;re<Ft;re++){let ye=z*re,me=z*(re+1),be=St+Bt+ye,U=St+Ct+ye,wt=St+Ct+me,qt=St+Bt+me;Yt(be,U,wt,qt)}}}function Vt(rt,St,yt){l.push(rt),l.push(St),l.push(yt)}function he(rt,St,yt){ue(rt),ue(St),ue(yt);let Bt=s.length/3,Ct=v.generateTopUV(n,s,Bt-3,Bt-2,Bt-1);fe(Ct[0]),fe(Ct[1]),fe(Ct[2])}function Yt(rt,St,yt,Bt){ue(rt),ue(St),ue(Bt),ue(St),ue(yt),ue(Bt);let Ct=s.length/3,re=v.generateSideWallUV(n,s,Ct-6,Ct-3,Ct-2,Ct-1);fe(re[0]),fe(re[1]),fe(re[3]),fe(re[1]),fe(re[2]),fe(re[3])}function ue(rt){s.push(l[rt*3+0]),s.push(l[rt*3+1]),s.push(l[rt*3+2])}function fe(rt){r.push(rt.x),r.push(rt.y)}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes,n=this.parameters.options;return xE(e,n,t)}static fromJSON(t,e){let n=[];for(let r=0,o=t.shapes.length;r<o;r++){let a=e[t.shapes[r]];n.push(a)}let s=t.options.extrudePath;return s!==void 0&&(t.options.extrudePath=new tg[s.type]().fromJSON(s)),new i(n,t.options)}},yE={generateTopUV:function(i,t,e,n,s){let r=t[e*3],o=t[e*3+1],a=t[n*3],l=t[n*3+1],c=t[s*3],h=t[s*3+1];return[new mt(r,o),new mt(a,l),new mt(c,h)]},generateSideWallUV:function(i,t,e,n,s,r){let o=t[e*3],a=t[e*3+1],l=t[e*3+2],c=t[n*3],h=t[n*3+1],u=t[n*3+2],d=t[s*3],f=t[s*3+1],p=t[s*3+2],y=t[r*3],m=t[r*3+1],g=t[r*3+2];return Math.abs(a-h)<Math.abs(o-c)?[new mt(o,1-l),new mt(c,1-u),new mt(d,1-p),new mt(y,1-g)]:[new mt(a,1-l),new mt(h,1-u),new mt(f,1-p),new mt(m,1-g)]}};function xE(i,t,e){if(e.shapes=[],Array.isArray(i))for(let n=0,s=i.length;n<s;n++){let r=i[n];e.shapes.push(r.uuid)}else e.shapes.push(i.uuid);return e.options=Object.assign({},t),t.extrudePath!==void 0&&(e.options.extrudePath=t.extrudePath.toJSON()),e}var us=class i extends Nn{constructor(t=1,e=1,n=1,s=1){super(),this.type="PlaneGeometry",this.parameters={width:t,height:e,widthSegments:n,heightSegments:s};let r=t/2,o=e/2,a=Math.floor(n),l=Math.floor(s),c=a+1,h=l+1,u=t/a,d=e/l,f=[],p=[],y=[],m=[];for(let g=0;g<h;g++){let v=g*d-o;for(let E=0;E<c;E++){let b=E*u-r;p.push(b,-v,0),y.push(0,0,1),m.push(E/a),m.push(1-g/l)}}for(let g=0;g<l;g++)for(let v=0;v<a;v++){let E=v+c*g,b=v+c*(g+1),R=v+1+c*(g+1),T=v+1+c*g;f.push(E,b,T),f.push(b,R,T)}this.setIndex(f),this.setAttribute("position",new Ze(p,3)),this.setAttribute("normal",new Ze(y,3)),this.setAttribute("uv",new Ze(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.widthSegments,t.heightSegments)}};var fc=class i extends Nn{constructor(t=new go([new mt(0,.5),new mt(-.5,-.5),new mt(.5,-.5)]),e=12){super(),this.type="ShapeGeometry",this.parameters={shapes:t,curveSegments:e};let n=[],s=[],r=[],o=[],a=0,l=0;if(Array.isArray(t)===!1)c(t);else for(let h=0;h<t.length;h++)c(t[h]),this.addGroup(a,l,h),a+=l,l=0;this.setIndex(n),this.setAttribute("position",new Ze(s,3)),this.setAttribute("normal",new Ze(r,3)),this.setAttribute("uv",new Ze(o,2));function c(h){let u=s.length/3,d=h.extractPoints(e),f=d.shape,p=d.holes;Ns.isClockWise(f)===!1&&(f=f.reverse());for(let m=0,g=p.length;m<g;m++){let v=p[m];Ns.isClockWise(v)===!0&&(p[m]=v.reverse())}let y=Ns.triangulateShape(f,p);for(let m=0,g=p.length;m<g;m++){let v=p[m];f=f.concat(v)}for(let m=0,g=f.length;m<g;m++){let v=f[m];s.push(v.x,v.y,0),r.push(0,0,1),o.push(v.x,v.y)}for(let m=0,g=y.length;m<g;m++){let v=y[m],E=v[0]+u,b=v[1]+u,R=v[2]+u;n.push(E,b,R),l+=3}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes;return vE(e,t)}static fromJSON(t,e){let n=[];for(let s=0,r=t.shapes.length;s<r;s++){let o=e[t.shapes[s]];n.push(o)}return new i(n,t.curveSegments)}};function vE(i,t){if(t.shapes=[],Array.isArray(i))for(let e=0,n=i.length;e<n;e++){let s=i[e];t.shapes.push(s.uuid)}else t.shapes.push(i.uuid);return t}var pc=class i extends Nn{constructor(t=1,e=32,n=16,s=0,r=Math.PI*2,o=0,a=Math.PI){super(),this.type="SphereGeometry",this.parameters={radius:t,widthSegments:e,heightSegments:n,phiStart:s,phiLength:r,thetaStart:o,thetaLength:a},e=Math.max(3,Math.floor(e)),n=Math.max(2,Math.floor(n));let l=Math.min(o+a,Math.PI),c=0,h=[],u=new B,d=new B,f=[],p=[],y=[],m=[];for(let g=0;g<=n;g++){let v=[],E=g/n,b=o+E*a,R=t*Math.cos(b),T=Math.sqrt(t*t-R*R),x=0;g===0&&o===0?x=.5/e:g===n&&l===Math.PI&&(x=-.5/e);for(let S=0;S<=e;S++){let D=S/e,I=s+D*r;u.x=-T*Math.cos(I),u.y=R,u.z=T*Math.sin(I),p.push(u.x,u.y,u.z),d.copy(u).normalize(),y.push(d.x,d.y,d.z),m.push(D+x,1-E),v.push(c++)}h.push(v)}for(let g=0;g<n;g++)for(let v=0;v<e;v++){let E=h[g][v+1],b=h[g][v],R=h[g+1][v],T=h[g+1][v+1];(g!==0||o>0)&&f.push(E,b,T),(g!==n-1||l<Math.PI)&&f.push(b,R,T)}this.setIndex(f),this.setAttribute("position",new Ze(p,3)),this.setAttribute("normal",new Ze(y,3)),this.setAttribute("uv",new Ze(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.widthSegments,t.heightSegments,t.phiStart,t.phiLength,t.thetaStart,t.thetaLength)}};function Mo(i){let t={};for(let e in i){t[e]={};for(let n in i[e]){let s=i[e][n];if(Qv(s))s.isRenderTargetTexture?(ce("UniformsUtils: Textures of render targets cannot be cloned via cloneUniforms() or mergeUniforms()."),t[e][n]=null):t[e][n]=s.clone();else if(Array.isArray(s))if(Qv(s[0])){let r=[];for(let o=0,a=s.length;o<a;o++)r[o]=s[o].clone();t[e][n]=r}else t[e][n]=s.slice();else t[e][n]=s}}return t}function ei(i){let t={};for(let e=0;e<i.length;e++){let n=Mo(i[e]);for(let s in n)t[s]=n[s]}return t}function Qv(i){return i&&(i.isColor||i.isMatrix3||i.isMatrix4||i.isVector2||i.isVector3||i.isVector4||i.isTexture||i.isQuaternion)}function _E(i){let t=[];for(let e=0;e<i.length;e++)t.push(i[e].clone());return t}function Og(i){let t=i.getRenderTarget();return t===null?i.outputColorSpace:t.isXRRenderTarget===!0?t.texture.colorSpace:Ae.workingColorSpace}var $_={clone:Mo,merge:ei},bE=`void main() {
	gl_Position = projectionMatrix * modelViewMatrix * vec4( position, 1.0 );
}`,SE=`void main() {
	gl_FragColor = vec4( 1.0, 0.0, 0.0, 1.0 );
}`,fi=class extends Pr{constructor(t){super(),this.isShaderMaterial=!0,this.type="ShaderMaterial",this.defines={},this.uniforms={},this.uniformsGroups=[],this.vertexShader=bE,this.fragmentShader=SE,this.linewidth=1,this.wireframe=!1,this.wireframeLinewidth=1,this.fog=!1,this.lights=!1,this.clipping=!1,this.forceSinglePass=!0,this.extensions={clipCullDistance:!1,multiDraw:!1},this.defaultAttributeValues={color:[1,1,1],uv:[0,0],uv1:[0,0]},this.index0AttributeName=void 0,this.uniformsNeedUpdate=!1,this.glslVersion=null,t!==void 0&&this.setValues(t)}copy(t){return super.copy(t),this.fragmentShader=t.fragmentShader,this.vertexShader=t.vertexShader,this.uniforms=Mo(t.uniforms),this.uniformsGroups=_E(t.uniformsGroups),this.defines=Object.assign({},t.defines),this.linewidth=t.linewidth,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.fog=t.fog,this.lights=t.lights,this.clipping=t.clipping,this.extensions=Object.assign({},t.extensions),this.glslVersion=t.glslVersion,this.defaultAttributeValues=Object.assign({},t.defaultAttributeValues),this.index0AttributeName=t.index0AttributeName,this.uniformsNeedUpdate=t.uniformsNeedUpdate,this}toJSON(t){let e=super.toJSON(t);e.glslVersion=this.glslVersion,e.uniforms={};for(let s in this.uniforms){let o=this.uniforms[s].value;o&&o.isTexture?e.uniforms[s]={type:"t",value:o.toJSON(t).uuid}:o&&o.isColor?e.uniforms[s]={type:"c",value:o.getHex()}:o&&o.isVector2?e.uniforms[s]={type:"v2",value:o.toArray()}:o&&o.isVector3?e.uniforms[s]={type:"v3",value:o.toArray()}:o&&o.isVector4?e.uniforms[s]={type:"v4",value:o.toArray()}:o&&o.isMatrix3?e.uniforms[s]={type:"m3",value:o.toArray()}:o&&o.isMatrix4?e.uniforms[s]={type:"m4",value:o.toArray()}:e.uniforms[s]={value:o}}Object.keys(this.defines).length>0&&(e.defines=this.defines),e.vertexShader=this.vertexShader,e.fragmentShader=this.fragmentShader,e.lights=this.lights,e.clipping=this.clipping;let n={};for(let s in this.extensions)this.extensions[s]===!0&&(n[s]=!0);return Object.keys(n).length>0&&(e.extensions=n),e}fromJSON(t,e){if(super.fromJSON(t,e),t.uniforms!==void 0)for(let n in t.uniforms){let s=t.uniforms[n];switch(this.uniforms[n]={},s.type){case"t":this.uniforms[n].value=e[s.value]||null;break;case"c":this.uniforms[n].value=new Le().setHex(s.value);break;case"v2":this.uniforms[n].value=new mt().fromArray(s.value);break;case"v3":this.uniforms[n].value=new B().fromArray(s.value);break;case"v4":this.uniforms[n].value=new nn().fromArray(s.value);break;case"m3":this.uniforms[n].value=new ge().fromArray(s.value);break;case"m4":this.uniforms[n].value=new en().fromArray(s.value);break;default:this.uniforms[n].value=s.value}}if(t.defines!==void 0&&(this.defines=t.defines),t.vertexShader!==void 0&&(this.vertexShader=t.vertexShader),t.fragmentShader!==void 0&&(this.fragmentShader=t.fragmentShader),t.glslVersion!==void 0&&(this.glslVersion=t.glslVersion),t.extensions!==void 0)for(let n in t.extensions)this.extensions[n]=t.extensions[n];return t.lights!==void 0&&(this.lights=t.lights),t.clipping!==void 0&&(this.clipping=t.clipping),this}},Xu=class extends fi{constructor(t){super(t),this.isRawShaderMaterial=!0,this.type="RawShaderMaterial"}};var qu=class extends Pr{constructor(t){super(),this.isMeshDepthMaterial=!0,this.type="MeshDepthMaterial",this.depthPacking=T_,this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.wireframe=!1,this.wireframeLinewidth=1,this.setValues(t)}copy(t){return super.copy(t),this.depthPacking=t.depthPacking,this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this}},Yu=class extends Pr{constructor(t){super(),this.isMeshDistanceMaterial=!0,this.type="MeshDistanceMaterial",this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.setValues(t)}copy(t){return super.copy(t),this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this}};function Sa(i,t){return!i||i.constructor===t?i:typeof t.BYTES_PER_ELEMENT=="number"?new t(i):Array.prototype.slice.call(i)}function vu(i){return i!==void 0&&i.inTangents!==void 0&&i.outTangents!==void 0}var kr=class{constructor(t,e,n,s){this.parameterPositions=t,this._cachedIndex=0,this.resultBuffer=s!==void 0?s:new e.constructor(n),this.sampleValues=e,this.valueSize=n,this.settings=null,this.DefaultSettings_={}}evaluate(t){let e=this.parameterPositions,n=this._cachedIndex,s=e[n],r=e[n-1];n:{t:{let o;e:{i:if(!(t<s)){for(let a=n+2;;){if(s===void 0){if(t<r)break i;return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}if(n===a)break;if(r=s,s=e[++n],t<s)break t}o=e.length;break e}if(!(t>=r)){let a=e[1];t<a&&(n=2,r=a);for(let l=n-2;;){if(r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(n===l)break;if(s=r,r=e[--n-1],t>=r)break t}o=n,n=0;break e}break n}for(;n<o;){let a=n+o>>>1;t<e[a]?o=a:n=a+1}if(s=e[n],r=e[n-1],r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(s===void 0)return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}this._cachedIndex=n,this.intervalChanged_(n,r,s)}return this.interpolate_(n,r,t,s)}getSettings_(){return this.settings||this.DefaultSettings_}copySampleValue_(t){let e=this.resultBuffer,n=this.sampleValues,s=this.valueSize,r=t*s;for(let o=0;o!==s;++o)e[o]=n[r+o];return e}interpolate_(){throw new Error("THREE.Interpolant: Call to abstract method.")}intervalChanged_(){}},Zu=class extends kr{constructor(t,e,n,s){super(t,e,n,s),this._weightPrev=-0,this._offsetPrev=-0,this._weightNext=-0,this._offsetNext=-0,this.DefaultSettings_={endingStart:Km,endingEnd:Km}}intervalChanged_(t,e,n){let s=this.parameterPositions,r=t-2,o=t+1,a=s[r],l=s[o];if(a===void 0)switch(this.getSettings_().endingStart){case jm:r=t,a=2*e-n;break;case Jm:r=s.length-2,a=e+s[r]-s[r+1];break;default:r=t,a=n}if(l===void 0)switch(this.getSettings_().endingEnd){case jm:o=t,l=2*n-e;break;case Jm:o=1,l=n+s[1]-s[0];break;default:o=t-1,l=e}let c=(n-e)*.5,h=this.valueSize;this._weightPrev=c/(e-a),this._weightNext=c/(l-n),this._offsetPrev=r*h,this._offsetNext=o*h}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this._offsetPrev,u=this._offsetNext,d=this._weightPrev,f=this._weightNext,p=(n-e)/(s-e),y=p*p,m=y*p,g=-d*m+2*d*y-d*p,v=(1+d)*m+(-1.5-2*d)*y+(-.5+d)*p+1,E=(-1-f)*m+(1.5+f)*y+.5*p,b=f*m-f*y;for(let R=0;R!==a;++R)r[R]=g*o[h+R]+v*o[c+R]+E*o[l+R]+b*o[u+R];return r}},Ku=class extends kr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=(n-e)/(s-e),u=1-h;for(let d=0;d!==a;++d)r[d]=o[c+d]*u+o[l+d]*h;return r}},ju=class extends kr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t){return this.copySampleValue_(t-1)}},Ju=class extends kr{interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this.inTangents,u=this.outTangents;if(!h||!u){let p=(n-e)/(s-e),y=1-p;for(let m=0;m!==a;++m)r[m]=o[c+m]*y+o[l+m]*p;return r}let d=a*2,f=t-1;for(let p=0;p!==a;++p){let y=o[c+p],m=o[l+p],g=f*d+p*2,v=u[g],E=u[g+1],b=t*d+p*2,R=h[b],T=h[b+1],x=wE(n,e,v,R,s);r[p]=X_(x,y,E,T,m)}return r}};function X_(i,t,e,n,s){let r=1-i;return r*r*r*t+3*r*r*i*e+3*r*i*i*n+i*i*i*s}function ME(i,t,e,n,s){let r=1-i;return 3*r*r*(e-t)+6*r*i*(n-e)+3*i*i*(s-n)}function wE(i,t,e,n,s){let r=(i-t)/(s-t);for(let o=0;o<8;o++){let a=X_(r,t,e,n,s)-i;if(Math.abs(a)<1e-10)break;let l=ME(r,t,e,n,s);if(Math.abs(l)<1e-10)break;r=Math.max(0,Math.min(1,r-a/l))}return r}var ki=class{constructor(t,e,n,s){if(t===void 0)throw new Error("THREE.KeyframeTrack: track name is undefined");if(e===void 0||e.length===0)throw new Error("THREE.KeyframeTrack: no keyframes in track named "+t);this.name=t,this.times=Sa(e,this.TimeBufferType),this.values=Sa(n,this.ValueBufferType),this.setInterpolation(s||this.DefaultInterpolation)}static toJSON(t){let e=t.constructor,n;if(e.toJSON!==this.toJSON)n=e.toJSON(t);else{n={name:t.name,times:Sa(t.times,Array),values:Sa(t.values,Array)};let s=t.getInterpolation();s!==t.DefaultInterpolation&&(n.interpolation=s),vu(t.settings)&&(n.settings={inTangents:Sa(t.settings.inTangents,Array),outTangents:Sa(t.settings.outTangents,Array)})}return n.type=t.ValueTypeName,n}InterpolantFactoryMethodDiscrete(t){return new ju(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodLinear(t){return new Ku(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodSmooth(t){return new Zu(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodBezier(t){let e=new Ju(this.times,this.values,this.getValueSize(),t);return this.settings&&(e.inTangents=this.settings.inTangents,e.outTangents=this.settings.outTangents),e}setInterpolation(t){let e;switch(t){case Vl:e=this.InterpolantFactoryMethodDiscrete;break;case Nu:e=this.InterpolantFactoryMethodLinear;break;case Mu:e=this.InterpolantFactoryMethodSmooth;break;case Zm:e=this.InterpolantFactoryMethodBezier;break}if(e===void 0){let n="unsupported interpolation for "+this.ValueTypeName+" keyframe track named "+this.name;if(this.createInterpolant===void 0)if(t!==this.DefaultInterpolation)this.setInterpolation(this.DefaultInterpolation);else throw new Error(n);return ce("KeyframeTrack:",n),this}return this.createInterpolant=e,this}getInterpolation(){switch(this.createInterpolant){case this.InterpolantFactoryMethodDiscrete:return Vl;case this.InterpolantFactoryMethodLinear:return Nu;case this.InterpolantFactoryMethodSmooth:return Mu;case this.InterpolantFactoryMethodBezier:return Zm}}getValueSize(){return this.values.length/this.times.length}shift(t){if(t!==0){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]+=t;vu(this.settings)&&(t_(this.settings.inTangents,t),t_(this.settings.outTangents,t))}return this}scale(t){if(t!==1){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]*=t;vu(this.settings)&&(e_(this.settings.inTangents,t),e_(this.settings.outTangents,t))}return this}trim(t,e){let n=this.times,s=n.length,r=0,o=s-1;for(;r!==s&&n[r]<t;)++r;for(;o!==-1&&n[o]>e;)--o;if(++o,r!==0||o!==s){r>=o&&(o=Math.max(o,1),r=o-1);let a=this.getValueSize();this.times=n.slice(r,o),this.values=this.values.slice(r*a,o*a)}return this}validate(){let t=!0,e=this.getValueSize();e-Math.floor(e)!==0&&(le("KeyframeTrack: Invalid value size in track.",this),t=!1);let n=this.times,s=this.values,r=n.length;r===0&&(le("KeyframeTrack: Track is empty.",this),t=!1);let o=null;for(let a=0;a!==r;a++){let l=n[a];if(typeof l=="number"&&isNaN(l)){le("KeyframeTrack: Time is not a valid number.",this,a,l),t=!1;break}if(o!==null&&o>l){le("KeyframeTrack: Out of order keys.",this,a,l,o),t=!1;break}o=l}if(s!==void 0&&d1(s))for(let a=0,l=s.length;a!==l;++a){let c=s[a];if(isNaN(c)){le("KeyframeTrack: Value is not a valid number.",this,a,c),t=!1;break}}return t}optimize(){let t=this.times.slice(),e=this.values.slice(),n=this.getValueSize(),s=this.getInterpolation()===Mu,r=t.length-1,o=1;for(let a=1;a<r;++a){let l=!1,c=t[a],h=t[a+1];if(c!==h&&(a!==1||c!==t[0]))if(s)l=!0;else{let u=a*n,d=u-n,f=u+n;for(let p=0;p!==n;++p){let y=e[u+p];if(y!==e[d+p]||y!==e[f+p]){l=!0;break}}}if(l){if(a!==o){t[o]=t[a];let u=a*n,d=o*n;for(let f=0;f!==n;++f)e[d+f]=e[u+f]}++o}}if(r>0){t[o]=t[r];for(let a=r*n,l=o*n,c=0;c!==n;++c)e[l+c]=e[a+c];++o}return o!==t.length?(this.times=t.slice(0,o),this.values=e.slice(0,o*n)):(this.times=t,this.values=e),this}clone(){let t=this.times.slice(),e=this.values.slice(),n=this.constructor,s=new n(this.name,t,e);return s.createInterpolant=this.createInterpolant,vu(this.settings)&&(s.settings={inTangents:this.settings.inTangents.slice(),outTangents:this.settings.outTangents.slice()}),s}};function t_(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]+=t}function e_(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]*=t}ki.prototype.ValueTypeName="";ki.prototype.TimeBufferType=Float32Array;ki.prototype.ValueBufferType=Float32Array;ki.prototype.DefaultInterpolation=Nu;var Nr=class extends ki{constructor(t,e,n){super(t,e,n)}};Nr.prototype.ValueTypeName="bool";Nr.prototype.ValueBufferType=Array;Nr.prototype.DefaultInterpolation=Vl;Nr.prototype.InterpolantFactoryMethodLinear=void 0;Nr.prototype.InterpolantFactoryMethodSmooth=void 0;var Qu=class extends ki{constructor(t,e,n,s){super(t,e,n,s)}};Qu.prototype.ValueTypeName="color";var td=class extends ki{constructor(t,e,n,s){super(t,e,n,s)}};td.prototype.ValueTypeName="number";var ed=class extends kr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=(n-e)/(s-e),c=t*a;for(let h=c+a;c!==h;c+=4)Pi.slerpFlat(r,0,o,c-a,o,c,l);return r}},mc=class extends ki{constructor(t,e,n,s){super(t,e,n,s)}InterpolantFactoryMethodLinear(t){return new ed(this.times,this.values,this.getValueSize(),t)}};mc.prototype.ValueTypeName="quaternion";mc.prototype.InterpolantFactoryMethodSmooth=void 0;var Dr=class extends ki{constructor(t,e,n){super(t,e,n)}};Dr.prototype.ValueTypeName="string";Dr.prototype.ValueBufferType=Array;Dr.prototype.DefaultInterpolation=Vl;Dr.prototype.InterpolantFactoryMethodLinear=void 0;Dr.prototype.InterpolantFactoryMethodSmooth=void 0;var nd=class extends ki{constructor(t,e,n,s){super(t,e,n,s)}};nd.prototype.ValueTypeName="vector";var id=class{constructor(t,e,n){let s=this,r=!1,o=0,a=0,l,c=[];this.onStart=void 0,this.onLoad=t,this.onProgress=e,this.onError=n,this._abortController=null,this.itemStart=function(h){a++,r===!1&&s.onStart!==void 0&&s.onStart(h,o,a),r=!0},this.itemEnd=function(h){o++,s.onProgress!==void 0&&s.onProgress(h,o,a),o===a&&(r=!1,s.onLoad!==void 0&&s.onLoad())},this.itemError=function(h){s.onError!==void 0&&s.onError(h)},this.resolveURL=function(h){return h=h.normalize("NFC"),l?l(h):h},this.setURLModifier=function(h){return l=h,this},this.addHandler=function(h,u){return c.push(h,u),this},this.removeHandler=function(h){let u=c.indexOf(h);return u!==-1&&c.splice(u,2),this},this.getHandler=function(h){for(let u=0,d=c.length;u<d;u+=2){let f=c[u],p=c[u+1];if(f.global&&(f.lastIndex=0),f.test(h))return p}return null},this.abort=function(){return this.abortController.abort(),this._abortController=null,this}}get abortController(){return this._abortController||(this._abortController=new AbortController),this._abortController}},q_=new id,sd=class{constructor(t){this.manager=t!==void 0?t:q_,this.crossOrigin="anonymous",this.withCredentials=!1,this.path="",this.resourcePath="",this.requestHeader={},this.priority="auto",this.cache="default",typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}load(){}loadAsync(t,e){let n=this;return new Promise(function(s,r){n.load(t,s,e,r)})}parse(){}setCrossOrigin(t){return this.crossOrigin=t,this}setWithCredentials(t){return this.withCredentials=t,this}setPath(t){return this.path=t,this}setResourcePath(t){return this.resourcePath=t,this}setRequestHeader(t){return this.requestHeader=t,this}setPriority(t){return this.priority=t,this}setCache(t){return this.cache=t,this}abort(){return this}};sd.DEFAULT_MATERIAL_NAME="__DEFAULT";var _u=new B,bu=new Pi,Is=new B,gc=class extends hs{constructor(){super(),this.isCamera=!0,this.type="Camera",this.matrixWorldInverse=new en,this.projectionMatrix=new en,this.projectionMatrixInverse=new en,this.coordinateSystem=qi,this._reversedDepth=!1}get reversedDepth(){return this._reversedDepth}copy(t,e){return super.copy(t,e),this.matrixWorldInverse.copy(t.matrixWorldInverse),this.projectionMatrix.copy(t.projectionMatrix),this.projectionMatrixInverse.copy(t.projectionMatrixInverse),this.coordinateSystem=t.coordinateSystem,this}getWorldDirection(t){return super.getWorldDirection(t).negate()}updateMatrixWorld(t){super.updateMatrixWorld(t),this.matrixWorld.decompose(_u,bu,Is),Is.x===1&&Is.y===1&&Is.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(_u,bu,Is.set(1,1,1)).invert()}updateWorldMatrix(t,e,n=!1){let s=super.updateWorldMatrix(t,e,n);return this.matrixWorld.decompose(_u,bu,Is),Is.x===1&&Is.y===1&&Is.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(_u,bu,Is.set(1,1,1)).invert(),s}clone(){return new this.constructor().copy(this)}},Cr=new B,n_=new mt,i_=new mt,ci=class extends gc{constructor(t=50,e=1,n=.1,s=2e3){super(),this.isPerspectiveCamera=!0,this.type="PerspectiveCamera",this.fov=t,this.zoom=1,this.near=n,this.far=s,this.focus=10,this.aspect=e,this.view=null,this.filmGauge=35,this.filmOffset=0,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.fov=t.fov,this.zoom=t.zoom,this.near=t.near,this.far=t.far,this.focus=t.focus,this.aspect=t.aspect,this.view=t.view===null?null:Object.assign({},t.view),this.filmGauge=t.filmGauge,this.filmOffset=t.filmOffset,this}setFocalLength(t){let e=.5*this.getFilmHeight()/t;this.fov=Ra*2*Math.atan(e),this.updateProjectionMatrix()}getFocalLength(){let t=Math.tan(Ta*.5*this.fov);return .5*this.getFilmHeight()/t}getEffectiveFOV(){return Ra*2*Math.atan(Math.tan(Ta*.5*this.fov)/this.zoom)}getFilmWidth(){return this.filmGauge*Math.min(this.aspect,1)}getFilmHeight(){return this.filmGauge/Math.max(this.aspect,1)}getViewBounds(t,e,n){Cr.set(-1,-1,.5).applyMatrix4(this.projectionMatrixInverse),e.set(Cr.x,Cr.y).multiplyScalar(-t/Cr.z),Cr.set(1,1,.5).applyMatrix4(this.projectionMatrixInverse),n.set(Cr.x,Cr.y).multiplyScalar(-t/Cr.z)}getViewSize(t,e){return this.getViewBounds(t,n_,i_),e.subVectors(i_,n_)}setViewOffset(t,e,n,s,r,o){this.aspect=t/e,this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=this.near,e=t*Math.tan(Ta*.5*this.fov)/this.zoom,n=2*e,s=this.aspect*n,r=-.5*s,o=this.view;if(this.view!==null&&this.view.enabled){let l=o.fullWidth,c=o.fullHeight;r+=o.offsetX*s/l,e-=o.offsetY*n/c,s*=o.width/l,n*=o.height/c}let a=this.filmOffset;a!==0&&(r+=t*a/this.getFilmWidth()),this.projectionMatrix.makePerspective(r,r+s,e,e-n,t,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.fov=this.fov,e.object.zoom=this.zoom,e.object.near=this.near,e.object.far=this.far,e.object.focus=this.focus,e.object.aspect=this.aspect,this.view!==null&&(e.object.view=Object.assign({},this.view)),e.object.filmGauge=this.filmGauge,e.object.filmOffset=this.filmOffset,e}};var ds=class extends gc{constructor(t=-1,e=1,n=1,s=-1,r=.1,o=2e3){super(),this.isOrthographicCamera=!0,this.type="OrthographicCamera",this.zoom=1,this.view=null,this.left=t,this.right=e,this.top=n,this.bottom=s,this.near=r,this.far=o,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.left=t.left,this.right=t.right,this.top=t.top,this.bottom=t.bottom,this.near=t.near,this.far=t.far,this.zoom=t.zoom,this.view=t.view===null?null:Object.assign({},t.view),this}setViewOffset(t,e,n,s,r,o){this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=(this.right-this.left)/(2*this.zoom),e=(this.top-this.bottom)/(2*this.zoom),n=(this.right+this.left)/2,s=(this.top+this.bottom)/2,r=n-t,o=n+t,a=s+e,l=s-e;if(this.view!==null&&this.view.enabled){let c=(this.right-this.left)/this.view.fullWidth/this.zoom,h=(this.top-this.bottom)/this.view.fullHeight/this.zoom;r+=c*this.view.offsetX,o=r+c*this.view.width,a-=h*this.view.offsetY,l=a-h*this.view.height}this.projectionMatrix.makeOrthographic(r,o,a,l,this.near,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.zoom=this.zoom,e.object.left=this.left,e.object.right=this.right,e.object.top=this.top,e.object.bottom=this.bottom,e.object.near=this.near,e.object.far=this.far,this.view!==null&&(e.object.view=Object.assign({},this.view)),e}};var Ma=-90,wa=1,Fa=class extends hs{constructor(t,e,n){super(),this.type="CubeCamera",this.renderTarget=n,this.coordinateSystem=null,this.activeMipmapLevel=0;let s=new ci(Ma,wa,t,e);s.layers=this.layers,this.add(s);let r=new ci(Ma,wa,t,e);r.layers=this.layers,this.add(r);let o=new ci(Ma,wa,t,e);o.layers=this.layers,this.add(o);let a=new ci(Ma,wa,t,e);a.layers=this.layers,this.add(a);let l=new ci(Ma,wa,t,e);l.layers=this.layers,this.add(l);let c=new ci(Ma,wa,t,e);c.layers=this.layers,this.add(c)}updateCoordinateSystem(){let t=this.coordinateSystem,e=this.children.concat(),[n,s,r,o,a,l]=e;for(let c of e)this.remove(c);if(t===qi)n.up.set(0,1,0),n.lookAt(1,0,0),s.up.set(0,1,0),s.lookAt(-1,0,0),r.up.set(0,0,-1),r.lookAt(0,1,0),o.up.set(0,0,1),o.lookAt(0,-1,0),a.up.set(0,1,0),a.lookAt(0,0,1),l.up.set(0,1,0),l.lookAt(0,0,-1);else if(t===Xl)n.up.set(0,-1,0),n.lookAt(-1,0,0),s.up.set(0,-1,0),s.lookAt(1,0,0),r.up.set(0,0,1),r.lookAt(0,1,0),o.up.set(0,0,-1),o.lookAt(0,-1,0),a.up.set(0,-1,0),a.lookAt(0,0,1),l.up.set(0,-1,0),l.lookAt(0,0,-1);else throw new Error("THREE.CubeCamera.updateCoordinateSystem(): Invalid coordinate system: "+t);for(let c of e)this.add(c),c.updateMatrixWorld()}update(t,e){this.parent===null&&this.updateMatrixWorld();let{renderTarget:n,activeMipmapLevel:s}=this;this.coordinateSystem!==t.coordinateSystem&&(this.coordinateSystem=t.coordinateSystem,this.updateCoordinateSystem());let[r,o,a,l,c,h]=this.children,u=t.getRenderTarget(),d=t.getActiveCubeFace(),f=t.getActiveMipmapLevel(),p=t.xr.enabled;t.xr.enabled=!1;let y=n.texture.mipmapsAutoUpdate;n.texture.mipmapsAutoUpdate=!1;let m=!1;t.isWebGLRenderer===!0?m=t.state.buffers.depth.getReversed():m=t.reversedDepthBuffer,t.setRenderTarget(n,0,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,r),t.setRenderTarget(n,1,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,o),t.setRenderTarget(n,2,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,a),t.setRenderTarget(n,3,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,l),t.setRenderTarget(n,4,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,c),n.texture.mipmapsAutoUpdate=y,t.setRenderTarget(n,5,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,h),t.setRenderTarget(u,d,f),t.xr.enabled=p,n.texture.needsPMREMUpdate=!0}},rd=class extends ci{constructor(t=[]){super(),this.isArrayCamera=!0,this.isMultiViewCamera=!1,this.cameras=t,this.perCameraFrustumCulled=!1}};var Ug="\\[\\]\\.:\\/",TE=new RegExp("["+Ug+"]","g"),Fg="[^"+Ug+"]",EE="[^"+Ug.replace("\\.","")+"]",AE=/((?:WC+[\/:])*)/.source.replace("WC",Fg),CE=/(WCOD+)?/.source.replace("WCOD",EE),RE=/(?:\.(WC+)(?:\[(.+)\])?)?/.source.replace("WC",Fg),PE=/\.(WC+)(?:\[(.+)\])?/.source.replace("WC",Fg),IE=new RegExp("^"+AE+CE+RE+PE+"$"),LE=["material","materials","bones","map"],Su=["__proto__","constructor","prototype"],sg=class{constructor(t,e,n){let s=n||hn.parseTrackName(e);this._targetGroup=t,this._bindings=t.subscribe_(e,s)}getValue(t,e){this.bind();let n=this._targetGroup.nCachedObjects_,s=this._bindings[n];s!==void 0&&s.getValue(t,e)}setValue(t,e){let n=this._bindings;for(let s=this._targetGroup.nCachedObjects_,r=n.length;s!==r;++s)n[s].setValue(t,e)}bind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].bind()}unbind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].unbind()}},hn=class i{constructor(t,e,n){this.path=e,this.parsedPath=n||i.parseTrackName(e),this.node=i.findNode(t,this.parsedPath.nodeName),this.rootNode=t,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}static create(t,e,n){return t&&t.isAnimationObjectGroup?new i.Composite(t,e,n):new i(t,e,n)}static sanitizeNodeName(t){return t.replace(/\s/g,"_").replace(TE,"")}static parseTrackName(t){let e=IE.exec(t);if(e===null)throw new Error("THREE.PropertyBinding: Cannot parse trackName: "+t);let n={nodeName:e[2],objectName:e[3],objectIndex:e[4],propertyName:e[5],propertyIndex:e[6]},s=n.nodeName&&n.nodeName.lastIndexOf(".");if(s!==void 0&&s!==-1){let r=n.nodeName.substring(s+1);LE.indexOf(r)!==-1&&(n.nodeName=n.nodeName.substring(0,s),n.objectName=r)}if(n.propertyName===null||n.propertyName.length===0)throw new Error("THREE.PropertyBinding: can not parse propertyName from trackName: "+t);return n}static findNode(t,e){if(e===void 0||e===""||e==="."||e===-1||e===t.name||e===t.uuid)return t;if(t.skeleton){let n=t.skeleton.getBoneByName(e);if(n!==void 0)return n}if(t.children){let n=function(r){for(let o=0;o<r.length;o++){let a=r[o];if(a.name===e||a.uuid===e)return a;let l=n(a.children);if(l)return l}return null},s=n(t.children);if(s)return s}return null}_getValue_unavailable(){}_setValue_unavailable(){}_getValue_direct(t,e){t[e]=this.targetObject[this.propertyName]}_getValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)t[e++]=n[s]}_getValue_arrayElement(t,e){t[e]=this.resolvedProperty[this.propertyIndex]}_getValue_toArray(t,e){this.resolvedProperty.toArray(t,e)}_setValue_direct(t,e){this.targetObject[this.propertyName]=t[e]}_setValue_direct_setNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.needsUpdate=!0}_setValue_direct_setMatrixWorldNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++]}_setValue_array_setNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.needsUpdate=!0}_setValue_array_setMatrixWorldNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_arrayElement(t,e){this.resolvedProperty[this.propertyIndex]=t[e]}_setValue_arrayElement_setNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.needsUpdate=!0}_setValue_arrayElement_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_fromArray(t,e){this.resolvedProperty.fromArray(t,e)}_setValue_fromArray_setNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.needsUpdate=!0}_setValue_fromArray_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.matrixWorldNeedsUpdate=!0}_getValue_unbound(t,e){this.bind(),this.getValue(t,e)}_setValue_unbound(t,e){this.bind(),this.setValue(t,e)}bind(){let t=this.node,e=this.parsedPath,n=e.objectName,s=e.propertyName,r=e.propertyIndex;if(t||(t=i.findNode(this.rootNode,e.nodeName),this.node=t),this.getValue=this._getValue_unavailable,this.setValue=this._setValue_unavailable,!t){ce("PropertyBinding: No target node found for track: "+this.path+".");return}if(Su.includes(n)||Su.includes(e.objectIndex)||Su.includes(s)||Su.includes(r)){le("PropertyBinding: Can not bind to unsafe property for track: "+this.path+".");return}if(n){let c=e.objectIndex;switch(n){case"materials":if(!t.material){le("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.materials){le("PropertyBinding: Can not bind to material.materials as node.material does not have a materials array.",this);return}t=t.material.materials;break;case"bones":if(!t.skeleton){le("PropertyBinding: Can not bind to bones as node does not have a skeleton.",this);return}t=t.skeleton.bones;for(let h=0;h<t.length;h++)if(t[h].name===c){c=h;break}break;case"map":if("map"in t){t=t.map;break}if(!t.material){le("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.map){le("PropertyBinding: Can not bind to material.map as node.material does not have a map.",this);return}t=t.material.map;break;default:if(t[n]===void 0){le("PropertyBinding: Can not bind to objectName of node undefined.",this);return}t=t[n]}if(c!==void 0){if(t[c]===void 0){le("PropertyBinding: Trying to bind to objectIndex of objectName, but is undefined.",this,t);return}t=t[c]}}let o=t[s];if(o===void 0){let c=e.nodeName;le("PropertyBinding: Trying to update property for track: "+c+"."+s+" but it wasn't found.",t);return}let a=this.Versioning.None;this.targetObject=t,t.isMaterial===!0?a=this.Versioning.NeedsUpdate:t.isObject3D===!0&&(a=this.Versioning.MatrixWorldNeedsUpdate);let l=this.BindingType.Direct;if(r!==void 0){if(s==="morphTargetInfluences"){if(!t.geometry){le("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.",this);return}if(!t.geometry.morphAttributes){le("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.morphAttributes.",this);return}t.morphTargetDictionary[r]!==void 0&&(r=t.morphTargetDictionary[r])}if(o[r]===void 0){le("PropertyBinding: Trying to update property index for track: "+this.path+" but it wasn't found.",t);return}l=this.BindingType.ArrayElement,this.resolvedProperty=o,this.propertyIndex=r}else o.fromArray!==void 0&&o.toArray!==void 0?(l=this.BindingType.HasFromToArray,this.resolvedProperty=o):Array.isArray(o)?(l=this.BindingType.EntireArray,this.resolvedProperty=o):this.propertyName=s;this.getValue=this.GetterByBindingType[l],this.setValue=this.SetterByBindingTypeAndVersioning[l][a]}unbind(){this.node=null,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}};hn.Composite=sg;hn.prototype.BindingType={Direct:0,EntireArray:1,ArrayElement:2,HasFromToArray:3};hn.prototype.Versioning={None:0,NeedsUpdate:1,MatrixWorldNeedsUpdate:2};hn.prototype.GetterByBindingType=[hn.prototype._getValue_direct,hn.prototype._getValue_array,hn.prototype._getValue_arrayElement,hn.prototype._getValue_toArray];hn.prototype.SetterByBindingTypeAndVersioning=[[hn.prototype._setValue_direct,hn.prototype._setValue_direct_setNeedsUpdate,hn.prototype._setValue_direct_setMatrixWorldNeedsUpdate],[hn.prototype._setValue_array,hn.prototype._setValue_array_setNeedsUpdate,hn.prototype._setValue_array_setMatrixWorldNeedsUpdate],[hn.prototype._setValue_arrayElement,hn.prototype._setValue_arrayElement_setNeedsUpdate,hn.prototype._setValue_arrayElement_setMatrixWorldNeedsUpdate],[hn.prototype._setValue_fromArray,hn.prototype._setValue_fromArray_setNeedsUpdate,hn.prototype._setValue_fromArray_setMatrixWorldNeedsUpdate]];var wN=new Float32Array(1);var Ba=class{constructor(t=1,e=0,n=0){this.radius=t,this.phi=e,this.theta=n}set(t,e,n){return this.radius=t,this.phi=e,this.theta=n,this}copy(t){return this.radius=t.radius,this.phi=t.phi,this.theta=t.theta,this}makeSafe(){return this.phi=_e(this.phi,1e-6,Math.PI-1e-6),this}setFromVector3(t){return this.setFromCartesianCoords(t.x,t.y,t.z)}setFromCartesianCoords(t,e,n){return this.radius=Math.sqrt(t*t+e*e+n*n),this.radius===0?(this.theta=0,this.phi=0):(this.theta=Math.atan2(t,n),this.phi=Math.acos(_e(e/this.radius,-1,1))),this}clone(){return new this.constructor().copy(this)}};var rg=class{static{this.prototype.isMatrix2=!0}constructor(t,e,n,s){this.elements=[1,0,0,1],t!==void 0&&this.set(t,e,n,s)}identity(){return this.set(1,0,0,1),this}fromArray(t,e=0){for(let n=0;n<4;n++)this.elements[n]=t[n+e];return this}set(t,e,n,s){let r=this.elements;return r[0]=t,r[2]=e,r[1]=n,r[3]=s,this}};var yc=class extends cs{constructor(t,e=null){super(),this.object=t,this.domElement=e,this.enabled=!0,this.state=-1,this.keys={},this.mouseButtons={LEFT:null,MIDDLE:null,RIGHT:null},this.touches={ONE:null,TWO:null}}connect(t){this.domElement!==null&&this.disconnect(),this.domElement=t}disconnect(){}dispose(){}update(){}};function Bg(i,t,e,n){let s=kE(n);switch(e){case Tg:return i*t;case Sc:return i*t/s.components*s.byteLength;case fd:return i*t/s.components*s.byteLength;case Fr:return i*t*2/s.components*s.byteLength;case pd:return i*t*2/s.components*s.byteLength;case Eg:return i*t*3/s.components*s.byteLength;case ms:return i*t*4/s.components*s.byteLength;case md:return i*t*4/s.components*s.byteLength;case Mc:case wc:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case Tc:case Ec:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case yd:case vd:return Math.max(i,16)*Math.max(t,8)/4;case gd:case xd:return Math.max(i,8)*Math.max(t,8)/2;case _d:case bd:case Md:case wd:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case Sd:case Ac:case Td:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Ed:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Ad:return Math.floor((i+4)/5)*Math.floor((t+3)/4)*16;case Cd:return Math.floor((i+4)/5)*Math.floor((t+4)/5)*16;case Rd:return Math.floor((i+5)/6)*Math.floor((t+4)/5)*16;case Pd:return Math.floor((i+5)/6)*Math.floor((t+5)/6)*16;case Id:return Math.floor((i+7)/8)*Math.floor((t+4)/5)*16;case Ld:return Math.floor((i+7)/8)*Math.floor((t+5)/6)*16;case kd:return Math.floor((i+7)/8)*Math.floor((t+7)/8)*16;case Nd:return Math.floor((i+9)/10)*Math.floor((t+4)/5)*16;case Dd:return Math.floor((i+9)/10)*Math.floor((t+5)/6)*16;case Od:return Math.floor((i+9)/10)*Math.floor((t+7)/8)*16;case Ud:return Math.floor((i+9)/10)*Math.floor((t+9)/10)*16;case Fd:return Math.floor((i+11)/12)*Math.floor((t+9)/10)*16;case Bd:return Math.floor((i+11)/12)*Math.floor((t+11)/12)*16;case zd:case Hd:case Gd:return Math.ceil(i/4)*Math.ceil(t/4)*16;case Vd:case Wd:return Math.ceil(i/4)*Math.ceil(t/4)*8;case Cc:case $d:return Math.ceil(i/4)*Math.ceil(t/4)*16}throw new Error(`Unable to determine texture byte length for ${e} format.`)}function kE(i){switch(i){case Di:case bg:return{byteLength:1,components:1};case Ga:case Sg:case ps:return{byteLength:2,components:1};case ud:case dd:return{byteLength:2,components:4};case fs:case hd:case pi:return{byteLength:4,components:1};case Mg:case wg:return{byteLength:4,components:3}}throw new Error(`THREE.TextureUtils: Unknown texture type ${i}.`)}typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("register",{detail:{revision:"188"}}));typeof window<"u"&&(window.__THREE__?ce("WARNING: Multiple instances of Three.js being imported."):window.__THREE__="188");function mb(){let i=null,t=!1,e=null,n=null;function s(r,o){n=i.requestAnimationFrame(s),e(r,o)}return{start:function(){t!==!0&&e!==null&&i!==null&&(n=i.requestAnimationFrame(s),t=!0)},stop:function(){i!==null&&i.cancelAnimationFrame(n),t=!1},setAnimationLoop:function(r){e=r},setContext:function(r){i=r}}}function HE(i){let t=new WeakMap;function e(l,c){let h=l.array,u=l.usage,d=h.byteLength,f=i.createBuffer();i.bindBuffer(c,f),i.bufferData(c,h,u),l.onUploadCallback();let p;if(h instanceof Float32Array)p=i.FLOAT;else if(typeof Float16Array<"u"&&h instanceof Float16Array)p=i.HALF_FLOAT;else if(h instanceof Uint16Array)p=i.UNSIGNED_SHORT;else if(h instanceof Int16Array)p=i.SHORT;else if(h instanceof Uint32Array)p=i.UNSIGNED_INT;else if(h instanceof Int32Array)p=i.INT;else if(h instanceof Int8Array)p=i.BYTE;else if(h instanceof Uint8Array)p=i.UNSIGNED_BYTE;else if(h instanceof Uint8ClampedArray)p=i.UNSIGNED_BYTE;else throw new Error("THREE.WebGLAttributes: Unsupported buffer data format: "+h);return{buffer:f,type:p,bytesPerElement:h.BYTES_PER_ELEMENT,version:l.version,size:d}}function n(l,c,h){let u=c.array,d=c.updateRanges;if(i.bindBuffer(h,l),d.length===0)i.bufferSubData(h,0,u);else{d.sort(s);let f=0;for(let p=1;p<d.length;p++){let y=d[f],m=d[p];m.start<=y.start+y.count+1?y.count=Math.max(y.count,m.start+m.count-y.start):(++f,d[f]=m)}d.length=f+1;for(let p=0,y=d.length;p<y;p++){let m=d[p];i.bufferSubData(h,m.start*u.BYTES_PER_ELEMENT,u,m.start,m.count)}c.clearUpdateRanges()}c.onUploadCallback()}function s(l,c){return l.start-c.start}function r(l){return l.isInterleavedBufferAttribute&&(l=l.data),t.get(l)}function o(l){l.isInterleavedBufferAttribute&&(l=l.data);let c=t.get(l);c&&(i.deleteBuffer(c.buffer),t.delete(l))}function a(l,c){if(l.isInterleavedBufferAttribute&&(l=l.data),l.isGLBufferAttribute){let u=t.get(l);(!u||u.version<l.version)&&t.set(l,{buffer:l.buffer,type:l.type,bytesPerElement:l.elementSize,version:l.version});return}let h=t.get(l);if(h===void 0)t.set(l,e(l,c));else if(h.version<l.version){if(h.size!==l.array.byteLength)throw new Error("THREE.WebGLAttributes: The size of the buffer attribute's array buffer does not match the original size. Resizing buffer attributes is not supported.");n(h.buffer,l,c),h.version=l.version}}return{get:r,remove:o,update:a}}var GE=`#ifdef USE_ALPHAHASH
	if ( diffuseColor.a < getAlphaHashThreshold( vPosition ) ) discard;
#endif`,VE=`#ifdef USE_ALPHAHASH
	const float ALPHA_HASH_SCALE = 0.05;
	float hash2D( vec2 value ) {
		return fract( 1.0e4 * sin( 17.0 * value.x + 0.1 * value.y ) * ( 0.1 + abs( sin( 13.0 * value.y + value.x ) ) ) );
	}
	float hash3D( vec3 value ) {
		return hash2D( vec2( hash2D( value.xy ), value.z ) );
	}
	float getAlphaHashThreshold( vec3 position ) {
		float maxDeriv = max(
			length( dFdx( position.xyz ) ),
			length( dFdy( position.xyz ) )
		);
		float pixScale = 1.0 / ( ALPHA_HASH_SCALE * maxDeriv );
		vec2 pixScales = vec2(
			exp2( floor( log2( pixScale ) ) ),
			exp2( ceil( log2( pixScale ) ) )
		);
		vec2 alpha = vec2(
			hash3D( floor( pixScales.x * position.xyz ) ),
			hash3D( floor( pixScales.y * position.xyz ) )
		);
		float lerpFactor = fract( log2( pixScale ) );
		float x = ( 1.0 - lerpFactor ) * alpha.x + lerpFactor * alpha.y;
		float a = min( lerpFactor, 1.0 - lerpFactor );
		vec3 cases = vec3(
			x * x / ( 2.0 * a * ( 1.0 - a ) ),
			( x - 0.5 * a ) / ( 1.0 - a ),
			1.0 - ( ( 1.0 - x ) * ( 1.0 - x ) / ( 2.0 * a * ( 1.0 - a ) ) )
		);
		float threshold = ( x < ( 1.0 - a ) )
			? ( ( x < a ) ? cases.x : cases.y )
			: cases.z;
		return clamp( threshold , 1.0e-6, 1.0 );
	}
#endif`,WE=`#ifdef USE_ALPHAMAP
	diffuseColor.a *= texture2D( alphaMap, vAlphaMapUv ).g;
#endif`,$E=`#ifdef USE_ALPHAMAP
	uniform sampler2D alphaMap;
#endif`,XE=`#ifdef USE_ALPHATEST
	#ifdef ALPHA_TO_COVERAGE
	diffuseColor.a = smoothstep( alphaTest, alphaTest + fwidth( diffuseColor.a ), diffuseColor.a );
	if ( diffuseColor.a == 0.0 ) discard;
	#else
	if ( diffuseColor.a < alphaTest ) discard;
	#endif
#endif`,qE=`#ifdef USE_ALPHATEST
	uniform float alphaTest;
#endif`,YE=`#ifdef USE_AOMAP
	float ambientOcclusion = ( texture2D( aoMap, vAoMapUv ).r - 1.0 ) * aoMapIntensity + 1.0;
	#if defined( STANDARD )
		reflectedLight.indirectDiffuse *= computeMultiBounceOcclusion( ambientOcclusion, material.diffuseContribution );
	#else
		reflectedLight.indirectDiffuse *= ambientOcclusion;
	#endif
	#if defined( USE_CLEARCOAT ) 
		clearcoatSpecularIndirect *= computeSpecularOcclusion( saturate( dot( geometryClearcoatNormal, geometryViewDir ) ), ambientOcclusion, material.clearcoatRoughness );
	#endif
	#if defined( USE_SHEEN ) 
		sheenSpecularIndirect *= ambientOcclusion;
	#endif
	#if defined( STANDARD )
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		float specularOcclusion = computeSpecularOcclusion( dotNV, ambientOcclusion, material.roughness );
		reflectedLight.indirectSpecular *= computeMultiBounceOcclusion( specularOcclusion, material.specularColorBlended );
	#endif
#endif`,ZE=`#ifdef USE_AOMAP
	uniform sampler2D aoMap;
	uniform float aoMapIntensity;
#endif`,KE=`#ifdef USE_BATCHING
	#if ! defined( GL_ANGLE_multi_draw )
	#define gl_DrawID _gl_DrawID
	uniform int _gl_DrawID;
	#endif
	uniform highp sampler2D batchingTexture;
	uniform highp usampler2D batchingIdTexture;
	mat4 getBatchingMatrix( const in float i ) {
		int size = textureSize( batchingTexture, 0 ).x;
		int j = int( i ) * 4;
		int x = j % size;
		int y = j / size;
		vec4 v1 = texelFetch( batchingTexture, ivec2( x, y ), 0 );
		vec4 v2 = texelFetch( batchingTexture, ivec2( x + 1, y ), 0 );
		vec4 v3 = texelFetch( batchingTexture, ivec2( x + 2, y ), 0 );
		vec4 v4 = texelFetch( batchingTexture, ivec2( x + 3, y ), 0 );
		return mat4( v1, v2, v3, v4 );
	}
	float getIndirectIndex( const in int i ) {
		int size = textureSize( batchingIdTexture, 0 ).x;
		int x = i % size;
		int y = i / size;
		return float( texelFetch( batchingIdTexture, ivec2( x, y ), 0 ).r );
	}
#endif
#ifdef USE_BATCHING_COLOR
	uniform sampler2D batchingColorTexture;
	vec4 getBatchingColor( const in float i ) {
		int size = textureSize( batchingColorTexture, 0 ).x;
		int j = int( i );
		int x = j % size;
		int y = j / size;
		return texelFetch( batchingColorTexture, ivec2( x, y ), 0 );
	}
#endif`,jE=`#ifdef USE_BATCHING
	mat4 batchingMatrix = getBatchingMatrix( getIndirectIndex( gl_DrawID ) );
#endif`,JE=`vec3 transformed = vec3( position );
#ifdef USE_ALPHAHASH
	vPosition = vec3( position );
#endif`,QE=`vec3 objectNormal = vec3( normal );
#ifdef USE_TANGENT
	vec3 objectTangent = vec3( tangent.xyz );
#endif`,tA=`float G_BlinnPhong_Implicit( ) {
	return 0.25;
}
float D_BlinnPhong( const in float shininess, const in float dotNH ) {
	return RECIPROCAL_PI * ( shininess * 0.5 + 1.0 ) * pow( dotNH, shininess );
}
vec3 BRDF_BlinnPhong( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in vec3 specularColor, const in float shininess ) {
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNH = saturate( dot( normal, halfDir ) );
	float dotVH = saturate( dot( viewDir, halfDir ) );
	vec3 F = F_Schlick( specularColor, 1.0, dotVH );
	float G = G_BlinnPhong_Implicit( );
	float D = D_BlinnPhong( shininess, dotNH );
	return F * ( G * D );
} // validated`,eA=`#ifdef USE_IRIDESCENCE
	const mat3 XYZ_TO_REC709 = mat3(
		 3.2404542, -0.9692660,  0.0556434,
		-1.5371385,  1.8760108, -0.2040259,
		-0.4985314,  0.0415560,  1.0572252
	);
	vec3 Fresnel0ToIor( vec3 fresnel0 ) {
		vec3 sqrtF0 = sqrt( fresnel0 );
		return ( vec3( 1.0 ) + sqrtF0 ) / ( vec3( 1.0 ) - sqrtF0 );
	}
	vec3 IorToFresnel0( vec3 transmittedIor, float incidentIor ) {
		return pow2( ( transmittedIor - vec3( incidentIor ) ) / ( transmittedIor + vec3( incidentIor ) ) );
	}
	float IorToFresnel0( float transmittedIor, float incidentIor ) {
		return pow2( ( transmittedIor - incidentIor ) / ( transmittedIor + incidentIor ));
	}
	vec3 evalSensitivity( float OPD, vec3 shift ) {
		float phase = 2.0 * PI * OPD * 1.0e-9;
		vec3 val = vec3( 5.4856e-13, 4.4201e-13, 5.2481e-13 );
		vec3 pos = vec3( 1.6810e+06, 1.7953e+06, 2.2084e+06 );
		vec3 var = vec3( 4.3278e+09, 9.3046e+09, 6.6121e+09 );
		vec3 xyz = val * sqrt( 2.0 * PI * var ) * cos( pos * phase + shift ) * exp( - pow2( phase ) * var );
		xyz.x += 9.7470e-14 * sqrt( 2.0 * PI * 4.5282e+09 ) * cos( 2.2399e+06 * phase + shift[ 0 ] ) * exp( - 4.5282e+09 * pow2( phase ) );
		xyz /= 1.0685e-7;
		vec3 rgb = XYZ_TO_REC709 * xyz;
		return rgb;
	}
	vec3 evalIridescence( float outsideIOR, float eta2, float cosTheta1, float thinFilmThickness, vec3 baseF0 ) {
		vec3 I;
		float iridescenceIOR = mix( outsideIOR, eta2, smoothstep( 0.0, 0.03, thinFilmThickness ) );
		float sinTheta2Sq = pow2( outsideIOR / iridescenceIOR ) * ( 1.0 - pow2( cosTheta1 ) );
		float cosTheta2Sq = 1.0 - sinTheta2Sq;
		if ( cosTheta2Sq < 0.0 ) {
			return vec3( 1.0 );
		}
		float cosTheta2 = sqrt( cosTheta2Sq );
		float R0 = IorToFresnel0( iridescenceIOR, outsideIOR );
		float R12 = F_Schlick( R0, 1.0, cosTheta1 );
		float T121 = 1.0 - R12;
		float phi12 = 0.0;
		if ( iridescenceIOR < outsideIOR ) phi12 = PI;
		float phi21 = PI - phi12;
		vec3 baseIOR = Fresnel0ToIor( clamp( baseF0, 0.0, 0.9999 ) );		vec3 R1 = IorToFresnel0( baseIOR, iridescenceIOR );
		vec3 R23 = F_Schlick( R1, 1.0, cosTheta2 );
		vec3 phi23 = vec3( 0.0 );
		if ( baseIOR[ 0 ] < iridescenceIOR ) phi23[ 0 ] = PI;
		if ( baseIOR[ 1 ] < iridescenceIOR ) phi23[ 1 ] = PI;
		if ( baseIOR[ 2 ] < iridescenceIOR ) phi23[ 2 ] = PI;
		float OPD = 2.0 * iridescenceIOR * thinFilmThickness * cosTheta2;
		vec3 phi = vec3( phi21 ) + phi23;
		vec3 R123 = clamp( R12 * R23, 1e-5, 0.9999 );
		vec3 r123 = sqrt( R123 );
		vec3 Rs = pow2( T121 ) * R23 / ( vec3( 1.0 ) - R123 );
		vec3 C0 = R12 + Rs;
		I = C0;
		vec3 Cm = Rs - T121;
		for ( int m = 1; m <= 2; ++ m ) {
			Cm *= r123;
			vec3 Sm = 2.0 * evalSensitivity( float( m ) * OPD, float( m ) * phi );
			I += Cm * Sm;
		}
		return max( I, vec3( 0.0 ) );
	}
#endif`,nA=`#ifdef USE_BUMPMAP
	uniform sampler2D bumpMap;
	uniform float bumpScale;
	vec2 dHdxy_fwd() {
		vec2 dSTdx = dFdx( vBumpMapUv );
		vec2 dSTdy = dFdy( vBumpMapUv );
		float Hll = bumpScale * texture2D( bumpMap, vBumpMapUv ).x;
		float dBx = bumpScale * texture2D( bumpMap, vBumpMapUv + dSTdx ).x - Hll;
		float dBy = bumpScale * texture2D( bumpMap, vBumpMapUv + dSTdy ).x - Hll;
		return vec2( dBx, dBy );
	}
	vec3 perturbNormalArb( vec3 surf_pos, vec3 surf_norm, vec2 dHdxy, float faceDirection ) {
		vec3 vSigmaX = normalize( dFdx( surf_pos.xyz ) );
		vec3 vSigmaY = normalize( dFdy( surf_pos.xyz ) );
		vec3 vN = surf_norm;
		vec3 R1 = cross( vSigmaY, vN );
		vec3 R2 = cross( vN, vSigmaX );
		float fDet = dot( vSigmaX, R1 ) * faceDirection;
		vec3 vGrad = sign( fDet ) * ( dHdxy.x * R1 + dHdxy.y * R2 );
		return normalize( abs( fDet ) * surf_norm - vGrad );
	}
#endif`,iA=`#if NUM_CLIPPING_PLANES > 0
	vec4 plane;
	#ifdef ALPHA_TO_COVERAGE
		float distanceToPlane, distanceGradient;
		float clipOpacity = 1.0;
		#pragma unroll_loop_start
		for ( int i = 0; i < UNION_CLIPPING_PLANES; i ++ ) {
			plane = clippingPlanes[ i ];
			distanceToPlane = - dot( vClipPosition, plane.xyz ) + plane.w;
			distanceGradient = fwidth( distanceToPlane ) / 2.0;
			clipOpacity *= smoothstep( - distanceGradient, distanceGradient, distanceToPlane );
			if ( clipOpacity == 0.0 ) discard;
		}
		#pragma unroll_loop_end
		#if UNION_CLIPPING_PLANES < NUM_CLIPPING_PLANES
			float unionClipOpacity = 1.0;
			#pragma unroll_loop_start
			for ( int i = UNION_CLIPPING_PLANES; i < NUM_CLIPPING_PLANES; i ++ ) {
				plane = clippingPlanes[ i ];
				distanceToPlane = - dot( vClipPosition, plane.xyz ) + plane.w;
				distanceGradient = fwidth( distanceToPlane ) / 2.0;
				unionClipOpacity *= 1.0 - smoothstep( - distanceGradient, distanceGradient, distanceToPlane );
			}
			#pragma unroll_loop_end
			clipOpacity *= 1.0 - unionClipOpacity;
		#endif
		diffuseColor.a *= clipOpacity;
		if ( diffuseColor.a == 0.0 ) discard;
	#else
		#pragma unroll_loop_start
		for ( int i = 0; i < UNION_CLIPPING_PLANES; i ++ ) {
			plane = clippingPlanes[ i ];
			if ( dot( vClipPosition, plane.xyz ) > plane.w ) discard;
		}
		#pragma unroll_loop_end
		#if UNION_CLIPPING_PLANES < NUM_CLIPPING_PLANES
			bool clipped = true;
			#pragma unroll_loop_start
			for ( int i = UNION_CLIPPING_PLANES; i < NUM_CLIPPING_PLANES; i ++ ) {
				plane = clippingPlanes[ i ];
				clipped = ( dot( vClipPosition, plane.xyz ) > plane.w ) && clipped;
			}
			#pragma unroll_loop_end
			if ( clipped ) discard;
		#endif
	#endif
#endif`,sA=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
	uniform vec4 clippingPlanes[ NUM_CLIPPING_PLANES ];
#endif`,rA=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
#endif`,oA=`#if NUM_CLIPPING_PLANES > 0
	vClipPosition = - mvPosition.xyz;
#endif`,aA=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	diffuseColor *= vColor;
#endif`,lA=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	varying vec4 vColor;
#endif`,cA=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
	varying vec4 vColor;
#endif`,hA=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
	vColor = vec4( 1.0 );
#endif
#ifdef USE_COLOR_ALPHA
	vColor *= color;
#elif defined( USE_COLOR )
	vColor.rgb *= color;
#endif
#ifdef USE_INSTANCING_COLOR
	vColor.rgb *= instanceColor.rgb;
#endif
#ifdef USE_BATCHING_COLOR
	vColor *= getBatchingColor( getIndirectIndex( gl_DrawID ) );
#endif`,uA=`#define PI 3.141592653589793
#define PI2 6.283185307179586
#define PI_HALF 1.5707963267948966
#define RECIPROCAL_PI 0.3183098861837907
#define RECIPROCAL_PI2 0.15915494309189535
#define EPSILON 1e-6
#ifndef saturate
#define saturate( a ) clamp( a, 0.0, 1.0 )
#endif
#define whiteComplement( a ) ( 1.0 - saturate( a ) )
float pow2( const in float x ) { return x*x; }
vec3 pow2( const in vec3 x ) { return x*x; }
float pow3( const in float x ) { return x*x*x; }
float pow4( const in float x ) { float x2 = x*x; return x2*x2; }
float max3( const in vec3 v ) { return max( max( v.x, v.y ), v.z ); }
float average( const in vec3 v ) { return dot( v, vec3( 0.3333333 ) ); }
highp float rand( const in vec2 uv ) {
	const highp float a = 12.9898, b = 78.233, c = 43758.5453;
	highp float dt = dot( uv.xy, vec2( a,b ) ), sn = mod( dt, PI );
	return fract( sin( sn ) * c );
}
#ifdef HIGH_PRECISION
	float precisionSafeLength( vec3 v ) { return length( v ); }
#else
	float precisionSafeLength( vec3 v ) {
		float maxComponent = max3( abs( v ) );
		return length( v / maxComponent ) * maxComponent;
	}
#endif
struct IncidentLight {
	vec3 color;
	vec3 direction;
	bool visible;
};
struct ReflectedLight {
	vec3 directDiffuse;
	vec3 directSpecular;
	vec3 indirectDiffuse;
	vec3 indirectSpecular;
};
#ifdef USE_ALPHAHASH
	varying vec3 vPosition;
#endif
vec3 transformDirection( in vec3 dir, in mat4 matrix ) {
	return normalize( ( matrix * vec4( dir, 0.0 ) ).xyz );
}
#define inverseTransformDirection transformDirectionByInverseViewMatrix
vec3 transformNormalByInverseViewMatrix( in vec3 normal, in mat4 viewMatrix ) {
	return normalize( ( vec4( normal, 0.0 ) * viewMatrix ).xyz );
}
vec3 transformDirectionByInverseViewMatrix( in vec3 dir, in mat4 viewMatrix ) {
	return normalize( ( vec4( dir, 0.0 ) * viewMatrix ).xyz );
}
bool isPerspectiveMatrix( mat4 m ) {
	return m[ 2 ][ 3 ] == - 1.0;
}
vec2 equirectUv( in vec3 dir ) {
	float u = atan( dir.z, dir.x ) * RECIPROCAL_PI2 + 0.5;
	float v = asin( clamp( dir.y, - 1.0, 1.0 ) ) * RECIPROCAL_PI + 0.5;
	return vec2( u, v );
}
vec3 BRDF_Lambert( const in vec3 diffuseColor ) {
	return RECIPROCAL_PI * diffuseColor;
}
vec3 F_Schlick( const in vec3 f0, const in float f90, const in float dotVH ) {
	float fresnel = exp2( ( - 5.55473 * dotVH - 6.98316 ) * dotVH );
	return f0 * ( 1.0 - fresnel ) + ( f90 * fresnel );
}
float F_Schlick( const in float f0, const in float f90, const in float dotVH ) {
	float fresnel = exp2( ( - 5.55473 * dotVH - 6.98316 ) * dotVH );
	return f0 * ( 1.0 - fresnel ) + ( f90 * fresnel );
} // validated`,dA=`vec3 transformedNormal = objectNormal;
#ifdef USE_TANGENT
	vec3 transformedTangent = objectTangent;
#endif
#ifdef USE_BATCHING
	mat3 bm = mat3( batchingMatrix );
	transformedNormal /= vec3( dot( bm[ 0 ], bm[ 0 ] ), dot( bm[ 1 ], bm[ 1 ] ), dot( bm[ 2 ], bm[ 2 ] ) );
	transformedNormal = bm * transformedNormal;
	#ifdef USE_TANGENT
		transformedTangent = bm * transformedTangent;
	#endif
#endif
#ifdef USE_INSTANCING
	mat3 im = mat3( instanceMatrix );
	transformedNormal /= vec3( dot( im[ 0 ], im[ 0 ] ), dot( im[ 1 ], im[ 1 ] ), dot( im[ 2 ], im[ 2 ] ) );
	transformedNormal = im * transformedNormal;
	#ifdef USE_TANGENT
		transformedTangent = im * transformedTangent;
	#endif
#endif
transformedNormal = normalMatrix * transformedNormal;
#ifdef FLIP_SIDED
	transformedNormal = - transformedNormal;
#endif
#ifdef USE_TANGENT
	transformedTangent = ( modelViewMatrix * vec4( transformedTangent, 0.0 ) ).xyz;
#endif`,fA=`#ifdef USE_DISPLACEMENTMAP
	uniform sampler2D displacementMap;
	uniform float displacementScale;
	uniform float displacementBias;
#endif`,pA=`#ifdef USE_DISPLACEMENTMAP
	transformed += normalize( objectNormal ) * ( texture2D( displacementMap, vDisplacementMapUv ).x * displacementScale + displacementBias );
#endif`,mA=`#ifdef USE_EMISSIVEMAP
	vec4 emissiveColor = texture2D( emissiveMap, vEmissiveMapUv );
	#ifdef DECODE_VIDEO_TEXTURE_EMISSIVE
		emissiveColor = sRGBTransferEOTF( emissiveColor );
	#endif
	totalEmissiveRadiance *= emissiveColor.rgb;
#endif`,gA=`#ifdef USE_EMISSIVEMAP
	uniform sampler2D emissiveMap;
#endif`,yA="gl_FragColor = linearToOutputTexel( gl_FragColor );",xA=`vec4 LinearTransferOETF( in vec4 value ) {
	return value;
}
vec4 sRGBTransferEOTF( in vec4 value ) {
	return vec4( mix( pow( value.rgb * 0.9478672986 + vec3( 0.0521327014 ), vec3( 2.4 ) ), value.rgb * 0.0773993808, vec3( lessThanEqual( value.rgb, vec3( 0.04045 ) ) ) ), value.a );
}
vec4 sRGBTransferOETF( in vec4 value ) {
	return vec4( mix( pow( value.rgb, vec3( 0.41666 ) ) * 1.055 - vec3( 0.055 ), value.rgb * 12.92, vec3( lessThanEqual( value.rgb, vec3( 0.0031308 ) ) ) ), value.a );
}`,vA=`#ifdef USE_ENVMAP
	#ifdef ENV_WORLDPOS
		vec3 cameraToFrag;
		if ( isOrthographic ) {
			cameraToFrag = normalize( vec3( - viewMatrix[ 0 ][ 2 ], - viewMatrix[ 1 ][ 2 ], - viewMatrix[ 2 ][ 2 ] ) );
		} else {
			cameraToFrag = normalize( vWorldPosition - cameraPosition );
		}
		vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
		#ifdef ENVMAP_MODE_REFLECTION
			vec3 reflectVec = reflect( cameraToFrag, worldNormal );
		#else
			vec3 reflectVec = refract( cameraToFrag, worldNormal, refractionRatio );
		#endif
	#else
		vec3 reflectVec = vReflect;
	#endif
	#ifdef ENVMAP_TYPE_CUBE
		vec4 envColor = textureCube( envMap, envMapRotation * reflectVec );
		#ifdef ENVMAP_BLENDING_MULTIPLY
			outgoingLight = mix( outgoingLight, outgoingLight * envColor.xyz, specularStrength * reflectivity );
		#elif defined( ENVMAP_BLENDING_MIX )
			outgoingLight = mix( outgoingLight, envColor.xyz, specularStrength * reflectivity );
		#elif defined( ENVMAP_BLENDING_ADD )
			outgoingLight += envColor.xyz * specularStrength * reflectivity;
		#endif
	#endif
#endif`,_A=`#ifdef USE_ENVMAP
	uniform float envMapIntensity;
	uniform mat3 envMapRotation;
	uniform samplerCube envMap;
	#ifdef ENVMAP_TYPE_PMREM
		float roughnessToMip( const in float roughness ) {
			float r = clamp( roughness, 0.0, 1.0 );
			return ENVMAP_MAX_LOD * r * ( 2.0 - r );
		}
	#endif
#endif`,bA=`#ifdef USE_ENVMAP
	uniform float reflectivity;
	#if defined( USE_BUMPMAP ) || defined( USE_NORMALMAP ) || defined( PHONG ) || defined( LAMBERT )
		#define ENV_WORLDPOS
	#endif
	#ifdef ENV_WORLDPOS
		varying vec3 vWorldPosition;
		uniform float refractionRatio;
	#else
		varying vec3 vReflect;
	#endif
#endif`,SA=`#ifdef USE_ENVMAP
	#if defined( USE_BUMPMAP ) || defined( USE_NORMALMAP ) || defined( PHONG ) || defined( LAMBERT )
		#define ENV_WORLDPOS
	#endif
	#ifdef ENV_WORLDPOS
		
		varying vec3 vWorldPosition;
	#else
		varying vec3 vReflect;
		uniform float refractionRatio;
	#endif
#endif`,MA=`#ifdef USE_ENVMAP
	#ifdef ENV_WORLDPOS
		vWorldPosition = worldPosition.xyz;
	#else
		vec3 cameraToVertex;
		if ( isOrthographic ) {
			cameraToVertex = normalize( vec3( - viewMatrix[ 0 ][ 2 ], - viewMatrix[ 1 ][ 2 ], - viewMatrix[ 2 ][ 2 ] ) );
		} else {
			cameraToVertex = normalize( worldPosition.xyz - cameraPosition );
		}
		vec3 worldNormal = transformNormalByInverseViewMatrix( transformedNormal, viewMatrix );
		#ifdef ENVMAP_MODE_REFLECTION
			vReflect = reflect( cameraToVertex, worldNormal );
		#else
			vReflect = refract( cameraToVertex, worldNormal, refractionRatio );
		#endif
	#endif
#endif`,wA=`#ifdef USE_FOG
	vFogDepth = - mvPosition.z;
#endif`,TA=`#ifdef USE_FOG
	varying float vFogDepth;
#endif`,EA=`#ifdef USE_FOG
	#ifdef FOG_EXP2
		float fogFactor = 1.0 - exp( - fogDensity * fogDensity * vFogDepth * vFogDepth );
	#else
		float fogFactor = smoothstep( fogNear, fogFar, vFogDepth );
	#endif
	gl_FragColor.rgb = mix( gl_FragColor.rgb, fogColor, fogFactor );
#endif`,AA=`#ifdef USE_FOG
	uniform vec3 fogColor;
	varying float vFogDepth;
	#ifdef FOG_EXP2
		uniform float fogDensity;
	#else
		uniform float fogNear;
		uniform float fogFar;
	#endif
#endif`,CA=`#ifdef USE_GRADIENTMAP
	uniform sampler2D gradientMap;
#endif
vec3 getGradientIrradiance( vec3 normal, vec3 lightDirection ) {
	float dotNL = dot( normal, lightDirection );
	vec2 coord = vec2( dotNL * 0.5 + 0.5, 0.0 );
	#ifdef USE_GRADIENTMAP
		return vec3( textureLod( gradientMap, coord, 0.0 ).r );
	#else
		vec2 fw = fwidth( coord ) * 0.5;
		return mix( vec3( 0.7 ), vec3( 1.0 ), smoothstep( 0.7 - fw.x, 0.7 + fw.x, coord.x ) );
	#endif
}`,RA=`#ifdef USE_LIGHTMAP
	uniform sampler2D lightMap;
	uniform float lightMapIntensity;
#endif`,PA=`LambertMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularStrength = specularStrength;`,IA=`varying vec3 vViewPosition;
struct LambertMaterial {
	vec3 diffuseColor;
	float specularStrength;
};
void RE_Direct_Lambert( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in LambertMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
void RE_IndirectDiffuse_Lambert( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in LambertMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_Lambert
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Lambert`,LA=`uniform bool receiveShadow;
uniform vec3 ambientLightColor;
vec3 getAmbientLightIrradiance( const in vec3 ambientLightColor ) {
	vec3 irradiance = ambientLightColor;
	return irradiance;
}
float getDistanceAttenuation( const in float lightDistance, const in float cutoffDistance, const in float decayExponent ) {
	float distanceFalloff = 1.0 / max( pow( lightDistance, decayExponent ), 0.01 );
	if ( cutoffDistance > 0.0 ) {
		distanceFalloff *= pow2( saturate( 1.0 - pow4( lightDistance / cutoffDistance ) ) );
	}
	return distanceFalloff;
}
float getSpotAttenuation( const in float coneCosine, const in float penumbraCosine, const in float angleCosine ) {
	return smoothstep( coneCosine, penumbraCosine, angleCosine );
}
#if NUM_SUN_LIGHTS > 0
	struct SunLight {
		vec3 direction;
		vec3 color;
	};
	uniform SunLight sunLights[ NUM_SUN_LIGHTS ];
	void getSunLightInfo( const in SunLight sunLight, out IncidentLight light ) {
		light.color = sunLight.color;
		light.direction = sunLight.direction;
		light.visible = true;
	}
#endif
#if NUM_DIR_LIGHTS > 0
	struct DirectionalLight {
		vec3 direction;
		vec3 color;
	};
	uniform DirectionalLight directionalLights[ NUM_DIR_LIGHTS ];
	void getDirectionalLightInfo( const in DirectionalLight directionalLight, out IncidentLight light ) {
		light.color = directionalLight.color;
		light.direction = directionalLight.direction;
		light.visible = true;
	}
#endif
#if NUM_POINT_LIGHTS > 0
	struct PointLight {
		vec3 position;
		vec3 color;
		float distance;
		float decay;
	};
	uniform PointLight pointLights[ NUM_POINT_LIGHTS ];
	void getPointLightInfo( const in PointLight pointLight, const in vec3 geometryPosition, out IncidentLight light ) {
		vec3 lVector = pointLight.position - geometryPosition;
		light.direction = normalize( lVector );
		float lightDistance = length( lVector );
		light.color = pointLight.color;
		light.color *= getDistanceAttenuation( lightDistance, pointLight.distance, pointLight.decay );
		light.visible = ( light.color != vec3( 0.0 ) );
	}
#endif
#if NUM_SPOT_LIGHTS > 0
	struct SpotLight {
		vec3 position;
		vec3 direction;
		vec3 color;
		float distance;
		float decay;
		float coneCos;
		float penumbraCos;
	};
	uniform SpotLight spotLights[ NUM_SPOT_LIGHTS ];
	void getSpotLightInfo( const in SpotLight spotLight, const in vec3 geometryPosition, out IncidentLight light ) {
		vec3 lVector = spotLight.position - geometryPosition;
		light.direction = normalize( lVector );
		float angleCos = dot( light.direction, spotLight.direction );
		float spotAttenuation = getSpotAttenuation( spotLight.coneCos, spotLight.penumbraCos, angleCos );
		if ( spotAttenuation > 0.0 ) {
			float lightDistance = length( lVector );
			light.color = spotLight.color * spotAttenuation;
			light.color *= getDistanceAttenuation( lightDistance, spotLight.distance, spotLight.decay );
			light.visible = ( light.color != vec3( 0.0 ) );
		} else {
			light.color = vec3( 0.0 );
			light.visible = false;
		}
	}
#endif
#if NUM_RECT_AREA_LIGHTS > 0
	struct RectAreaLight {
		vec3 color;
		vec3 position;
		vec3 halfWidth;
		vec3 halfHeight;
	};
	uniform sampler2D ltc_1;	uniform sampler2D ltc_2;
	uniform RectAreaLight rectAreaLights[ NUM_RECT_AREA_LIGHTS ];
#endif
#if NUM_HEMI_LIGHTS > 0
	struct HemisphereLight {
		vec3 direction;
		vec3 skyColor;
		vec3 groundColor;
	};
	uniform HemisphereLight hemisphereLights[ NUM_HEMI_LIGHTS ];
	vec3 getHemisphereLightIrradiance( const in HemisphereLight hemiLight, const in vec3 normal ) {
		float dotNL = dot( normal, hemiLight.direction );
		float hemiDiffuseWeight = 0.5 * dotNL + 0.5;
		vec3 irradiance = mix( hemiLight.groundColor, hemiLight.skyColor, hemiDiffuseWeight );
		return irradiance;
	}
	vec3 getHemisphereLightRadiance( const in HemisphereLight hemiLight, const in vec3 radianceVec, const in float roughness ) {
		float alpha = pow2( roughness );
		float t = 2.0 * alpha / ( 1.0 + alpha );
		float dotRL = dot( radianceVec, hemiLight.direction );
		float pixelHalfWidth = 0.5 * length( vec2( dFdx( dotRL ), dFdy( dotRL ) ) );
		float lobeWidth2 = pow2( t ) * ( 1.0 - pow2( dotRL ) );
		float upper = sqrt( pow2( dotRL + pixelHalfWidth ) + lobeWidth2 );
		float lower = sqrt( pow2( dotRL - pixelHalfWidth ) + lobeWidth2 );
		float hemiSpecularWeight = saturate( dotRL / max( upper + lower, 2e-4 ) + 0.5 );
		return mix( hemiLight.groundColor, hemiLight.skyColor, hemiSpecularWeight ) * RECIPROCAL_PI;
	}
#endif
vec3 getIndirectLightRadiance( const in vec3 lookupVec, const in vec3 lookupNormal, const in float roughness ) {
	vec3 radiance = getAmbientLightIrradiance( ambientLightColor ) * RECIPROCAL_PI;
	#if ( NUM_HEMI_LIGHTS > 0 )
		vec3 radianceVec = normalize( mix( lookupVec, lookupNormal, pow4( roughness ) ) );
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_HEMI_LIGHTS; i ++ ) {
			radiance += getHemisphereLightRadiance( hemisphereLights[ i ], radianceVec, roughness );
		}
		#pragma unroll_loop_end
	#endif
	return radiance;
}
#include <lightprobes_pars_fragment>`,kA=`#ifdef USE_ANISOTROPY
	vec3 getAnisotropyBentNormal( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
		vec3 bentNormal = cross( bitangent, viewDir );
		bentNormal = normalize( cross( bentNormal, bitangent ) );
		return normalize( mix( bentNormal, normal, pow2( pow2( 1.0 - anisotropy * ( 1.0 - roughness ) ) ) ) );
	}
#endif
#ifdef USE_ENVMAP
	vec3 getIBLIrradiance( const in vec3 normal ) {
		#ifdef ENVMAP_TYPE_PMREM
			vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
			vec4 envMapColor = textureLod( envMap, envMapRotation * worldNormal, ENVMAP_MAX_LOD );
			return PI * envMapColor.rgb * envMapIntensity;
		#else
			return vec3( 0.0 );
		#endif
	}
	vec3 getIBLRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness ) {
		#ifdef ENVMAP_TYPE_PMREM
			vec3 reflectVec = reflect( - viewDir, normal );
			reflectVec = normalize( mix( reflectVec, normal, pow4( roughness ) ) );
			reflectVec = transformDirectionByInverseViewMatrix( reflectVec, viewMatrix );
			vec4 envMapColor = textureLod( envMap, envMapRotation * reflectVec, roughnessToMip( roughness ) );
			return envMapColor.rgb * envMapIntensity;
		#else
			return vec3( 0.0 );
		#endif
	}
	#ifdef USE_RETROREFLECTION
		vec3 getIBLRetroRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness ) {
			#ifdef ENVMAP_TYPE_PMREM
				vec3 retroVec = normalize( mix( viewDir, normal, pow4( roughness ) ) );
				retroVec = transformDirectionByInverseViewMatrix( retroVec, viewMatrix );
				vec4 envMapColor = textureLod( envMap, envMapRotation * retroVec, roughnessToMip( roughness ) );
				return envMapColor.rgb * envMapIntensity;
			#else
				return vec3( 0.0 );
			#endif
		}
	#endif
	#ifdef USE_ANISOTROPY
		vec3 getIBLAnisotropyRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
			#ifdef ENVMAP_TYPE_PMREM
				return getIBLRadiance( viewDir, getAnisotropyBentNormal( viewDir, normal, roughness, bitangent, anisotropy ), roughness );
			#else
				return vec3( 0.0 );
			#endif
		}
		#ifdef USE_RETROREFLECTION
			vec3 getIBLAnisotropyRetroRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
				#ifdef ENVMAP_TYPE_PMREM
					return getIBLRetroRadiance( viewDir, getAnisotropyBentNormal( viewDir, normal, roughness, bitangent, anisotropy ), roughness );
				#else
					return vec3( 0.0 );
				#endif
			}
		#endif
	#endif
#endif`,NA=`ToonMaterial material;
material.diffuseColor = diffuseColor.rgb;`,DA=`varying vec3 vViewPosition;
struct ToonMaterial {
	vec3 diffuseColor;
};
void RE_Direct_Toon( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in ToonMaterial material, inout ReflectedLight reflectedLight ) {
	vec3 irradiance = getGradientIrradiance( geometryNormal, directLight.direction ) * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
void RE_IndirectDiffuse_Toon( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in ToonMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_Toon
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Toon`,OA=`BlinnPhongMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularColor = specular;
material.specularShininess = shininess;
material.specularStrength = specularStrength;`,UA=`varying vec3 vViewPosition;
struct BlinnPhongMaterial {
	vec3 diffuseColor;
	vec3 specularColor;
	float specularShininess;
	float specularStrength;
};
void RE_Direct_BlinnPhong( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in BlinnPhongMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
	reflectedLight.directSpecular += irradiance * BRDF_BlinnPhong( directLight.direction, geometryViewDir, geometryNormal, material.specularColor, material.specularShininess ) * material.specularStrength;
}
void RE_IndirectDiffuse_BlinnPhong( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in BlinnPhongMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_BlinnPhong
#define RE_IndirectDiffuse		RE_IndirectDiffuse_BlinnPhong`,FA=`PhysicalMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.diffuseContribution = diffuseColor.rgb * ( 1.0 - metalnessFactor );
material.metalness = metalnessFactor;
vec3 dxy = max( abs( dFdx( nonPerturbedNormal ) ), abs( dFdy( nonPerturbedNormal ) ) );
float geometryRoughness = max( max( dxy.x, dxy.y ), dxy.z );
material.roughness = max( roughnessFactor, 0.045 );
material.roughness += geometryRoughness;
material.roughness = min( material.roughness, 1.0 );
#ifdef USE_DIFFUSE_ROUGHNESS
	float diffuseRoughnessFactor = diffuseRoughness;
	#ifdef USE_DIFFUSE_ROUGHNESSMAP
		diffuseRoughnessFactor *= texture2D( diffuseRoughnessMap, vDiffuseRoughnessMapUv ).r;
	#endif
	material.diffuseRoughness = saturate( diffuseRoughnessFactor );
#endif
#ifdef IOR
	material.ior = ior;
	#ifdef USE_SPECULAR
		float specularIntensityFactor = specularIntensity;
		vec3 specularColorFactor = specularColor;
		#ifdef USE_SPECULAR_COLORMAP
			specularColorFactor *= texture2D( specularColorMap, vSpecularColorMapUv ).rgb;
		#endif
		#ifdef USE_SPECULAR_INTENSITYMAP
			specularIntensityFactor *= texture2D( specularIntensityMap, vSpecularIntensityMapUv ).a;
		#endif
		material.specularF90 = mix( specularIntensityFactor, 1.0, metalnessFactor );
	#else
		float specularIntensityFactor = 1.0;
		vec3 specularColorFactor = vec3( 1.0 );
		material.specularF90 = 1.0;
	#endif
	material.specularColor = min( pow2( ( material.ior - 1.0 ) / ( material.ior + 1.0 ) ) * specularColorFactor, vec3( 1.0 ) ) * specularIntensityFactor;
	material.specularColorBlended = mix( material.specularColor, diffuseColor.rgb, metalnessFactor );
#else
	material.specularColor = vec3( 0.04 );
	material.specularColorBlended = mix( material.specularColor, diffuseColor.rgb, metalnessFactor );
	material.specularF90 = 1.0;
#endif
#ifdef USE_CLEARCOAT
	material.clearcoat = clearcoat;
	material.clearcoatRoughness = clearcoatRoughness;
	material.clearcoatF0 = vec3( 0.04 );
	material.clearcoatF90 = 1.0;
	#ifdef USE_CLEARCOATMAP
		material.clearcoat *= texture2D( clearcoatMap, vClearcoatMapUv ).x;
	#endif
	#ifdef USE_CLEARCOAT_ROUGHNESSMAP
		material.clearcoatRoughness *= texture2D( clearcoatRoughnessMap, vClearcoatRoughnessMapUv ).y;
	#endif
	material.clearcoat = saturate( material.clearcoat );	material.clearcoatRoughness = max( material.clearcoatRoughness, 0.045 );
	material.clearcoatRoughness += geometryRoughness;
	material.clearcoatRoughness = min( material.clearcoatRoughness, 1.0 );
#endif
#ifdef USE_DISPERSION
	material.dispersion = dispersion;
#endif
#ifdef USE_RETROREFLECTION
	material.retroreflectivity = retroreflectivity;
#endif
#ifdef USE_IRIDESCENCE
	material.iridescence = iridescence;
	material.iridescenceIOR = iridescenceIOR;
	#ifdef USE_IRIDESCENCEMAP
		material.iridescence *= texture2D( iridescenceMap, vIridescenceMapUv ).r;
	#endif
	#ifdef USE_IRIDESCENCE_THICKNESSMAP
		material.iridescenceThickness = (iridescenceThicknessMaximum - iridescenceThicknessMinimum) * texture2D( iridescenceThicknessMap, vIridescenceThicknessMapUv ).g + iridescenceThicknessMinimum;
	#else
		material.iridescenceThickness = iridescenceThicknessMaximum;
	#endif
#endif
#ifdef USE_SHEEN
	material.sheenColor = sheenColor;
	#ifdef USE_SHEEN_COLORMAP
		material.sheenColor *= texture2D( sheenColorMap, vSheenColorMapUv ).rgb;
	#endif
	material.sheenRoughness = clamp( sheenRoughness, 0.0001, 1.0 );
	#ifdef USE_SHEEN_ROUGHNESSMAP
		material.sheenRoughness *= texture2D( sheenRoughnessMap, vSheenRoughnessMapUv ).a;
	#endif
#endif
#ifdef USE_ANISOTROPY
	#ifdef USE_ANISOTROPYMAP
		mat2 anisotropyMat = mat2( anisotropyVector.x, anisotropyVector.y, - anisotropyVector.y, anisotropyVector.x );
		vec3 anisotropyPolar = texture2D( anisotropyMap, vAnisotropyMapUv ).rgb;
		vec2 anisotropyV = anisotropyMat * normalize( 2.0 * anisotropyPolar.rg - vec2( 1.0 ) ) * anisotropyPolar.b;
	#else
		vec2 anisotropyV = anisotropyVector;
	#endif
	material.anisotropy = length( anisotropyV );
	if( material.anisotropy == 0.0 ) {
		anisotropyV = vec2( 1.0, 0.0 );
	} else {
		anisotropyV /= material.anisotropy;
		material.anisotropy = saturate( material.anisotropy );
	}
	material.alphaT = mix( pow2( material.roughness ), 1.0, pow2( material.anisotropy ) );
	material.anisotropyT = tbn[ 0 ] * anisotropyV.x + tbn[ 1 ] * anisotropyV.y;
	material.anisotropyB = tbn[ 1 ] * anisotropyV.x - tbn[ 0 ] * anisotropyV.y;
#endif`,BA=`uniform sampler2D dfgLUT;
struct PhysicalMaterial {
	vec3 diffuseColor;
	vec3 diffuseContribution;
	vec3 specularColor;
	vec3 specularColorBlended;
	float roughness;
	float metalness;
	float specularF90;
	float dispersion;
	vec2 dfg;
	vec3 multiScatteringCompensation;
	#ifdef USE_DIFFUSE_ROUGHNESS
		float diffuseRoughness;
	#endif
	#ifdef USE_RETROREFLECTION
		float retroreflectivity;
	#endif
	#ifdef USE_CLEARCOAT
		float clearcoat;
		float clearcoatRoughness;
		vec3 clearcoatF0;
		float clearcoatF90;
	#endif
	#ifdef USE_IRIDESCENCE
		float iridescence;
		float iridescenceIOR;
		float iridescenceThickness;
		vec3 iridescenceFresnel;
		vec3 iridescenceF0Dielectric;
		vec3 iridescenceF0Metallic;
	#endif
	#ifdef USE_SHEEN
		vec3 sheenColor;
		float sheenRoughness;
	#endif
	#ifdef IOR
		float ior;
	#endif
	#ifdef USE_TRANSMISSION
		float transmission;
		float transmissionAlpha;
		float thickness;
		float attenuationDistance;
		vec3 attenuationColor;
	#endif
	#ifdef USE_ANISOTROPY
		float anisotropy;
		float alphaT;
		vec3 anisotropyT;
		vec3 anisotropyB;
	#endif
};
vec3 clearcoatSpecularDirect = vec3( 0.0 );
vec3 clearcoatSpecularIndirect = vec3( 0.0 );
vec3 sheenSpecularDirect = vec3( 0.0 );
vec3 sheenSpecularIndirect = vec3(0.0 );
vec3 Schlick_to_F0( const in vec3 f, const in float f90, const in float dotVH ) {
    float x = clamp( 1.0 - dotVH, 0.0, 1.0 );
    float x2 = x * x;
    float x5 = clamp( x * x2 * x2, 0.0, 0.9999 );
    return ( f - vec3( f90 ) * x5 ) / ( 1.0 - x5 );
}
#ifdef USE_DIFFUSE_ROUGHNESS
	const float EON_EPSILON = 1e-7;
	float FON_DirectionalAlbedo( const in float mu, const in float roughness, const in float A ) {
		float muComp = 1.0 - mu;
		float gOverPi = muComp * ( 0.0571085289 + muComp * ( 0.491881867 + muComp * ( - 0.332181442 + muComp * 0.0714429953 ) ) );
		return A * ( 1.0 + roughness * gOverPi );
	}
	vec3 BRDF_EON( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in vec3 diffuseColor, const in float roughness ) {
		vec3 rho = saturate( diffuseColor );
		if ( roughness <= EON_EPSILON ) return BRDF_Lambert( rho );
		float dotNL = saturate( dot( normal, lightDir ) );
		float dotNV = saturate( dot( normal, viewDir ) );
		float s = dot( lightDir, viewDir ) - dotNL * dotNV;
		float sOverT = ( s > 0.0 ) ? s / max( max( dotNL, dotNV ), EON_EPSILON ) : s;
		float A = 1.0 / ( 1.0 + ( 0.5 - 2.0 / ( 3.0 * PI ) ) * roughness );
		vec3 singleScatter = rho * RECIPROCAL_PI * A * ( 1.0 + roughness * sOverT );
		float averageAlbedo = A * ( 1.0 + ( 2.0 / 3.0 - 28.0 / ( 15.0 * PI ) ) * roughness );
		float albedoV = FON_DirectionalAlbedo( dotNV, roughness, A );
		float albedoL = FON_DirectionalAlbedo( dotNL, roughness, A );
		vec3 rhoMultiScatter = rho * rho * averageAlbedo / max( vec3( EON_EPSILON ), vec3( 1.0 ) - rho * ( 1.0 - averageAlbedo ) );
		vec3 multiScatter = rhoMultiScatter * RECIPROCAL_PI
			* max( EON_EPSILON, 1.0 - albedoV )
			* max( EON_EPSILON, 1.0 - albedoL )
			/ max( EON_EPSILON, 1.0 - averageAlbedo );
		return singleScatter + multiScatter;
	}
	vec3 EON_DirectionalAlbedo( const in vec3 diffuseColor, const in float roughness, const in float dotNV ) {
		vec3 rho = saturate( diffuseColor );
		if ( roughness <= EON_EPSILON ) return rho;
		float A = 1.0 / ( 1.0 + ( 0.5 - 2.0 / ( 3.0 * PI ) ) * roughness );
		float directionalAlbedo = FON_DirectionalAlbedo( dotNV, roughness, A );
		float averageAlbedo = A * ( 1.0 + ( 2.0 / 3.0 - 28.0 / ( 15.0 * PI ) ) * roughness );
		vec3 rhoMultiScatter = rho * rho * averageAlbedo / max( vec3( EON_EPSILON ), vec3( 1.0 ) - rho * ( 1.0 - averageAlbedo ) );
		return rho * directionalAlbedo + rhoMultiScatter * ( 1.0 - directionalAlbedo );
	}
#endif
float V_GGX_SmithCorrelated( const in float alpha, const in float dotNL, const in float dotNV ) {
	float a2 = pow2( alpha );
	float gv = dotNL * sqrt( a2 + ( 1.0 - a2 ) * pow2( dotNV ) );
	float gl = dotNV * sqrt( a2 + ( 1.0 - a2 ) * pow2( dotNL ) );
	return 0.5 / max( gv + gl, EPSILON );
}
float D_GGX( const in float alpha, const in float dotNH ) {
	float a2 = pow2( alpha );
	float denom = pow2( dotNH ) * ( a2 - 1.0 ) + 1.0;
	return RECIPROCAL_PI * a2 / pow2( denom );
}
#ifdef USE_ANISOTROPY
	float V_GGX_SmithCorrelated_Anisotropic( const in float alphaT, const in float alphaB, const in float dotTV, const in float dotBV, const in float dotTL, const in float dotBL, const in float dotNV, const in float dotNL ) {
		float gv = dotNL * length( vec3( alphaT * dotTV, alphaB * dotBV, dotNV ) );
		float gl = dotNV * length( vec3( alphaT * dotTL, alphaB * dotBL, dotNL ) );
		return 0.5 / max( gv + gl, EPSILON );
	}
	float D_GGX_Anisotropic( const in float alphaT, const in float alphaB, const in float dotNH, const in float dotTH, const in float dotBH ) {
		float a2 = alphaT * alphaB;
		highp vec3 v = vec3( alphaB * dotTH, alphaT * dotBH, a2 * dotNH );
		highp float v2 = dot( v, v );
		float w2 = a2 / v2;
		return RECIPROCAL_PI * a2 * pow2 ( w2 );
	}
#endif
#ifdef USE_CLEARCOAT
	vec3 BRDF_GGX_Clearcoat( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in PhysicalMaterial material) {
		vec3 f0 = material.clearcoatF0;
		float f90 = material.clearcoatF90;
		float roughness = max( material.clearcoatRoughness, 0.045 );
		float alpha = pow2( roughness );
		vec3 halfDir = normalize( lightDir + viewDir );
		float dotNL = saturate( dot( normal, lightDir ) );
		float dotNV = saturate( dot( normal, viewDir ) );
		float dotNH = saturate( dot( normal, halfDir ) );
		float dotVH = saturate( dot( viewDir, halfDir ) );
		vec3 F = F_Schlick( f0, f90, dotVH );
		float V = V_GGX_SmithCorrelated( alpha, dotNL, dotNV );
		float D = D_GGX( alpha, dotNH );
		return F * ( V * D );
	}
#endif
vec3 BRDF_GGX( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in PhysicalMaterial material ) {
	vec3 f0 = material.specularColorBlended;
	float f90 = material.specularF90;
	float roughness = max( material.roughness, 0.045 );
	float alpha = pow2( roughness );
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNL = saturate( dot( normal, lightDir ) );
	float dotNV = saturate( dot( normal, viewDir ) );
	float dotNH = saturate( dot( normal, halfDir ) );
	float dotVH = saturate( dot( viewDir, halfDir ) );
	vec3 F = F_Schlick( f0, f90, dotVH );
	#ifdef USE_IRIDESCENCE
		F = mix( F, material.iridescenceFresnel, material.iridescence );
	#endif
	#ifdef USE_ANISOTROPY
		float dotTL = dot( material.anisotropyT, lightDir );
		float dotTV = dot( material.anisotropyT, viewDir );
		float dotTH = dot( material.anisotropyT, halfDir );
		float dotBL = dot( material.anisotropyB, lightDir );
		float dotBV = dot( material.anisotropyB, viewDir );
		float dotBH = dot( material.anisotropyB, halfDir );
		float alphaT = max( material.alphaT, alpha );
		float V = V_GGX_SmithCorrelated_Anisotropic( alphaT, alpha, dotTV, dotBV, dotTL, dotBL, dotNV, dotNL );
		float D = D_GGX_Anisotropic( alphaT, alpha, dotNH, dotTH, dotBH );
	#else
		float V = V_GGX_SmithCorrelated( alpha, dotNL, dotNV );
		float D = D_GGX( alpha, dotNH );
	#endif
	return F * ( V * D );
}
vec2 LTC_Uv( const in vec3 N, const in vec3 V, const in float roughness ) {
	const float LUT_SIZE = 64.0;
	const float LUT_SCALE = ( LUT_SIZE - 1.0 ) / LUT_SIZE;
	const float LUT_BIAS = 0.5 / LUT_SIZE;
	float dotNV = saturate( dot( N, V ) );
	vec2 uv = vec2( roughness, sqrt( 1.0 - dotNV ) );
	uv = uv * LUT_SCALE + LUT_BIAS;
	return uv;
}
float LTC_ClippedSphereFormFactor( const in vec3 f ) {
	float l = length( f );
	return max( ( l * l + f.z ) / ( l + 1.0 ), 0.0 );
}
vec3 LTC_EdgeVectorFormFactor( const in vec3 v1, const in vec3 v2 ) {
	float x = dot( v1, v2 );
	float y = abs( x );
	float a = 0.8543985 + ( 0.4965155 + 0.0145206 * y ) * y;
	float b = 3.4175940 + ( 4.1616724 + y ) * y;
	float v = a / b;
	float theta_sintheta = ( x > 0.0 ) ? v : 0.5 * inversesqrt( max( 1.0 - x * x, 1e-7 ) ) - v;
	return cross( v1, v2 ) * theta_sintheta;
}
vec3 LTC_Evaluate( const in vec3 N, const in vec3 V, const in vec3 P, const in mat3 mInv, const in vec3 rectCoords[ 4 ] ) {
	vec3 v1 = rectCoords[ 1 ] - rectCoords[ 0 ];
	vec3 v2 = rectCoords[ 3 ] - rectCoords[ 0 ];
	vec3 lightNormal = cross( v1, v2 );
	if( dot( lightNormal, P - rectCoords[ 0 ] ) < 0.0 ) return vec3( 0.0 );
	vec3 T1, T2;
	T1 = normalize( V - N * dot( V, N ) );
	T2 = - cross( N, T1 );
	mat3 mat = mInv * transpose( mat3( T1, T2, N ) );
	vec3 coords[ 4 ];
	coords[ 0 ] = mat * ( rectCoords[ 0 ] - P );
	coords[ 1 ] = mat * ( rectCoords[ 1 ] - P );
	coords[ 2 ] = mat * ( rectCoords[ 2 ] - P );
	coords[ 3 ] = mat * ( rectCoords[ 3 ] - P );
	coords[ 0 ] = normalize( coords[ 0 ] );
	coords[ 1 ] = normalize( coords[ 1 ] );
	coords[ 2 ] = normalize( coords[ 2 ] );
	coords[ 3 ] = normalize( coords[ 3 ] );
	vec3 vectorFormFactor = vec3( 0.0 );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 0 ], coords[ 1 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 1 ], coords[ 2 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 2 ], coords[ 3 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 3 ], coords[ 0 ] );
	float result = LTC_ClippedSphereFormFactor( vectorFormFactor );
	return vec3( result );
}
#if defined( USE_SHEEN )
float D_Charlie( float roughness, float dotNH ) {
	float alpha = pow2( roughness );
	float invAlpha = 1.0 / alpha;
	float cos2h = dotNH * dotNH;
	float sin2h = max( 1.0 - cos2h, 0.0078125 );
	return ( 2.0 + invAlpha ) * pow( sin2h, invAlpha * 0.5 ) / ( 2.0 * PI );
}
float V_Neubelt( float dotNV, float dotNL ) {
	return saturate( 1.0 / ( 4.0 * ( dotNL + dotNV - dotNL * dotNV ) ) );
}
vec3 BRDF_Sheen( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, vec3 sheenColor, const in float sheenRoughness ) {
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNL = saturate( dot( normal, lightDir ) );
	float dotNV = saturate( dot( normal, viewDir ) );
	float dotNH = saturate( dot( normal, halfDir ) );
	float D = D_Charlie( sheenRoughness, dotNH );
	float V = V_Neubelt( dotNV, dotNL );
	return sheenColor * ( D * V );
}
#endif
float IBLSheenBRDF( const in vec3 normal, const in vec3 viewDir, const in float roughness ) {
	float dotNV = saturate( dot( normal, viewDir ) );
	float r2 = roughness * roughness;
	float rInv = 1.0 / ( roughness + 0.1 );
	float a = -1.9362 + 1.0678 * roughness + 0.4573 * r2 - 0.8469 * rInv;
	float b = -0.6014 + 0.5538 * roughness - 0.4670 * r2 - 0.1255 * rInv;
	float DG = exp( a * dotNV + b );
	return saturate( DG );
}
vec3 EnvironmentBRDF( const in vec3 normal, const in vec3 viewDir, const in vec3 specularColor, const in float specularF90, const in float roughness ) {
	float dotNV = saturate( dot( normal, viewDir ) );
	vec2 fab = textureLod( dfgLUT, vec2( roughness, dotNV ), 0.0 ).rg;
	return specularColor * fab.x + specularF90 * fab.y;
}
#ifdef USE_IRIDESCENCE
void computeMultiscatteringIridescence( const in vec2 fab, const in vec3 specularColor, const in float specularF90, const in float iridescence, const in vec3 iridescenceF0, inout vec3 singleScatter, inout vec3 multiScatter ) {
#else
void computeMultiscattering( const in vec2 fab, const in vec3 specularColor, const in float specularF90, inout vec3 singleScatter, inout vec3 multiScatter ) {
#endif
	#ifdef USE_IRIDESCENCE
		vec3 Fr = mix( specularColor, iridescenceF0, iridescence );
	#else
		vec3 Fr = specularColor;
	#endif
	vec3 FssEss = Fr * fab.x + specularF90 * fab.y;
	float Ess = fab.x + fab.y;
	float Ems = 1.0 - Ess;
	vec3 Favg = Fr + ( 1.0 - Fr ) * 0.047619;	vec3 Fms = FssEss * Favg / ( 1.0 - Ems * Favg );
	singleScatter += FssEss;
	multiScatter += Fms * Ems;
}
#if NUM_RECT_AREA_LIGHTS > 0
	void RE_Direct_RectArea_Physical( const in RectAreaLight rectAreaLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
		vec3 normal = geometryNormal;
		vec3 viewDir = geometryViewDir;
		vec3 position = geometryPosition;
		vec3 lightPos = rectAreaLight.position;
		vec3 halfWidth = rectAreaLight.halfWidth;
		vec3 halfHeight = rectAreaLight.halfHeight;
		vec3 lightColor = rectAreaLight.color;
		float roughness = material.roughness;
		vec3 rectCoords[ 4 ];
		rectCoords[ 0 ] = lightPos + halfWidth - halfHeight;		rectCoords[ 1 ] = lightPos - halfWidth - halfHeight;
		rectCoords[ 2 ] = lightPos - halfWidth + halfHeight;
		rectCoords[ 3 ] = lightPos + halfWidth + halfHeight;
		vec2 uv = LTC_Uv( normal, viewDir, roughness );
		vec4 t1 = textureLod( ltc_1, uv, 0.0 );
		vec4 t2 = textureLod( ltc_2, uv, 0.0 );
		mat3 mInv = mat3(
			vec3( t1.x, 0, t1.y ),
			vec3(    0, 1,    0 ),
			vec3( t1.z, 0, t1.w )
		);
		vec3 fresnel = ( material.specularColorBlended * t2.x + ( material.specularF90 - material.specularColorBlended ) * t2.y );
		reflectedLight.directSpecular += lightColor * fresnel * LTC_Evaluate( normal, viewDir, position, mInv, rectCoords );
		reflectedLight.directDiffuse += lightColor * material.diffuseContribution * LTC_Evaluate( normal, viewDir, position, mat3( 1.0 ), rectCoords );
		#ifdef USE_CLEARCOAT
			vec3 Ncc = geometryClearcoatNormal;
			vec2 uvClearcoat = LTC_Uv( Ncc, viewDir, material.clearcoatRoughness );
			vec4 t1Clearcoat = textureLod( ltc_1, uvClearcoat, 0.0 );
			vec4 t2Clearcoat = textureLod( ltc_2, uvClearcoat, 0.0 );
			mat3 mInvClearcoat = mat3(
				vec3( t1Clearcoat.x, 0, t1Clearcoat.y ),
				vec3(             0, 1,             0 ),
				vec3( t1Clearcoat.z, 0, t1Clearcoat.w )
			);
			vec3 fresnelClearcoat = material.clearcoatF0 * t2Clearcoat.x + ( material.clearcoatF90 - material.clearcoatF0 ) * t2Clearcoat.y;
			clearcoatSpecularDirect += lightColor * fresnelClearcoat * LTC_Evaluate( Ncc, viewDir, position, mInvClearcoat, rectCoords );
		#endif
	}
#endif
void RE_Direct_Physical( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	#ifdef USE_CLEARCOAT
		float dotNLcc = saturate( dot( geometryClearcoatNormal, directLight.direction ) );
		vec3 ccIrradiance = dotNLcc * directLight.color;
		clearcoatSpecularDirect += ccIrradiance * BRDF_GGX_Clearcoat( directLight.direction, geometryViewDir, geometryClearcoatNormal, material );
	#endif
	#ifdef USE_SHEEN
 
 		sheenSpecularDirect += irradiance * BRDF_Sheen( directLight.direction, geometryViewDir, geometryNormal, material.sheenColor, material.sheenRoughness );
 
 		float sheenAlbedoV = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
 		float sheenAlbedoL = IBLSheenBRDF( geometryNormal, directLight.direction, material.sheenRoughness );
 
 		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * max( sheenAlbedoV, sheenAlbedoL );
 
 		irradiance *= sheenEnergyComp;
 
 	#endif
	vec3 specularBRDF = BRDF_GGX( directLight.direction, geometryViewDir, geometryNormal, material );
	#ifdef USE_RETROREFLECTION
		vec3 retroViewDir = reflect( - geometryViewDir, geometryNormal );
		vec3 retroSpecularBRDF = BRDF_GGX( directLight.direction, retroViewDir, geometryNormal, material );
		specularBRDF = mix( specularBRDF, retroSpecularBRDF, saturate( material.retroreflectivity ) );
	#endif
	reflectedLight.directSpecular += irradiance * specularBRDF * material.multiScatteringCompensation;
	vec3 halfDir = normalize( directLight.direction + geometryViewDir );
	float dotVH = saturate( dot( geometryViewDir, halfDir ) );
	vec3 F = F_Schlick( material.specularColor, material.specularF90, dotVH );
	#ifdef USE_RETROREFLECTION
		vec3 retroHalfDir = normalize( directLight.direction + retroViewDir );
		float dotRetroVH = saturate( dot( retroViewDir, retroHalfDir ) );
		vec3 retroF = F_Schlick( material.specularColor, material.specularF90, dotRetroVH );
		F = mix( F, retroF, saturate( material.retroreflectivity ) );
	#endif
	#ifdef USE_DIFFUSE_ROUGHNESS
		vec3 diffuseBRDF = BRDF_EON( directLight.direction, geometryViewDir, geometryNormal, material.diffuseColor, material.diffuseRoughness ) * ( 1.0 - material.metalness );
	#else
		vec3 diffuseBRDF = BRDF_Lambert( material.diffuseContribution );
	#endif
	reflectedLight.directDiffuse += irradiance * diffuseBRDF * ( 1.0 - F );
}
void RE_IndirectDiffuse_Physical( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
	vec3 singleScattering = vec3( 0.0 );
	vec3 multiScattering = vec3( 0.0 );
	#ifdef USE_IRIDESCENCE
		computeMultiscatteringIridescence( material.dfg, material.specularColor, material.specularF90, material.iridescence, material.iridescenceF0Dielectric, singleScattering, multiScattering );
	#else
		computeMultiscattering( material.dfg, material.specularColor, material.specularF90, singleScattering, multiScattering );
	#endif
	#ifdef USE_DIFFUSE_ROUGHNESS
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		vec3 diffuseAlbedo = EON_DirectionalAlbedo( material.diffuseColor, material.diffuseRoughness, dotNV ) * ( 1.0 - material.metalness );
		vec3 diffuse = irradiance * RECIPROCAL_PI * diffuseAlbedo * ( 1.0 - singleScattering - multiScattering );
	#else
		vec3 diffuse = irradiance * BRDF_Lambert( material.diffuseContribution ) * ( 1.0 - singleScattering - multiScattering );
	#endif
	#ifdef USE_SHEEN
		float sheenAlbedo = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
		sheenSpecularIndirect += irradiance * material.sheenColor * sheenAlbedo * RECIPROCAL_PI;
		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * sheenAlbedo;
		diffuse *= sheenEnergyComp;
	#endif
	reflectedLight.indirectDiffuse += diffuse;
}
void RE_IndirectSpecular_Physical( const in vec3 radiance, const in vec3 clearcoatRadiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight) {
	#ifdef USE_CLEARCOAT
		clearcoatSpecularIndirect += clearcoatRadiance * EnvironmentBRDF( geometryClearcoatNormal, geometryViewDir, material.clearcoatF0, material.clearcoatF90, material.clearcoatRoughness );
	#endif
	vec3 singleScatteringDielectric = vec3( 0.0 );
	vec3 multiScatteringDielectric = vec3( 0.0 );
	vec3 singleScatteringMetallic = vec3( 0.0 );
	vec3 multiScatteringMetallic = vec3( 0.0 );
	#ifdef USE_IRIDESCENCE
		computeMultiscatteringIridescence( material.dfg, material.specularColor, material.specularF90, material.iridescence, material.iridescenceF0Dielectric, singleScatteringDielectric, multiScatteringDielectric );
		computeMultiscatteringIridescence( material.dfg, material.diffuseColor, material.specularF90, material.iridescence, material.iridescenceF0Metallic, singleScatteringMetallic, multiScatteringMetallic );
	#else
		computeMultiscattering( material.dfg, material.specularColor, material.specularF90, singleScatteringDielectric, multiScatteringDielectric );
		computeMultiscattering( material.dfg, material.diffuseColor, material.specularF90, singleScatteringMetallic, multiScatteringMetallic );
	#endif
	vec3 singleScattering = mix( singleScatteringDielectric, singleScatteringMetallic, material.metalness );
	vec3 multiScattering = mix( multiScatteringDielectric, multiScatteringMetallic, material.metalness );
	vec3 indirectSpecular = radiance * ( singleScattering + multiScattering );
	#ifdef USE_SHEEN
		float sheenAlbedo = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * sheenAlbedo;
		indirectSpecular *= sheenEnergyComp;
	#endif
	reflectedLight.indirectSpecular += indirectSpecular;
}
#define RE_Direct				RE_Direct_Physical
#define RE_Direct_RectArea		RE_Direct_RectArea_Physical
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Physical
#define RE_IndirectSpecular		RE_IndirectSpecular_Physical
float computeSpecularOcclusion( const in float dotNV, const in float ambientOcclusion, const in float roughness ) {
	return saturate( pow( dotNV + ambientOcclusion, exp2( - 16.0 * roughness - 1.0 ) ) - 1.0 + ambientOcclusion );
}
vec3 computeMultiBounceOcclusion( const in float visibility, const in vec3 albedo ) {
	vec3 a = 2.0404 * albedo - 0.3324;
	vec3 b = - 4.7951 * albedo + 0.6417;
	vec3 c = 2.7552 * albedo + 0.6903;
	return max( vec3( visibility ), ( ( visibility * a + b ) * visibility + c ) * visibility );
}`,zA=`
vec3 geometryPosition = - vViewPosition;
vec3 geometryNormal = normal;
vec3 geometryViewDir = ( isOrthographic ) ? vec3( 0, 0, 1 ) : normalize( vViewPosition );
vec3 geometryClearcoatNormal = vec3( 0.0 );
#ifdef USE_CLEARCOAT
	geometryClearcoatNormal = clearcoatNormal;
#endif
#ifdef USE_IRIDESCENCE
	float dotNVi = saturate( dot( normal, geometryViewDir ) );
	if ( material.iridescenceThickness == 0.0 ) {
		material.iridescence = 0.0;
	} else {
		material.iridescence = saturate( material.iridescence );
	}
	if ( material.iridescence > 0.0 ) {
		vec3 iridescenceFresnelDielectric = evalIridescence( 1.0, material.iridescenceIOR, dotNVi, material.iridescenceThickness, material.specularColor );
		vec3 iridescenceFresnelMetallic = evalIridescence( 1.0, material.iridescenceIOR, dotNVi, material.iridescenceThickness, material.diffuseColor );
		material.iridescenceFresnel = mix( iridescenceFresnelDielectric, iridescenceFresnelMetallic, material.metalness );
		material.iridescenceF0Dielectric = Schlick_to_F0( iridescenceFresnelDielectric, 1.0, dotNVi );
		material.iridescenceF0Metallic = Schlick_to_F0( iridescenceFresnelMetallic, 1.0, dotNVi );
	}
#endif
#ifdef STANDARD
	float dotNVms = saturate( dot( geometryNormal, geometryViewDir ) );
	material.dfg = textureLod( dfgLUT, vec2( material.roughness, dotNVms ), 0.0 ).rg;
	#if ( NUM_SUN_LIGHTS > 0 || NUM_DIR_LIGHTS > 0 || NUM_POINT_LIGHTS > 0 || NUM_SPOT_LIGHTS > 0 )
		float EssMs = material.dfg.x + material.dfg.y;
		material.multiScatteringCompensation = 1.0 + material.specularColorBlended * ( 1.0 / EssMs - 1.0 );
	#endif
#endif
IncidentLight directLight;
#if ( NUM_POINT_LIGHTS > 0 ) && defined( RE_Direct )
	PointLight pointLight;
	#if defined( USE_SHADOWMAP ) && NUM_POINT_LIGHT_SHADOWS > 0
	PointLightShadow pointLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_POINT_LIGHTS; i ++ ) {
		pointLight = pointLights[ i ];
		getPointLightInfo( pointLight, geometryPosition, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_POINT_LIGHT_SHADOWS ) && ( defined( SHADOWMAP_TYPE_PCF ) || defined( SHADOWMAP_TYPE_BASIC ) )
		pointLightShadow = pointLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getPointShadow( pointShadowMap[ i ], pointLightShadow.shadowMapSize, pointLightShadow.shadowIntensity, pointLightShadow.shadowBias, pointLightShadow.shadowRadius, vPointShadowCoord[ i ], pointLightShadow.shadowCameraNear, pointLightShadow.shadowCameraFar ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_SPOT_LIGHTS > 0 ) && defined( RE_Direct )
	SpotLight spotLight;
	vec4 spotColor;
	vec3 spotLightCoord;
	bool inSpotLightMap;
	#if defined( USE_SHADOWMAP ) && NUM_SPOT_LIGHT_SHADOWS > 0
	SpotLightShadow spotLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHTS; i ++ ) {
		spotLight = spotLights[ i ];
		getSpotLightInfo( spotLight, geometryPosition, directLight );
		#if ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS )
		#define SPOT_LIGHT_MAP_INDEX UNROLLED_LOOP_INDEX
		#elif ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
		#define SPOT_LIGHT_MAP_INDEX NUM_SPOT_LIGHT_MAPS
		#else
		#define SPOT_LIGHT_MAP_INDEX ( UNROLLED_LOOP_INDEX - NUM_SPOT_LIGHT_SHADOWS + NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS )
		#endif
		#if ( SPOT_LIGHT_MAP_INDEX < NUM_SPOT_LIGHT_MAPS )
			spotLightCoord = vSpotLightCoord[ i ].xyz / vSpotLightCoord[ i ].w;
			inSpotLightMap = all( lessThan( abs( spotLightCoord * 2. - 1. ), vec3( 1.0 ) ) );
			spotColor = texture2D( spotLightMap[ SPOT_LIGHT_MAP_INDEX ], spotLightCoord.xy );
			directLight.color = inSpotLightMap ? directLight.color * spotColor.rgb : directLight.color;
		#endif
		#undef SPOT_LIGHT_MAP_INDEX
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
		spotLightShadow = spotLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getShadow( spotShadowMap[ i ], spotLightShadow.shadowMapSize, spotLightShadow.shadowIntensity, spotLightShadow.shadowBias, spotLightShadow.shadowRadius, vSpotLightCoord[ i ] ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_SUN_LIGHTS > 0 ) && defined( RE_Direct )
	SunLight sunLight;
	#if defined( USE_SHADOWMAP ) && NUM_SUN_LIGHT_SHADOWS > 0
	SunLightShadow sunLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SUN_LIGHTS; i ++ ) {
		sunLight = sunLights[ i ];
		getSunLightInfo( sunLight, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_SUN_LIGHT_SHADOWS )
		sunLightShadow = sunLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getSunShadow( sunShadowMap[ i ], sunLightShadow, UNROLLED_LOOP_INDEX ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_DIR_LIGHTS > 0 ) && defined( RE_Direct )
	DirectionalLight directionalLight;
	#if defined( USE_SHADOWMAP ) && NUM_DIR_LIGHT_SHADOWS > 0
	DirectionalLightShadow directionalLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_DIR_LIGHTS; i ++ ) {
		directionalLight = directionalLights[ i ];
		getDirectionalLightInfo( directionalLight, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_DIR_LIGHT_SHADOWS )
		directionalLightShadow = directionalLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getShadow( directionalShadowMap[ i ], directionalLightShadow.shadowMapSize, directionalLightShadow.shadowIntensity, directionalLightShadow.shadowBias, directionalLightShadow.shadowRadius, vDirectionalShadowCoord[ i ] ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_RECT_AREA_LIGHTS > 0 ) && defined( RE_Direct_RectArea )
	RectAreaLight rectAreaLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_RECT_AREA_LIGHTS; i ++ ) {
		rectAreaLight = rectAreaLights[ i ];
		RE_Direct_RectArea( rectAreaLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if defined( RE_IndirectDiffuse )
	vec3 irradiance = getAmbientLightIrradiance( ambientLightColor );
	#if ( NUM_HEMI_LIGHTS > 0 )
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_HEMI_LIGHTS; i ++ ) {
			irradiance += getHemisphereLightIrradiance( hemisphereLights[ i ], geometryNormal );
		}
		#pragma unroll_loop_end
	#endif
	#if NUM_LIGHT_PROBE_GRIDS > 0
		vec3 probeWorldPos = ( ( vec4( geometryPosition, 1.0 ) - viewMatrix[ 3 ] ) * viewMatrix ).xyz;
		vec3 probeWorldNormal = transformNormalByInverseViewMatrix( geometryNormal, viewMatrix );
		int probeGrid = - 1;
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_LIGHT_PROBE_GRIDS; i ++ ) {
			if ( isInsideLightProbeGrid( probeWorldPos, probeWorldNormal, probesMin[ i ], probesMax[ i ], probesResolution[ i ] ) ) probeGrid = UNROLLED_LOOP_INDEX;
		}
		#pragma unroll_loop_end
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_LIGHT_PROBE_GRIDS; i ++ ) {
			if ( probeGrid == UNROLLED_LOOP_INDEX ) irradiance += getLightProbeGridIrradiance( probesSH[ i ], probesMin[ i ], probesMax[ i ], probesResolution[ i ], probeWorldPos, probeWorldNormal ) * probesIntensity[ i ];
		}
		#pragma unroll_loop_end
	#endif
#endif
#if defined( RE_IndirectSpecular )
	#ifdef USE_ANISOTROPY
		vec3 radianceNormal = getAnisotropyBentNormal( geometryViewDir, geometryNormal, material.roughness, material.anisotropyB, material.anisotropy );
	#else
		vec3 radianceNormal = geometryNormal;
	#endif
	vec3 radiance = getIndirectLightRadiance( reflect( - geometryViewDir, radianceNormal ), radianceNormal, material.roughness );
	#ifdef USE_RETROREFLECTION
		radiance = mix( radiance, getIndirectLightRadiance( geometryViewDir, radianceNormal, material.roughness ), saturate( material.retroreflectivity ) );
	#endif
	vec3 clearcoatRadiance = vec3( 0.0 );
	#ifdef USE_CLEARCOAT
		clearcoatRadiance += getIndirectLightRadiance( reflect( - geometryViewDir, geometryClearcoatNormal ), geometryClearcoatNormal, material.clearcoatRoughness );
	#endif
#endif`,HA=`#if defined( RE_IndirectDiffuse )
	#ifdef USE_LIGHTMAP
		vec4 lightMapTexel = texture2D( lightMap, vLightMapUv );
		vec3 lightMapIrradiance = lightMapTexel.rgb * lightMapIntensity;
		irradiance += lightMapIrradiance;
	#endif
	#if defined( USE_ENVMAP ) && defined( ENVMAP_TYPE_PMREM )
		#if defined( STANDARD ) || defined( LAMBERT ) || defined( PHONG )
			irradiance += getIBLIrradiance( geometryNormal );
		#endif
	#endif
#endif
#if defined( USE_ENVMAP ) && defined( RE_IndirectSpecular )
	#ifdef USE_ANISOTROPY
		vec3 iblRadiance = getIBLAnisotropyRadiance( geometryViewDir, geometryNormal, material.roughness, material.anisotropyB, material.anisotropy );
	#else
		vec3 iblRadiance = getIBLRadiance( geometryViewDir, geometryNormal, material.roughness );
	#endif
	#ifdef USE_RETROREFLECTION
		#ifdef USE_ANISOTROPY
			vec3 retroIBLRadiance = getIBLAnisotropyRetroRadiance( geometryViewDir, geometryNormal, material.roughness, material.anisotropyB, material.anisotropy );
		#else
			vec3 retroIBLRadiance = getIBLRetroRadiance( geometryViewDir, geometryNormal, material.roughness );
		#endif
		iblRadiance = mix( iblRadiance, retroIBLRadiance, saturate( material.retroreflectivity ) );
	#endif
	radiance += iblRadiance;
	#ifdef USE_CLEARCOAT
		clearcoatRadiance += getIBLRadiance( geometryViewDir, geometryClearcoatNormal, material.clearcoatRoughness );
	#endif
#endif`,GA=`#if defined( RE_IndirectDiffuse )
	RE_IndirectDiffuse( irradiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif
#if defined( RE_IndirectSpecular )
	RE_IndirectSpecular( radiance, clearcoatRadiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif`,VA=`#if NUM_LIGHT_PROBE_GRIDS > 0
uniform highp sampler3D probesSH[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMin[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMax[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesResolution[ NUM_LIGHT_PROBE_GRIDS ];
uniform float probesIntensity[ NUM_LIGHT_PROBE_GRIDS ];
bool isInsideLightProbeGrid( vec3 worldPos, vec3 worldNormal, vec3 probesMin, vec3 probesMax, vec3 probesResolution ) {
	vec3 spacing = ( probesMax - probesMin ) / probesResolution;
	vec3 samplePos = worldPos + worldNormal * spacing * 0.5 * step( 1.5, probesResolution );
	vec3 margin = spacing * 0.01;
	return all( greaterThanEqual( samplePos, probesMin - margin ) ) && all( lessThanEqual( samplePos, probesMax + margin ) );
}
vec3 getLightProbeGridIrradiance( highp sampler3D probesSH, vec3 probesMin, vec3 probesMax, vec3 probesResolution, vec3 worldPos, vec3 worldNormal ) {
	vec3 res = probesResolution;
	vec3 gridRange = probesMax - probesMin;
	vec3 probeSpacing = gridRange / res;
	vec3 samplePos = worldPos + worldNormal * probeSpacing * 0.5;
	vec3 uvw = clamp( ( samplePos - probesMin ) / gridRange, 0.5 / res, 1.0 - 0.5 / res );
	float nz          = res.z;
	float paddedSlices = nz + 2.0;
	float atlasDepth  = 7.0 * paddedSlices;
	float uvZBase     = uvw.z * nz + 1.0;
	vec4 s0 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase                       ) / atlasDepth ), 0.0 );
	vec4 s1 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase +       paddedSlices   ) / atlasDepth ), 0.0 );
	vec4 s2 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase + 2.0 * paddedSlices   ) / atlasDepth ), 0.0 );
	vec4 s3 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase + 3.0 * paddedSlices   ) / atlasDepth ), 0.0 );
	vec4 s4 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase + 4.0 * paddedSlices   ) / atlasDepth ), 0.0 );
	vec4 s5 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase + 5.0 * paddedSlices   ) / atlasDepth ), 0.0 );
	vec4 s6 = textureLod( probesSH, vec3( uvw.xy, ( uvZBase + 6.0 * paddedSlices   ) / atlasDepth ), 0.0 );
	vec3 c0 = s0.xyz;
	vec3 c1 = vec3( s0.w, s1.xy );
	vec3 c2 = vec3( s1.zw, s2.x );
	vec3 c3 = s2.yzw;
	vec3 c4 = s3.xyz;
	vec3 c5 = vec3( s3.w, s4.xy );
	vec3 c6 = vec3( s4.zw, s5.x );
	vec3 c7 = s5.yzw;
	vec3 c8 = s6.xyz;
	float x = worldNormal.x, y = worldNormal.y, z = worldNormal.z;
	vec3 result = c0 * 0.886227;
	result += c1 * 2.0 * 0.511664 * y;
	result += c2 * 2.0 * 0.511664 * z;
	result += c3 * 2.0 * 0.511664 * x;
	result += c4 * 2.0 * 0.429043 * x * y;
	result += c5 * 2.0 * 0.429043 * y * z;
	result += c6 * ( 0.743125 * z * z - 0.247708 );
	result += c7 * 2.0 * 0.429043 * x * z;
	result += c8 * 0.429043 * ( x * x - y * y );
	return max( result, vec3( 0.0 ) );
}
#endif`,WA=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	gl_FragDepth = vIsPerspective == 0.0 ? gl_FragCoord.z : log2( vFragDepth ) * logDepthBufFC * 0.5;
#endif`,$A=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	uniform float logDepthBufFC;
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,XA=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,qA=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	vFragDepth = 1.0 + gl_Position.w;
	vIsPerspective = float( isPerspectiveMatrix( projectionMatrix ) );
#endif`,YA=`#ifdef USE_MAP
	vec4 sampledDiffuseColor = texture2D( map, vMapUv );
	#ifdef DECODE_VIDEO_TEXTURE
		sampledDiffuseColor = sRGBTransferEOTF( sampledDiffuseColor );
	#endif
	diffuseColor *= sampledDiffuseColor;
#endif`,ZA=`#ifdef USE_MAP
	uniform sampler2D map;
#endif`,KA=`#if defined( USE_MAP ) || defined( USE_ALPHAMAP )
	#if defined( USE_POINTS_UV )
		vec2 uv = vUv;
	#else
		vec2 uv = ( uvTransform * vec3( gl_PointCoord.x, 1.0 - gl_PointCoord.y, 1 ) ).xy;
	#endif
#endif
#ifdef USE_MAP
	diffuseColor *= texture2D( map, uv );
#endif
#ifdef USE_ALPHAMAP
	diffuseColor.a *= texture2D( alphaMap, uv ).g;
#endif`,jA=`#if defined( USE_POINTS_UV )
	varying vec2 vUv;
#else
	#if defined( USE_MAP ) || defined( USE_ALPHAMAP )
		uniform mat3 uvTransform;
	#endif
#endif
#ifdef USE_MAP
	uniform sampler2D map;
#endif
#ifdef USE_ALPHAMAP
	uniform sampler2D alphaMap;
#endif`,JA=`float metalnessFactor = metalness;
#ifdef USE_METALNESSMAP
	vec4 texelMetalness = texture2D( metalnessMap, vMetalnessMapUv );
	metalnessFactor *= texelMetalness.b;
#endif`,QA=`#ifdef USE_METALNESSMAP
	uniform sampler2D metalnessMap;
#endif`,tC=`#ifdef USE_INSTANCING_MORPH
	float morphTargetInfluences[ MORPHTARGETS_COUNT ];
	float morphTargetBaseInfluence = texelFetch( morphTexture, ivec2( 0, gl_InstanceID ), 0 ).r;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		morphTargetInfluences[i] =  texelFetch( morphTexture, ivec2( i + 1, gl_InstanceID ), 0 ).r;
	}
#endif`,eC=`#if defined( USE_MORPHCOLORS )
	#if defined( USE_COLOR_ALPHA )
		vColor *= morphTargetBaseInfluence;
	#elif defined( USE_COLOR )
		vColor.rgb *= morphTargetBaseInfluence;
	#endif
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		#if defined( USE_COLOR_ALPHA )
			if ( morphTargetInfluences[ i ] != 0.0 ) vColor += getMorph( gl_VertexID, i, 2 ) * morphTargetInfluences[ i ];
		#elif defined( USE_COLOR )
			if ( morphTargetInfluences[ i ] != 0.0 ) vColor.rgb += getMorph( gl_VertexID, i, 2 ).rgb * morphTargetInfluences[ i ];
		#endif
	}
#endif`,nC=`#ifdef USE_MORPHNORMALS
	objectNormal *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) objectNormal += getMorph( gl_VertexID, i, 1 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,iC=`#ifdef USE_MORPHTARGETS
	#ifndef USE_INSTANCING_MORPH
		uniform float morphTargetBaseInfluence;
		uniform float morphTargetInfluences[ MORPHTARGETS_COUNT ];
	#endif
	uniform sampler2DArray morphTargetsTexture;
	uniform ivec2 morphTargetsTextureSize;
	vec4 getMorph( const in int vertexIndex, const in int morphTargetIndex, const in int offset ) {
		int texelIndex = vertexIndex * MORPHTARGETS_TEXTURE_STRIDE + offset;
		int y = texelIndex / morphTargetsTextureSize.x;
		int x = texelIndex - y * morphTargetsTextureSize.x;
		ivec3 morphUV = ivec3( x, y, morphTargetIndex );
		return texelFetch( morphTargetsTexture, morphUV, 0 );
	}
#endif`,sC=`#ifdef USE_MORPHTARGETS
	transformed *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) transformed += getMorph( gl_VertexID, i, 0 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,rC=`float faceDirection = gl_FrontFacing ? 1.0 : - 1.0;
#ifdef FLAT_SHADED
	vec3 fdx = dFdx( vViewPosition );
	vec3 fdy = dFdy( vViewPosition );
	vec3 normal = normalize( cross( fdx, fdy ) );
#else
	vec3 normal = normalize( vNormal );
	#ifdef DOUBLE_SIDED
		normal *= faceDirection;
	#endif
#endif
#if defined( USE_NORMALMAP_TANGENTSPACE ) || defined( USE_CLEARCOAT_NORMALMAP ) || defined( USE_ANISOTROPY )
	#ifdef USE_TANGENT
		mat3 tbn = mat3( normalize( vTangent ), normalize( vBitangent ), normal );
	#else
		mat3 tbn = getTangentFrame( - vViewPosition, normal,
		#if defined( USE_NORMALMAP )
			vNormalMapUv
		#elif defined( USE_CLEARCOAT_NORMALMAP )
			vClearcoatNormalMapUv
		#else
			vUv
		#endif
		);
	#endif
	#ifdef DOUBLE_SIDED
		tbn[0] *= faceDirection;
		tbn[1] *= faceDirection;
	#endif
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	#ifdef USE_TANGENT
		mat3 tbn2 = mat3( normalize( vTangent ), normalize( vBitangent ), normal );
	#else
		mat3 tbn2 = getTangentFrame( - vViewPosition, normal, vClearcoatNormalMapUv );
	#endif
	#ifdef DOUBLE_SIDED
		tbn2[0] *= faceDirection;
		tbn2[1] *= faceDirection;
	#endif
#endif
vec3 nonPerturbedNormal = normal;`,oC=`#ifdef USE_NORMALMAP_OBJECTSPACE
	normal = texture2D( normalMap, vNormalMapUv ).xyz * 2.0 - 1.0;
	#ifdef FLIP_SIDED
		normal = - normal;
	#endif
	#ifdef DOUBLE_SIDED
		normal = normal * faceDirection;
	#endif
	normal = normalize( normalMatrix * normal );
#elif defined( USE_NORMALMAP_TANGENTSPACE )
	vec3 mapN = texture2D( normalMap, vNormalMapUv ).xyz * 2.0 - 1.0;
	#if defined( USE_PACKED_NORMALMAP )
		mapN = vec3( mapN.xy, sqrt( saturate( 1.0 - dot( mapN.xy, mapN.xy ) ) ) );
	#endif
	mapN.xy *= normalScale;
	normal = normalize( tbn * mapN );
#elif defined( USE_BUMPMAP )
	normal = perturbNormalArb( - vViewPosition, normal, dHdxy_fwd(), faceDirection );
#endif`,aC=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,lC=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,cC=`#ifndef FLAT_SHADED
	vNormal = normalize( transformedNormal );
	#ifdef USE_TANGENT
		vTangent = normalize( transformedTangent );
		vBitangent = normalize( cross( vNormal, vTangent ) * tangent.w );
		#ifdef FLIP_SIDED
			vBitangent = - vBitangent;
		#endif
	#endif
#endif`,hC=`#ifdef USE_NORMALMAP
	uniform sampler2D normalMap;
	uniform vec2 normalScale;
#endif
#ifdef USE_NORMALMAP_OBJECTSPACE
	uniform mat3 normalMatrix;
#endif
#if ! defined ( USE_TANGENT ) && ( defined ( USE_NORMALMAP_TANGENTSPACE ) || defined ( USE_CLEARCOAT_NORMALMAP ) || defined( USE_ANISOTROPY ) )
	mat3 getTangentFrame( vec3 eye_pos, vec3 surf_norm, vec2 uv ) {
		vec3 q0 = dFdx( eye_pos.xyz );
		vec3 q1 = dFdy( eye_pos.xyz );
		vec2 st0 = dFdx( uv.st );
		vec2 st1 = dFdy( uv.st );
		vec3 N = surf_norm;
		vec3 q1perp = cross( q1, N );
		vec3 q0perp = cross( N, q0 );
		vec3 T = q1perp * st0.x + q0perp * st1.x;
		vec3 B = q1perp * st0.y + q0perp * st1.y;
		float det = max( dot( T, T ), dot( B, B ) );
		float scale = ( det == 0.0 ) ? 0.0 : inversesqrt( det );
		return mat3( T * scale, B * scale, N );
	}
#endif`,uC=`#ifdef USE_CLEARCOAT
	vec3 clearcoatNormal = nonPerturbedNormal;
#endif`,dC=`#ifdef USE_CLEARCOAT_NORMALMAP
	vec3 clearcoatMapN = texture2D( clearcoatNormalMap, vClearcoatNormalMapUv ).xyz * 2.0 - 1.0;
	clearcoatMapN.xy *= clearcoatNormalScale;
	clearcoatNormal = normalize( tbn2 * clearcoatMapN );
#endif`,fC=`#ifdef USE_CLEARCOATMAP
	uniform sampler2D clearcoatMap;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	uniform sampler2D clearcoatNormalMap;
	uniform vec2 clearcoatNormalScale;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	uniform sampler2D clearcoatRoughnessMap;
#endif`,pC=`#ifdef USE_IRIDESCENCEMAP
	uniform sampler2D iridescenceMap;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	uniform sampler2D iridescenceThicknessMap;
#endif`,mC=`#ifdef OPAQUE
diffuseColor.a = 1.0;
#endif
#ifdef USE_TRANSMISSION
diffuseColor.a *= material.transmissionAlpha;
#endif
gl_FragColor = vec4( outgoingLight, diffuseColor.a );`,gC=`vec3 packNormalToRGB( const in vec3 normal ) {
	return normalize( normal ) * 0.5 + 0.5;
}
vec3 unpackRGBToNormal( const in vec3 rgb ) {
	return 2.0 * rgb.xyz - 1.0;
}
const float PackUpscale = 256. / 255.;const float UnpackDownscale = 255. / 256.;const float ShiftRight8 = 1. / 256.;
const float Inv255 = 1. / 255.;
const vec4 PackFactors = vec4( 1.0, 256.0, 256.0 * 256.0, 256.0 * 256.0 * 256.0 );
const vec2 UnpackFactors2 = vec2( UnpackDownscale, 1.0 / PackFactors.g );
const vec3 UnpackFactors3 = vec3( UnpackDownscale / PackFactors.rg, 1.0 / PackFactors.b );
const vec4 UnpackFactors4 = vec4( UnpackDownscale / PackFactors.rgb, 1.0 / PackFactors.a );
vec4 packDepthToRGBA( const in float v ) {
	if( v <= 0.0 )
		return vec4( 0., 0., 0., 0. );
	if( v >= 1.0 )
		return vec4( 1., 1., 1., 1. );
	float vuf;
	float af = modf( v * PackFactors.a, vuf );
	float bf = modf( vuf * ShiftRight8, vuf );
	float gf = modf( vuf * ShiftRight8, vuf );
	return vec4( vuf * Inv255, gf * PackUpscale, bf * PackUpscale, af );
}
vec3 packDepthToRGB( const in float v ) {
	if( v <= 0.0 )
		return vec3( 0., 0., 0. );
	if( v >= 1.0 )
		return vec3( 1., 1., 1. );
	float vuf;
	float bf = modf( v * PackFactors.b, vuf );
	float gf = modf( vuf * ShiftRight8, vuf );
	return vec3( vuf * Inv255, gf * PackUpscale, bf );
}
vec2 packDepthToRG( const in float v ) {
	if( v <= 0.0 )
		return vec2( 0., 0. );
	if( v >= 1.0 )
		return vec2( 1., 1. );
	float vuf;
	float gf = modf( v * 256., vuf );
	return vec2( vuf * Inv255, gf );
}
float unpackRGBAToDepth( const in vec4 v ) {
	return dot( v, UnpackFactors4 );
}
float unpackRGBToDepth( const in vec3 v ) {
	return dot( v, UnpackFactors3 );
}
float unpackRGToDepth( const in vec2 v ) {
	return v.r * UnpackFactors2.r + v.g * UnpackFactors2.g;
}
vec4 pack2HalfToRGBA( const in vec2 v ) {
	vec4 r = vec4( v.x, fract( v.x * 255.0 ), v.y, fract( v.y * 255.0 ) );
	return vec4( r.x - r.y / 255.0, r.y, r.z - r.w / 255.0, r.w );
}
vec2 unpackRGBATo2Half( const in vec4 v ) {
	return vec2( v.x + ( v.y / 255.0 ), v.z + ( v.w / 255.0 ) );
}
float viewZToOrthographicDepth( const in float viewZ, const in float near, const in float far ) {
	return ( viewZ + near ) / ( near - far );
}
float orthographicDepthToViewZ( const in float depth, const in float near, const in float far ) {
	#ifdef USE_REVERSED_DEPTH_BUFFER
	
		return depth * ( far - near ) - far;
	#else
		return depth * ( near - far ) - near;
	#endif
}
float viewZToPerspectiveDepth( const in float viewZ, const in float near, const in float far ) {
	return ( ( near + viewZ ) * far ) / ( ( far - near ) * viewZ );
}
float perspectiveDepthToViewZ( const in float depth, const in float near, const in float far ) {
	
	#ifdef USE_REVERSED_DEPTH_BUFFER
		return ( near * far ) / ( ( near - far ) * depth - near );
	#else
		return ( near * far ) / ( ( far - near ) * depth - far );
	#endif
}`,yC=`#ifdef PREMULTIPLIED_ALPHA
	gl_FragColor.rgb *= gl_FragColor.a;
#endif`,xC=`vec4 mvPosition = vec4( transformed, 1.0 );
#ifdef USE_BATCHING
	mvPosition = batchingMatrix * mvPosition;
#endif
#ifdef USE_INSTANCING
	mvPosition = instanceMatrix * mvPosition;
#endif
mvPosition = modelViewMatrix * mvPosition;
gl_Position = projectionMatrix * mvPosition;`,vC=`#ifdef DITHERING
	gl_FragColor.rgb = dithering( gl_FragColor.rgb );
#endif`,_C=`#ifdef DITHERING
	vec3 dithering( vec3 color ) {
		float grid_position = rand( gl_FragCoord.xy );
		vec3 dither_shift_RGB = vec3( 0.25 / 255.0, -0.25 / 255.0, 0.25 / 255.0 );
		dither_shift_RGB = mix( 2.0 * dither_shift_RGB, -2.0 * dither_shift_RGB, grid_position );
		return color + dither_shift_RGB;
	}
#endif`,bC=`float roughnessFactor = roughness;
#ifdef USE_ROUGHNESSMAP
	vec4 texelRoughness = texture2D( roughnessMap, vRoughnessMapUv );
	roughnessFactor *= texelRoughness.g;
#endif`,SC=`#ifdef USE_ROUGHNESSMAP
	uniform sampler2D roughnessMap;
#endif`,MC=`#if NUM_SPOT_LIGHT_COORDS > 0
	varying vec4 vSpotLightCoord[ NUM_SPOT_LIGHT_COORDS ];
#endif
#if NUM_SPOT_LIGHT_MAPS > 0
	uniform sampler2D spotLightMap[ NUM_SPOT_LIGHT_MAPS ];
#endif
#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
		#define SUN_LIGHT_CASCADES 2
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow sunShadowMap[ NUM_SUN_LIGHT_SHADOWS ];
		#else
			uniform sampler2D sunShadowMap[ NUM_SUN_LIGHT_SHADOWS ];
		#endif
		uniform mat4 sunShadowMatrix[ NUM_SUN_LIGHT_SHADOWS * SUN_LIGHT_CASCADES ];
		uniform vec4 sunShadowCascade[ NUM_SUN_LIGHT_SHADOWS * SUN_LIGHT_CASCADES ];
		varying vec4 vSunShadowWorldPosition;
		varying vec3 vSunShadowWorldNormal;
		struct SunLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SunLightShadow sunLightShadows[ NUM_SUN_LIGHT_SHADOWS ];
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow directionalShadowMap[ NUM_DIR_LIGHT_SHADOWS ];
		#else
			uniform sampler2D directionalShadowMap[ NUM_DIR_LIGHT_SHADOWS ];
		#endif
		varying vec4 vDirectionalShadowCoord[ NUM_DIR_LIGHT_SHADOWS ];
		struct DirectionalLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform DirectionalLightShadow directionalLightShadows[ NUM_DIR_LIGHT_SHADOWS ];
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow spotShadowMap[ NUM_SPOT_LIGHT_SHADOWS ];
		#else
			uniform sampler2D spotShadowMap[ NUM_SPOT_LIGHT_SHADOWS ];
		#endif
		struct SpotLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SpotLightShadow spotLightShadows[ NUM_SPOT_LIGHT_SHADOWS ];
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform samplerCubeShadow pointShadowMap[ NUM_POINT_LIGHT_SHADOWS ];
		#elif defined( SHADOWMAP_TYPE_BASIC )
			uniform samplerCube pointShadowMap[ NUM_POINT_LIGHT_SHADOWS ];
		#endif
		varying vec4 vPointShadowCoord[ NUM_POINT_LIGHT_SHADOWS ];
		struct PointLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
			float shadowCameraNear;
			float shadowCameraFar;
		};
		uniform PointLightShadow pointLightShadows[ NUM_POINT_LIGHT_SHADOWS ];
	#endif
	#if defined( SHADOWMAP_TYPE_PCF )
		float interleavedGradientNoise( vec2 position ) {
			return fract( 52.9829189 * fract( dot( position, vec2( 0.06711056, 0.00583715 ) ) ) );
		}
		vec2 vogelDiskSample( int sampleIndex, int samplesCount, float phi ) {
			const float goldenAngle = 2.399963229728653;
			float r = sqrt( ( float( sampleIndex ) + 0.5 ) / float( samplesCount ) );
			float theta = float( sampleIndex ) * goldenAngle + phi;
			return vec2( cos( theta ), sin( theta ) ) * r;
		}
	#endif
	#if defined( SHADOWMAP_TYPE_PCF )
		float getShadow( sampler2DShadow shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				vec2 texelSize = vec2( 1.0 ) / shadowMapSize;
				vec2 radius = shadowRadius * texelSize;
				float phi = interleavedGradientNoise( gl_FragCoord.xy ) * PI2;
				shadow = (
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 0, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 1, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 2, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 3, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 4, 5, phi ) * radius, shadowCoord.z ) )
				) * 0.2;
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#elif defined( SHADOWMAP_TYPE_VSM )
		float getShadow( sampler2D shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				vec2 distribution = textureLod( shadowMap, shadowCoord.xy, 0.0 ).rg;
				float mean = distribution.x;
				float variance = distribution.y * distribution.y;
				#ifdef USE_REVERSED_DEPTH_BUFFER
					float hard_shadow = step( mean, shadowCoord.z );
				#else
					float hard_shadow = step( shadowCoord.z, mean );
				#endif
				
				if ( hard_shadow == 1.0 ) {
					shadow = 1.0;
				} else {
					variance = max( variance, 0.0000001 );
					float d = shadowCoord.z - mean;
					float p_max = variance / ( variance + d * d );
					p_max = clamp( ( p_max - 0.3 ) / 0.65, 0.0, 1.0 );
					shadow = max( hard_shadow, p_max );
				}
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#else
		float getShadow( sampler2D shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				float depth = textureLod( shadowMap, shadowCoord.xy, 0.0 ).r;
				#ifdef USE_REVERSED_DEPTH_BUFFER
					shadow = step( depth, shadowCoord.z );
				#else
					shadow = step( shadowCoord.z, depth );
				#endif
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#endif
	#if NUM_SUN_LIGHT_SHADOWS > 0
		float getSunShadow(
			#if defined( SHADOWMAP_TYPE_PCF )
				sampler2DShadow shadowMap,
			#else
				sampler2D shadowMap,
			#endif
			SunLightShadow sunLightShadow,
			int shadowIndex
		) {
			vec4 shadowWorldPosition = vec4( vSunShadowWorldPosition.xyz + vSunShadowWorldNormal * sunLightShadow.shadowNormalBias, 1.0 );
			float viewDepth = vSunShadowWorldPosition.w;
			int cascadeOffset = shadowIndex * SUN_LIGHT_CASCADES;
			float shadow = 1.0;
			for ( int i = SUN_LIGHT_CASCADES - 1; i >= 0; i -- ) {
				vec4 cascade = sunShadowCascade[ cascadeOffset + i ];
				if ( viewDepth >= cascade.x && viewDepth < cascade.y ) {
					float cascadeShadow = getShadow(
						shadowMap,
						sunLightShadow.shadowMapSize,
						sunLightShadow.shadowIntensity,
						sunLightShadow.shadowBias,
						sunLightShadow.shadowRadius,
						sunShadowMatrix[ cascadeOffset + i ] * shadowWorldPosition
					);
					shadow = mix( cascadeShadow, shadow, smoothstep( cascade.z, cascade.y, viewDepth ) );
				}
			}
			return shadow;
		}
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
	#if defined( SHADOWMAP_TYPE_PCF )
	float getPointShadow( samplerCubeShadow shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord, float shadowCameraNear, float shadowCameraFar ) {
		float shadow = 1.0;
		vec3 lightToPosition = shadowCoord.xyz;
		vec3 bd3D = normalize( lightToPosition );
		vec3 absVec = abs( lightToPosition );
		float viewSpaceZ = max( max( absVec.x, absVec.y ), absVec.z );
		if ( viewSpaceZ - shadowCameraFar <= 0.0 && viewSpaceZ - shadowCameraNear >= 0.0 ) {
			float lightDistance = length( lightToPosition );
			float depthRange = shadowCameraFar - shadowCameraNear;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				float depthA = - shadowCameraNear / depthRange - shadowBias;
				float depthB = shadowCameraNear * shadowCameraFar / ( depthRange * lightDistance );
			#else
				float depthA = shadowCameraFar / depthRange + shadowBias;
				float depthB = - shadowCameraNear * shadowCameraFar / ( depthRange * lightDistance );
			#endif
			float texelSize = shadowRadius / shadowMapSize.x;
			vec3 absDir = abs( bd3D );
			vec3 tangent = absDir.x > absDir.z ? vec3( 0.0, 1.0, 0.0 ) : vec3( 1.0, 0.0, 0.0 );
			tangent = normalize( cross( bd3D, tangent ) );
			vec3 bitangent = cross( bd3D, tangent );
			float phi = interleavedGradientNoise( gl_FragCoord.xy ) * PI2;
			shadow = 0.0;
			for ( int i = 0; i < 5; i ++ ) {
				vec2 offset = vogelDiskSample( i, 5, phi );
				vec3 direction = bd3D + ( tangent * offset.x + bitangent * offset.y ) * texelSize;
				vec3 absDirection = abs( direction );
				float dp = depthA + depthB / max( max( absDirection.x, absDirection.y ), absDirection.z );
				shadow += texture( shadowMap, vec4( direction, dp ) );
			}
			shadow *= 0.2;
		}
		return mix( 1.0, shadow, shadowIntensity );
	}
	#elif defined( SHADOWMAP_TYPE_BASIC )
	float getPointShadow( samplerCube shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord, float shadowCameraNear, float shadowCameraFar ) {
		float shadow = 1.0;
		vec3 lightToPosition = shadowCoord.xyz;
		vec3 absVec = abs( lightToPosition );
		float viewSpaceZ = max( max( absVec.x, absVec.y ), absVec.z );
		if ( viewSpaceZ - shadowCameraFar <= 0.0 && viewSpaceZ - shadowCameraNear >= 0.0 ) {
			float dp = ( shadowCameraFar * ( viewSpaceZ - shadowCameraNear ) ) / ( viewSpaceZ * ( shadowCameraFar - shadowCameraNear ) );
			dp += shadowBias;
			vec3 bd3D = normalize( lightToPosition );
			float depth = textureLod( shadowMap, bd3D, 0.0 ).r;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				depth = 1.0 - depth;
			#endif
			shadow = step( dp, depth );
		}
		return mix( 1.0, shadow, shadowIntensity );
	}
	#endif
	#endif
#endif`,wC=`#if NUM_SPOT_LIGHT_COORDS > 0
	uniform mat4 spotLightMatrix[ NUM_SPOT_LIGHT_COORDS ];
	varying vec4 vSpotLightCoord[ NUM_SPOT_LIGHT_COORDS ];
#endif
#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
		varying vec4 vSunShadowWorldPosition;
		varying vec3 vSunShadowWorldNormal;
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		uniform mat4 directionalShadowMatrix[ NUM_DIR_LIGHT_SHADOWS ];
		varying vec4 vDirectionalShadowCoord[ NUM_DIR_LIGHT_SHADOWS ];
		struct DirectionalLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform DirectionalLightShadow directionalLightShadows[ NUM_DIR_LIGHT_SHADOWS ];
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
		struct SpotLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SpotLightShadow spotLightShadows[ NUM_SPOT_LIGHT_SHADOWS ];
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		uniform mat4 pointShadowMatrix[ NUM_POINT_LIGHT_SHADOWS ];
		varying vec4 vPointShadowCoord[ NUM_POINT_LIGHT_SHADOWS ];
		struct PointLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
			float shadowCameraNear;
			float shadowCameraFar;
		};
		uniform PointLightShadow pointLightShadows[ NUM_POINT_LIGHT_SHADOWS ];
	#endif
#endif`,TC=`#if ( defined( USE_SHADOWMAP ) && ( NUM_DIR_LIGHT_SHADOWS > 0 || NUM_SUN_LIGHT_SHADOWS > 0 || NUM_POINT_LIGHT_SHADOWS > 0 ) ) || ( NUM_SPOT_LIGHT_COORDS > 0 )
	#ifdef HAS_NORMAL
		vec3 shadowWorldNormal = transformNormalByInverseViewMatrix( transformedNormal, viewMatrix );
	#else
		vec3 shadowWorldNormal = vec3( 0.0 );
	#endif
	vec4 shadowWorldPosition;
#endif
#if defined( USE_SHADOWMAP )
	#if NUM_SUN_LIGHT_SHADOWS > 0
		vSunShadowWorldPosition = vec4( worldPosition.xyz, - mvPosition.z );
		vSunShadowWorldNormal = shadowWorldNormal;
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_DIR_LIGHT_SHADOWS; i ++ ) {
			shadowWorldPosition = worldPosition + vec4( shadowWorldNormal * directionalLightShadows[ i ].shadowNormalBias, 0 );
			vDirectionalShadowCoord[ i ] = directionalShadowMatrix[ i ] * shadowWorldPosition;
		}
		#pragma unroll_loop_end
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_POINT_LIGHT_SHADOWS; i ++ ) {
			shadowWorldPosition = worldPosition + vec4( shadowWorldNormal * pointLightShadows[ i ].shadowNormalBias, 0 );
			vPointShadowCoord[ i ] = pointShadowMatrix[ i ] * shadowWorldPosition;
		}
		#pragma unroll_loop_end
	#endif
#endif
#if NUM_SPOT_LIGHT_COORDS > 0
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHT_COORDS; i ++ ) {
		shadowWorldPosition = worldPosition;
		#if ( defined( USE_SHADOWMAP ) && UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
			shadowWorldPosition.xyz += shadowWorldNormal * spotLightShadows[ i ].shadowNormalBias;
		#endif
		vSpotLightCoord[ i ] = spotLightMatrix[ i ] * shadowWorldPosition;
	}
	#pragma unroll_loop_end
#endif`,EC=`float getShadowMask() {
	float shadow = 1.0;
	#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
	SunLightShadow sunLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SUN_LIGHT_SHADOWS; i ++ ) {
		sunLight = sunLightShadows[ i ];
		shadow *= receiveShadow ? getSunShadow( sunShadowMap[ i ], sunLight, UNROLLED_LOOP_INDEX ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
	DirectionalLightShadow directionalLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_DIR_LIGHT_SHADOWS; i ++ ) {
		directionalLight = directionalLightShadows[ i ];
		shadow *= receiveShadow ? getShadow( directionalShadowMap[ i ], directionalLight.shadowMapSize, directionalLight.shadowIntensity, directionalLight.shadowBias, directionalLight.shadowRadius, vDirectionalShadowCoord[ i ] ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
	SpotLightShadow spotLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHT_SHADOWS; i ++ ) {
		spotLight = spotLightShadows[ i ];
		shadow *= receiveShadow ? getShadow( spotShadowMap[ i ], spotLight.shadowMapSize, spotLight.shadowIntensity, spotLight.shadowBias, spotLight.shadowRadius, vSpotLightCoord[ i ] ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0 && ( defined( SHADOWMAP_TYPE_PCF ) || defined( SHADOWMAP_TYPE_BASIC ) )
	PointLightShadow pointLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_POINT_LIGHT_SHADOWS; i ++ ) {
		pointLight = pointLightShadows[ i ];
		shadow *= receiveShadow ? getPointShadow( pointShadowMap[ i ], pointLight.shadowMapSize, pointLight.shadowIntensity, pointLight.shadowBias, pointLight.shadowRadius, vPointShadowCoord[ i ], pointLight.shadowCameraNear, pointLight.shadowCameraFar ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#endif
	return shadow;
}`,AC=`#ifdef USE_SKINNING
	mat4 boneMatX = getBoneMatrix( skinIndex.x );
	mat4 boneMatY = getBoneMatrix( skinIndex.y );
	mat4 boneMatZ = getBoneMatrix( skinIndex.z );
	mat4 boneMatW = getBoneMatrix( skinIndex.w );
#endif`,CC=`#ifdef USE_SKINNING
	uniform mat4 bindMatrix;
	uniform mat4 bindMatrixInverse;
	uniform highp sampler2D boneTexture;
	mat4 getBoneMatrix( const in float i ) {
		int size = textureSize( boneTexture, 0 ).x;
		int j = int( i ) * 4;
		int x = j % size;
		int y = j / size;
		vec4 v1 = texelFetch( boneTexture, ivec2( x, y ), 0 );
		vec4 v2 = texelFetch( boneTexture, ivec2( x + 1, y ), 0 );
		vec4 v3 = texelFetch( boneTexture, ivec2( x + 2, y ), 0 );
		vec4 v4 = texelFetch( boneTexture, ivec2( x + 3, y ), 0 );
		return mat4( v1, v2, v3, v4 );
	}
#endif`,RC=`#ifdef USE_SKINNING
	vec4 skinVertex = bindMatrix * vec4( transformed, 1.0 );
	vec4 skinned = vec4( 0.0 );
	skinned += boneMatX * skinVertex * skinWeight.x;
	skinned += boneMatY * skinVertex * skinWeight.y;
	skinned += boneMatZ * skinVertex * skinWeight.z;
	skinned += boneMatW * skinVertex * skinWeight.w;
	transformed = ( bindMatrixInverse * skinned ).xyz;
#endif`,PC=`#ifdef USE_SKINNING
	mat4 skinMatrix = mat4( 0.0 );
	skinMatrix += skinWeight.x * boneMatX;
	skinMatrix += skinWeight.y * boneMatY;
	skinMatrix += skinWeight.z * boneMatZ;
	skinMatrix += skinWeight.w * boneMatW;
	skinMatrix = bindMatrixInverse * skinMatrix * bindMatrix;
	objectNormal = vec4( skinMatrix * vec4( objectNormal, 0.0 ) ).xyz;
	#ifdef USE_TANGENT
		objectTangent = vec4( skinMatrix * vec4( objectTangent, 0.0 ) ).xyz;
	#endif
#endif`,IC=`float specularStrength;
#ifdef USE_SPECULARMAP
	vec4 texelSpecular = texture2D( specularMap, vSpecularMapUv );
	specularStrength = texelSpecular.r;
#else
	specularStrength = 1.0;
#endif`,LC=`#ifdef USE_SPECULARMAP
	uniform sampler2D specularMap;
#endif`,kC=`#if defined( TONE_MAPPING )
	gl_FragColor.rgb = toneMapping( gl_FragColor.rgb );
#endif`,NC=`#ifndef saturate
#define saturate( a ) clamp( a, 0.0, 1.0 )
#endif
uniform float toneMappingExposure;
vec3 LinearToneMapping( vec3 color ) {
	return saturate( toneMappingExposure * color );
}
vec3 ReinhardToneMapping( vec3 color ) {
	color *= toneMappingExposure;
	return saturate( color / ( vec3( 1.0 ) + color ) );
}
vec3 CineonToneMapping( vec3 color ) {
	color *= toneMappingExposure;
	color = max( vec3( 0.0 ), color - 0.004 );
	return pow( ( color * ( 6.2 * color + 0.5 ) ) / ( color * ( 6.2 * color + 1.7 ) + 0.06 ), vec3( 2.2 ) );
}
vec3 RRTAndODTFit( vec3 v ) {
	vec3 a = v * ( v + 0.0245786 ) - 0.000090537;
	vec3 b = v * ( 0.983729 * v + 0.4329510 ) + 0.238081;
	return a / b;
}
vec3 ACESFilmicToneMapping( vec3 color ) {
	const mat3 ACESInputMat = mat3(
		vec3( 0.59719, 0.07600, 0.02840 ),		vec3( 0.35458, 0.90834, 0.13383 ),
		vec3( 0.04823, 0.01566, 0.83777 )
	);
	const mat3 ACESOutputMat = mat3(
		vec3(  1.60475, -0.10208, -0.00327 ),		vec3( -0.53108,  1.10813, -0.07276 ),
		vec3( -0.07367, -0.00605,  1.07602 )
	);
	color *= toneMappingExposure / 0.6;
	color = ACESInputMat * color;
	color = RRTAndODTFit( color );
	color = ACESOutputMat * color;
	return saturate( color );
}
const mat3 LINEAR_REC2020_TO_LINEAR_SRGB = mat3(
	vec3( 1.6605, - 0.1246, - 0.0182 ),
	vec3( - 0.5876, 1.1329, - 0.1006 ),
	vec3( - 0.0728, - 0.0083, 1.1187 )
);
const mat3 LINEAR_SRGB_TO_LINEAR_REC2020 = mat3(
	vec3( 0.6274, 0.0691, 0.0164 ),
	vec3( 0.3293, 0.9195, 0.0880 ),
	vec3( 0.0433, 0.0113, 0.8956 )
);
vec3 agxDefaultContrastApprox( vec3 x ) {
	vec3 x2 = x * x;
	vec3 x4 = x2 * x2;
	return + 15.5 * x4 * x2
		- 40.14 * x4 * x
		+ 31.96 * x4
		- 6.868 * x2 * x
		+ 0.4298 * x2
		+ 0.1191 * x
		- 0.00232;
}
vec3 AgXToneMapping( vec3 color ) {
	const mat3 AgXInsetMatrix = mat3(
		vec3( 0.856627153315983, 0.137318972929847, 0.11189821299995 ),
		vec3( 0.0951212405381588, 0.761241990602591, 0.0767994186031903 ),
		vec3( 0.0482516061458583, 0.101439036467562, 0.811302368396859 )
	);
	const mat3 AgXOutsetMatrix = mat3(
		vec3( 1.1271005818144368, - 0.1413297634984383, - 0.14132976349843826 ),
		vec3( - 0.11060664309660323, 1.157823702216272, - 0.11060664309660294 ),
		vec3( - 0.016493938717834573, - 0.016493938717834257, 1.2519364065950405 )
	);
	const float AgxMinEv = - 12.47393;	const float AgxMaxEv = 4.026069;
	color *= toneMappingExposure;
	color = LINEAR_SRGB_TO_LINEAR_REC2020 * color;
	color = AgXInsetMatrix * color;
	color = max( color, 1e-10 );	color = log2( color );
	color = ( color - AgxMinEv ) / ( AgxMaxEv - AgxMinEv );
	color = clamp( color, 0.0, 1.0 );
	color = agxDefaultContrastApprox( color );
	color = AgXOutsetMatrix * color;
	color = pow( max( vec3( 0.0 ), color ), vec3( 2.2 ) );
	color = LINEAR_REC2020_TO_LINEAR_SRGB * color;
	color = clamp( color, 0.0, 1.0 );
	return color;
}
vec3 NeutralToneMapping( vec3 color ) {
	const float StartCompression = 0.8 - 0.04;
	const float Desaturation = 0.15;
	color *= toneMappingExposure;
	float x = min( color.r, min( color.g, color.b ) );
	float offset = x < 0.08 ? x - 6.25 * x * x : 0.04;
	color -= offset;
	float peak = max( color.r, max( color.g, color.b ) );
	if ( peak < StartCompression ) return color;
	float d = 1. - StartCompression;
	float newPeak = 1. - d * d / ( peak + d - StartCompression );
	color *= newPeak / peak;
	float g = 1. - 1. / ( Desaturation * ( peak - newPeak ) + 1. );
	return mix( color, vec3( newPeak ), g );
}
vec3 CustomToneMapping( vec3 color ) { return color; }`,DC=`#ifdef USE_TRANSMISSION
	material.transmission = transmission;
	material.transmissionAlpha = 1.0;
	material.thickness = thickness;
	material.attenuationDistance = attenuationDistance;
	material.attenuationColor = attenuationColor;
	#ifdef USE_TRANSMISSIONMAP
		material.transmission *= texture2D( transmissionMap, vTransmissionMapUv ).r;
	#endif
	#ifdef USE_THICKNESSMAP
		material.thickness *= texture2D( thicknessMap, vThicknessMapUv ).g;
	#endif
	vec3 pos = vWorldPosition;
	vec3 v = normalize( cameraPosition - pos );
	vec3 n = transformNormalByInverseViewMatrix( normal, viewMatrix );
	vec4 transmitted = getIBLVolumeRefraction(
		n, v, material.roughness, material.diffuseContribution, material.specularColorBlended, material.specularF90,
		pos, modelMatrix, viewMatrix, projectionMatrix, material.dispersion, material.ior, material.thickness,
		material.attenuationColor, material.attenuationDistance );
	material.transmissionAlpha = mix( material.transmissionAlpha, transmitted.a, material.transmission );
	totalDiffuse = mix( totalDiffuse, transmitted.rgb, material.transmission );
#endif`,OC=`#ifdef USE_TRANSMISSION
	uniform float transmission;
	uniform float thickness;
	uniform float attenuationDistance;
	uniform vec3 attenuationColor;
	#ifdef USE_TRANSMISSIONMAP
		uniform sampler2D transmissionMap;
	#endif
	#ifdef USE_THICKNESSMAP
		uniform sampler2D thicknessMap;
	#endif
	uniform vec2 transmissionSamplerSize;
	uniform sampler2D transmissionSamplerMap;
	uniform mat4 modelMatrix;
	uniform mat4 projectionMatrix;
	varying vec3 vWorldPosition;
	float w0( float a ) {
		return ( 1.0 / 6.0 ) * ( a * ( a * ( - a + 3.0 ) - 3.0 ) + 1.0 );
	}
	float w1( float a ) {
		return ( 1.0 / 6.0 ) * ( a *  a * ( 3.0 * a - 6.0 ) + 4.0 );
	}
	float w2( float a ){
		return ( 1.0 / 6.0 ) * ( a * ( a * ( - 3.0 * a + 3.0 ) + 3.0 ) + 1.0 );
	}
	float w3( float a ) {
		return ( 1.0 / 6.0 ) * ( a * a * a );
	}
	float g0( float a ) {
		return w0( a ) + w1( a );
	}
	float g1( float a ) {
		return w2( a ) + w3( a );
	}
	float h0( float a ) {
		return - 1.0 + w1( a ) / ( w0( a ) + w1( a ) );
	}
	float h1( float a ) {
		return 1.0 + w3( a ) / ( w2( a ) + w3( a ) );
	}
	vec4 bicubic( sampler2D tex, vec2 uv, vec4 texelSize, float lod ) {
		uv = uv * texelSize.zw + 0.5;
		vec2 iuv = floor( uv );
		vec2 fuv = fract( uv );
		float g0x = g0( fuv.x );
		float g1x = g1( fuv.x );
		float h0x = h0( fuv.x );
		float h1x = h1( fuv.x );
		float h0y = h0( fuv.y );
		float h1y = h1( fuv.y );
		vec2 p0 = ( vec2( iuv.x + h0x, iuv.y + h0y ) - 0.5 ) * texelSize.xy;
		vec2 p1 = ( vec2( iuv.x + h1x, iuv.y + h0y ) - 0.5 ) * texelSize.xy;
		vec2 p2 = ( vec2( iuv.x + h0x, iuv.y + h1y ) - 0.5 ) * texelSize.xy;
		vec2 p3 = ( vec2( iuv.x + h1x, iuv.y + h1y ) - 0.5 ) * texelSize.xy;
		return g0( fuv.y ) * ( g0x * textureLod( tex, p0, lod ) + g1x * textureLod( tex, p1, lod ) ) +
			g1( fuv.y ) * ( g0x * textureLod( tex, p2, lod ) + g1x * textureLod( tex, p3, lod ) );
	}
	vec4 textureBicubic( sampler2D sampler, vec2 uv, float lod ) {
		vec2 fLodSize = vec2( textureSize( sampler, int( lod ) ) );
		vec2 cLodSize = vec2( textureSize( sampler, int( lod + 1.0 ) ) );
		vec2 fLodSizeInv = 1.0 / fLodSize;
		vec2 cLodSizeInv = 1.0 / cLodSize;
		vec4 fSample = bicubic( sampler, uv, vec4( fLodSizeInv, fLodSize ), floor( lod ) );
		vec4 cSample = bicubic( sampler, uv, vec4( cLodSizeInv, cLodSize ), ceil( lod ) );
		return mix( fSample, cSample, fract( lod ) );
	}
	vec3 getVolumeTransmissionRay( const in vec3 n, const in vec3 v, const in float thickness, const in float ior, const in mat4 modelMatrix ) {
		vec3 refractionVector = refract( - v, normalize( n ), 1.0 / ior );
		vec3 modelScale;
		modelScale.x = length( vec3( modelMatrix[ 0 ].xyz ) );
		modelScale.y = length( vec3( modelMatrix[ 1 ].xyz ) );
		modelScale.z = length( vec3( modelMatrix[ 2 ].xyz ) );
		return normalize( refractionVector ) * thickness * modelScale;
	}
	float applyIorToRoughness( const in float roughness, const in float ior ) {
		return roughness * clamp( ior * 2.0 - 2.0, 0.0, 1.0 );
	}
	vec4 getTransmissionSample( const in vec2 fragCoord, const in float roughness, const in float ior ) {
		float lod = log2( transmissionSamplerSize.x ) * applyIorToRoughness( roughness, ior );
		return textureBicubic( transmissionSamplerMap, fragCoord.xy, lod );
	}
	vec3 volumeAttenuation( const in float transmissionDistance, const in vec3 attenuationColor, const in float attenuationDistance ) {
		if ( isinf( attenuationDistance ) ) {
			return vec3( 1.0 );
		} else {
			vec3 attenuationCoefficient = -log( attenuationColor ) / attenuationDistance;
			vec3 transmittance = exp( - attenuationCoefficient * transmissionDistance );			return transmittance;
		}
	}
	vec4 getIBLVolumeRefraction( const in vec3 n, const in vec3 v, const in float roughness, const in vec3 diffuseColor,
		const in vec3 specularColor, const in float specularF90, const in vec3 position, const in mat4 modelMatrix,
		const in mat4 viewMatrix, const in mat4 projMatrix, const in float dispersion, const in float ior, const in float thickness,
		const in vec3 attenuationColor, const in float attenuationDistance ) {
		vec4 transmittedLight;
		vec3 transmittance;
		#ifdef USE_DISPERSION
			float halfSpread = ( ior - 1.0 ) * 0.025 * dispersion;
			vec3 iors = vec3( ior - halfSpread, ior, ior + halfSpread );
			for ( int i = 0; i < 3; i ++ ) {
				vec3 transmissionRay = getVolumeTransmissionRay( n, v, thickness, iors[ i ], modelMatrix );
				vec3 refractedRayExit = position + transmissionRay;
				vec4 ndcPos = projMatrix * viewMatrix * vec4( refractedRayExit, 1.0 );
				vec2 refractionCoords = ndcPos.xy / ndcPos.w;
				refractionCoords += 1.0;
				refractionCoords /= 2.0;
				vec4 transmissionSample = getTransmissionSample( refractionCoords, roughness, iors[ i ] );
				transmittedLight[ i ] = transmissionSample[ i ];
				transmittedLight.a += transmissionSample.a;
				transmittance[ i ] = diffuseColor[ i ] * volumeAttenuation( length( transmissionRay ), attenuationColor, attenuationDistance )[ i ];
			}
			transmittedLight.a /= 3.0;
		#else
			vec3 transmissionRay = getVolumeTransmissionRay( n, v, thickness, ior, modelMatrix );
			vec3 refractedRayExit = position + transmissionRay;
			vec4 ndcPos = projMatrix * viewMatrix * vec4( refractedRayExit, 1.0 );
			vec2 refractionCoords = ndcPos.xy / ndcPos.w;
			refractionCoords += 1.0;
			refractionCoords /= 2.0;
			transmittedLight = getTransmissionSample( refractionCoords, roughness, ior );
			transmittance = diffuseColor * volumeAttenuation( length( transmissionRay ), attenuationColor, attenuationDistance );
		#endif
		vec3 attenuatedColor = transmittance * transmittedLight.rgb;
		vec3 F = EnvironmentBRDF( n, v, specularColor, specularF90, roughness );
		float transmittanceFactor = ( transmittance.r + transmittance.g + transmittance.b ) / 3.0;
		return vec4( ( 1.0 - F ) * attenuatedColor, 1.0 - ( 1.0 - transmittedLight.a ) * transmittanceFactor );
	}
#endif`,UC=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	varying vec2 vUv;
#endif
#ifdef USE_MAP
	varying vec2 vMapUv;
#endif
#ifdef USE_ALPHAMAP
	varying vec2 vAlphaMapUv;
#endif
#ifdef USE_LIGHTMAP
	varying vec2 vLightMapUv;
#endif
#ifdef USE_AOMAP
	varying vec2 vAoMapUv;
#endif
#ifdef USE_BUMPMAP
	varying vec2 vBumpMapUv;
#endif
#ifdef USE_NORMALMAP
	varying vec2 vNormalMapUv;
#endif
#ifdef USE_EMISSIVEMAP
	varying vec2 vEmissiveMapUv;
#endif
#ifdef USE_METALNESSMAP
	varying vec2 vMetalnessMapUv;
#endif
#ifdef USE_ROUGHNESSMAP
	varying vec2 vRoughnessMapUv;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	varying vec2 vDiffuseRoughnessMapUv;
#endif
#ifdef USE_ANISOTROPYMAP
	varying vec2 vAnisotropyMapUv;
#endif
#ifdef USE_CLEARCOATMAP
	varying vec2 vClearcoatMapUv;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	varying vec2 vClearcoatNormalMapUv;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	varying vec2 vClearcoatRoughnessMapUv;
#endif
#ifdef USE_IRIDESCENCEMAP
	varying vec2 vIridescenceMapUv;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	varying vec2 vIridescenceThicknessMapUv;
#endif
#ifdef USE_SHEEN_COLORMAP
	varying vec2 vSheenColorMapUv;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	varying vec2 vSheenRoughnessMapUv;
#endif
#ifdef USE_SPECULARMAP
	varying vec2 vSpecularMapUv;
#endif
#ifdef USE_SPECULAR_COLORMAP
	varying vec2 vSpecularColorMapUv;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	varying vec2 vSpecularIntensityMapUv;
#endif
#ifdef USE_TRANSMISSIONMAP
	uniform mat3 transmissionMapTransform;
	varying vec2 vTransmissionMapUv;
#endif
#ifdef USE_THICKNESSMAP
	uniform mat3 thicknessMapTransform;
	varying vec2 vThicknessMapUv;
#endif`,FC=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	varying vec2 vUv;
#endif
#ifdef USE_MAP
	uniform mat3 mapTransform;
	varying vec2 vMapUv;
#endif
#ifdef USE_ALPHAMAP
	uniform mat3 alphaMapTransform;
	varying vec2 vAlphaMapUv;
#endif
#ifdef USE_LIGHTMAP
	uniform mat3 lightMapTransform;
	varying vec2 vLightMapUv;
#endif
#ifdef USE_AOMAP
	uniform mat3 aoMapTransform;
	varying vec2 vAoMapUv;
#endif
#ifdef USE_BUMPMAP
	uniform mat3 bumpMapTransform;
	varying vec2 vBumpMapUv;
#endif
#ifdef USE_NORMALMAP
	uniform mat3 normalMapTransform;
	varying vec2 vNormalMapUv;
#endif
#ifdef USE_DISPLACEMENTMAP
	uniform mat3 displacementMapTransform;
	varying vec2 vDisplacementMapUv;
#endif
#ifdef USE_EMISSIVEMAP
	uniform mat3 emissiveMapTransform;
	varying vec2 vEmissiveMapUv;
#endif
#ifdef USE_METALNESSMAP
	uniform mat3 metalnessMapTransform;
	varying vec2 vMetalnessMapUv;
#endif
#ifdef USE_ROUGHNESSMAP
	uniform mat3 roughnessMapTransform;
	varying vec2 vRoughnessMapUv;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	uniform mat3 diffuseRoughnessMapTransform;
	varying vec2 vDiffuseRoughnessMapUv;
#endif
#ifdef USE_ANISOTROPYMAP
	uniform mat3 anisotropyMapTransform;
	varying vec2 vAnisotropyMapUv;
#endif
#ifdef USE_CLEARCOATMAP
	uniform mat3 clearcoatMapTransform;
	varying vec2 vClearcoatMapUv;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	uniform mat3 clearcoatNormalMapTransform;
	varying vec2 vClearcoatNormalMapUv;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	uniform mat3 clearcoatRoughnessMapTransform;
	varying vec2 vClearcoatRoughnessMapUv;
#endif
#ifdef USE_SHEEN_COLORMAP
	uniform mat3 sheenColorMapTransform;
	varying vec2 vSheenColorMapUv;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	uniform mat3 sheenRoughnessMapTransform;
	varying vec2 vSheenRoughnessMapUv;
#endif
#ifdef USE_IRIDESCENCEMAP
	uniform mat3 iridescenceMapTransform;
	varying vec2 vIridescenceMapUv;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	uniform mat3 iridescenceThicknessMapTransform;
	varying vec2 vIridescenceThicknessMapUv;
#endif
#ifdef USE_SPECULARMAP
	uniform mat3 specularMapTransform;
	varying vec2 vSpecularMapUv;
#endif
#ifdef USE_SPECULAR_COLORMAP
	uniform mat3 specularColorMapTransform;
	varying vec2 vSpecularColorMapUv;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	uniform mat3 specularIntensityMapTransform;
	varying vec2 vSpecularIntensityMapUv;
#endif
#ifdef USE_TRANSMISSIONMAP
	uniform mat3 transmissionMapTransform;
	varying vec2 vTransmissionMapUv;
#endif
#ifdef USE_THICKNESSMAP
	uniform mat3 thicknessMapTransform;
	varying vec2 vThicknessMapUv;
#endif`,BC=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	vUv = vec3( uv, 1 ).xy;
#endif
#ifdef USE_MAP
	vMapUv = ( mapTransform * vec3( MAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ALPHAMAP
	vAlphaMapUv = ( alphaMapTransform * vec3( ALPHAMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_LIGHTMAP
	vLightMapUv = ( lightMapTransform * vec3( LIGHTMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_AOMAP
	vAoMapUv = ( aoMapTransform * vec3( AOMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_BUMPMAP
	vBumpMapUv = ( bumpMapTransform * vec3( BUMPMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_NORMALMAP
	vNormalMapUv = ( normalMapTransform * vec3( NORMALMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_DISPLACEMENTMAP
	vDisplacementMapUv = ( displacementMapTransform * vec3( DISPLACEMENTMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_EMISSIVEMAP
	vEmissiveMapUv = ( emissiveMapTransform * vec3( EMISSIVEMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_METALNESSMAP
	vMetalnessMapUv = ( metalnessMapTransform * vec3( METALNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ROUGHNESSMAP
	vRoughnessMapUv = ( roughnessMapTransform * vec3( ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	vDiffuseRoughnessMapUv = ( diffuseRoughnessMapTransform * vec3( DIFFUSE_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ANISOTROPYMAP
	vAnisotropyMapUv = ( anisotropyMapTransform * vec3( ANISOTROPYMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOATMAP
	vClearcoatMapUv = ( clearcoatMapTransform * vec3( CLEARCOATMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	vClearcoatNormalMapUv = ( clearcoatNormalMapTransform * vec3( CLEARCOAT_NORMALMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	vClearcoatRoughnessMapUv = ( clearcoatRoughnessMapTransform * vec3( CLEARCOAT_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_IRIDESCENCEMAP
	vIridescenceMapUv = ( iridescenceMapTransform * vec3( IRIDESCENCEMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	vIridescenceThicknessMapUv = ( iridescenceThicknessMapTransform * vec3( IRIDESCENCE_THICKNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SHEEN_COLORMAP
	vSheenColorMapUv = ( sheenColorMapTransform * vec3( SHEEN_COLORMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	vSheenRoughnessMapUv = ( sheenRoughnessMapTransform * vec3( SHEEN_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULARMAP
	vSpecularMapUv = ( specularMapTransform * vec3( SPECULARMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULAR_COLORMAP
	vSpecularColorMapUv = ( specularColorMapTransform * vec3( SPECULAR_COLORMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	vSpecularIntensityMapUv = ( specularIntensityMapTransform * vec3( SPECULAR_INTENSITYMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_TRANSMISSIONMAP
	vTransmissionMapUv = ( transmissionMapTransform * vec3( TRANSMISSIONMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_THICKNESSMAP
	vThicknessMapUv = ( thicknessMapTransform * vec3( THICKNESSMAP_UV, 1 ) ).xy;
#endif`,zC=`#if defined( USE_ENVMAP ) || defined( DISTANCE ) || defined ( USE_SHADOWMAP ) || defined ( USE_TRANSMISSION ) || NUM_SPOT_LIGHT_COORDS > 0
	vec4 worldPosition = vec4( transformed, 1.0 );
	#ifdef USE_BATCHING
		worldPosition = batchingMatrix * worldPosition;
	#endif
	#ifdef USE_INSTANCING
		worldPosition = instanceMatrix * worldPosition;
	#endif
	worldPosition = modelMatrix * worldPosition;
#endif`,HC=`varying vec2 vUv;
uniform mat3 uvTransform;
void main() {
	vUv = ( uvTransform * vec3( uv, 1 ) ).xy;
	gl_Position = vec4( position.xy, 1.0, 1.0 );
}`,GC=`uniform sampler2D t2D;
uniform float backgroundIntensity;
varying vec2 vUv;
void main() {
	vec4 texColor = texture2D( t2D, vUv );
	#ifdef DECODE_VIDEO_TEXTURE
		texColor = vec4( mix( pow( texColor.rgb * 0.9478672986 + vec3( 0.0521327014 ), vec3( 2.4 ) ), texColor.rgb * 0.0773993808, vec3( lessThanEqual( texColor.rgb, vec3( 0.04045 ) ) ) ), texColor.w );
	#endif
	texColor.rgb *= backgroundIntensity;
	gl_FragColor = texColor;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,VC=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,WC=`uniform float backgroundBlurriness;
uniform float backgroundIntensity;
uniform mat3 backgroundRotation;
varying vec3 vWorldDirection;
#include <envmap_common_pars_fragment>
#ifndef ENVMAP_TYPE_PMREM
vec3 cubeDirection( int axis, float side, vec2 uv ) {
	vec3 d = vec3( 2.0 * uv - 1.0, side );
	return axis == 0 ? d.zxy : axis == 1 ? d.yzx : d;
}
vec4 sampleBlurred( vec3 direction ) {
	vec3 a = abs( direction );
	int axis = a.x > a.z && a.x > a.y ? 0 : a.z > a.y ? 2 : 1;
	vec3 d = direction / max( max( a.x, a.y ), a.z );
	float side = d[ axis ];
	vec2 uv = 0.5 * ( axis == 0 ? d.yz : axis == 1 ? d.zx : d.xy ) + 0.5;
	float size = float( textureSize( envMap, 0 ).x );
	vec2 p = uv * size - 0.5;
	vec2 i = floor( p );
	vec2 f = p - i;
	vec2 s1 = ( 1.0 + f * ( 3.0 + f * ( 3.0 - 2.0 * f ) ) ) / 6.0;
	vec2 s0 = 1.0 - s1;
	vec2 q = 1.0 - f;
	vec2 t0 = ( i + 0.5 - q * q * q / ( 6.0 * s0 ) ) / size;
	vec2 t1 = ( i + 1.5 + f * f * f / ( 6.0 * s1 ) ) / size;
	return mix(
		mix( textureCube( envMap, cubeDirection( axis, side, t0 ) ), textureCube( envMap, cubeDirection( axis, side, vec2( t1.x, t0.y ) ) ), s1.x ),
		mix( textureCube( envMap, cubeDirection( axis, side, vec2( t0.x, t1.y ) ) ), textureCube( envMap, cubeDirection( axis, side, t1 ) ), s1.x ),
		s1.y
	);
}
#endif
void main() {
	#ifdef ENVMAP_TYPE_PMREM
		vec4 texColor = textureLod( envMap, backgroundRotation * vWorldDirection, roughnessToMip( backgroundBlurriness ) );
	#else
		vec3 direction = backgroundRotation * vWorldDirection;
		vec4 texColor;
		if ( backgroundBlurriness > 0.0 ) {
			texColor = sampleBlurred( direction );
		} else {
			texColor = textureCube( envMap, direction );
		}
	#endif
	texColor.rgb *= backgroundIntensity;
	gl_FragColor = texColor;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,$C=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,XC=`uniform samplerCube tCube;
uniform float tFlip;
uniform float opacity;
varying vec3 vWorldDirection;
void main() {
	vec4 texColor = textureCube( tCube, vec3( tFlip * vWorldDirection.x, vWorldDirection.yz ) );
	gl_FragColor = texColor;
	gl_FragColor.a *= opacity;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,qC=`#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
varying vec2 vHighPrecisionZW;
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <skinbase_vertex>
	#include <morphinstance_vertex>
	#ifdef USE_DISPLACEMENTMAP
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vHighPrecisionZW = gl_Position.zw;
}`,YC=`#if DEPTH_PACKING == 3200
	uniform float opacity;
#endif
#include <common>
#include <packing>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
varying vec2 vHighPrecisionZW;
void main() {
	vec4 diffuseColor = vec4( 1.0 );
	#include <clipping_planes_fragment>
	#if DEPTH_PACKING == 3200
		diffuseColor.a = opacity;
	#endif
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <logdepthbuf_fragment>
	#ifdef USE_REVERSED_DEPTH_BUFFER
		float fragCoordZ = vHighPrecisionZW[ 0 ] / vHighPrecisionZW[ 1 ];
	#else
		float fragCoordZ = 0.5 * vHighPrecisionZW[ 0 ] / vHighPrecisionZW[ 1 ] + 0.5;
	#endif
	#if DEPTH_PACKING == 3200
		gl_FragColor = vec4( vec3( 1.0 - fragCoordZ ), opacity );
	#elif DEPTH_PACKING == 3201
		gl_FragColor = packDepthToRGBA( fragCoordZ );
	#elif DEPTH_PACKING == 3202
		gl_FragColor = vec4( packDepthToRGB( fragCoordZ ), 1.0 );
	#elif DEPTH_PACKING == 3203
		gl_FragColor = vec4( packDepthToRG( fragCoordZ ), 0.0, 1.0 );
	#endif
}`,ZC=`#define DISTANCE
varying vec3 vWorldPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <skinbase_vertex>
	#include <morphinstance_vertex>
	#ifdef USE_DISPLACEMENTMAP
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <worldpos_vertex>
	#include <clipping_planes_vertex>
	vWorldPosition = worldPosition.xyz;
}`,KC=`#define DISTANCE
uniform vec3 referencePosition;
uniform float nearDistance;
uniform float farDistance;
varying vec3 vWorldPosition;
#include <common>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( 1.0 );
	#include <clipping_planes_fragment>
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	float dist = length( vWorldPosition - referencePosition );
	dist = ( dist - nearDistance ) / ( farDistance - nearDistance );
	dist = saturate( dist );
	gl_FragColor = vec4( dist, 0.0, 0.0, 1.0 );
}`,jC=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
}`,JC=`uniform sampler2D tEquirect;
varying vec3 vWorldDirection;
#include <common>
void main() {
	vec3 direction = normalize( vWorldDirection );
	vec2 sampleUV = equirectUv( direction );
	gl_FragColor = texture2D( tEquirect, sampleUV );
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,QC=`uniform float scale;
attribute float lineDistance;
varying float vLineDistance;
#include <common>
#include <uv_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	vLineDistance = scale * lineDistance;
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
}`,tR=`uniform vec3 diffuse;
uniform float opacity;
uniform float dashSize;
uniform float totalSize;
varying float vLineDistance;
#include <common>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	if ( mod( vLineDistance, totalSize ) > dashSize ) {
		discard;
	}
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,eR=`#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#if defined ( USE_ENVMAP ) || defined ( USE_SKINNING )
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinbase_vertex>
		#include <skinnormal_vertex>
		#include <defaultnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <fog_vertex>
}`,nR=`uniform vec3 diffuse;
uniform float opacity;
#ifndef FLAT_SHADED
	varying vec3 vNormal;
#endif
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <fog_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	#ifdef USE_LIGHTMAP
		vec4 lightMapTexel = texture2D( lightMap, vLightMapUv );
		reflectedLight.indirectDiffuse += lightMapTexel.rgb * lightMapIntensity * RECIPROCAL_PI;
	#else
		reflectedLight.indirectDiffuse += vec3( 1.0 );
	#endif
	#include <aomap_fragment>
	reflectedLight.indirectDiffuse *= diffuseColor.rgb;
	vec3 outgoingLight = reflectedLight.indirectDiffuse;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,iR=`#define LAMBERT
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,sR=`#define LAMBERT
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_lambert_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_lambert_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + totalEmissiveRadiance;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,rR=`#define MATCAP
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <color_pars_vertex>
#include <displacementmap_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
	vViewPosition = - mvPosition.xyz;
}`,oR=`#define MATCAP
uniform vec3 diffuse;
uniform float opacity;
uniform sampler2D matcap;
varying vec3 vViewPosition;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <normal_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	vec3 viewDir = normalize( vViewPosition );
	vec3 x = normalize( vec3( viewDir.z, 0.0, - viewDir.x ) );
	vec3 y = cross( viewDir, x );
	vec2 uv = vec2( dot( x, normal ), dot( y, normal ) ) * 0.495 + 0.5;
	#ifdef USE_MATCAP
		vec4 matcapColor = texture2D( matcap, uv );
	#else
		vec4 matcapColor = vec4( vec3( mix( 0.2, 0.8, uv.y ) ), 1.0 );
	#endif
	vec3 outgoingLight = diffuseColor.rgb * matcapColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,aR=`#define NORMAL
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	varying vec3 vViewPosition;
#endif
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	vViewPosition = - mvPosition.xyz;
#endif
}`,lR=`#define NORMAL
uniform float opacity;
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	varying vec3 vViewPosition;
#endif
#include <uv_pars_fragment>
#include <normal_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( 0.0, 0.0, 0.0, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	gl_FragColor = vec4( normalize( normal ) * 0.5 + 0.5, diffuseColor.a );
	#ifdef OPAQUE
		gl_FragColor.a = 1.0;
	#endif
}`,cR=`#define PHONG
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,hR=`#define PHONG
uniform vec3 diffuse;
uniform vec3 emissive;
uniform vec3 specular;
uniform float shininess;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_phong_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_phong_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + reflectedLight.directSpecular + reflectedLight.indirectSpecular + totalEmissiveRadiance;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,uR=`#define STANDARD
varying vec3 vViewPosition;
#ifdef USE_TRANSMISSION
	varying vec3 vWorldPosition;
#endif
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
#ifdef USE_TRANSMISSION
	vWorldPosition = worldPosition.xyz;
#endif
}`,dR=`#define STANDARD
#ifdef PHYSICAL
	#define IOR
	#define USE_SPECULAR
#endif
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float roughness;
uniform float metalness;
uniform float opacity;
#ifdef IOR
	uniform float ior;
#endif
#ifdef USE_SPECULAR
	uniform float specularIntensity;
	uniform vec3 specularColor;
	#ifdef USE_SPECULAR_COLORMAP
		uniform sampler2D specularColorMap;
	#endif
	#ifdef USE_SPECULAR_INTENSITYMAP
		uniform sampler2D specularIntensityMap;
	#endif
#endif
#ifdef USE_CLEARCOAT
	uniform float clearcoat;
	uniform float clearcoatRoughness;
#endif
#ifdef USE_DIFFUSE_ROUGHNESS
	uniform float diffuseRoughness;
	#ifdef USE_DIFFUSE_ROUGHNESSMAP
		uniform sampler2D diffuseRoughnessMap;
	#endif
#endif
#ifdef USE_DISPERSION
	uniform float dispersion;
#endif
#ifdef USE_RETROREFLECTION
	uniform float retroreflectivity;
#endif
#ifdef USE_IRIDESCENCE
	uniform float iridescence;
	uniform float iridescenceIOR;
	uniform float iridescenceThicknessMinimum;
	uniform float iridescenceThicknessMaximum;
#endif
#ifdef USE_SHEEN
	uniform vec3 sheenColor;
	uniform float sheenRoughness;
	#ifdef USE_SHEEN_COLORMAP
		uniform sampler2D sheenColorMap;
	#endif
	#ifdef USE_SHEEN_ROUGHNESSMAP
		uniform sampler2D sheenRoughnessMap;
	#endif
#endif
#ifdef USE_ANISOTROPY
	uniform vec2 anisotropyVector;
	#ifdef USE_ANISOTROPYMAP
		uniform sampler2D anisotropyMap;
	#endif
#endif
varying vec3 vViewPosition;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <iridescence_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_physical_pars_fragment>
#include <transmission_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <clearcoat_pars_fragment>
#include <iridescence_pars_fragment>
#include <roughnessmap_pars_fragment>
#include <metalnessmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <roughnessmap_fragment>
	#include <metalnessmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <clearcoat_normal_fragment_begin>
	#include <clearcoat_normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_physical_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 totalDiffuse = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse;
	vec3 totalSpecular = reflectedLight.directSpecular + reflectedLight.indirectSpecular;
	#include <transmission_fragment>
	vec3 outgoingLight = totalDiffuse + totalSpecular + totalEmissiveRadiance;
	#ifdef USE_SHEEN
 
		outgoingLight = outgoingLight + sheenSpecularDirect + sheenSpecularIndirect;
 
 	#endif
	#ifdef USE_CLEARCOAT
		float dotNVcc = saturate( dot( geometryClearcoatNormal, geometryViewDir ) );
		vec3 Fcc = F_Schlick( material.clearcoatF0, material.clearcoatF90, dotNVcc );
		outgoingLight = outgoingLight * ( 1.0 - material.clearcoat * Fcc ) + ( clearcoatSpecularDirect + clearcoatSpecularIndirect ) * material.clearcoat;
	#endif
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,fR=`#define TOON
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,pR=`#define TOON
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <gradientmap_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_toon_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_toon_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + totalEmissiveRadiance;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,mR=`uniform float size;
uniform float scale;
#include <common>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
#ifdef USE_POINTS_UV
	varying vec2 vUv;
	uniform mat3 uvTransform;
#endif
void main() {
	#ifdef USE_POINTS_UV
		vUv = ( uvTransform * vec3( uv, 1 ) ).xy;
	#endif
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <project_vertex>
	gl_PointSize = size;
	#ifdef USE_SIZEATTENUATION
		bool isPerspective = isPerspectiveMatrix( projectionMatrix );
		if ( isPerspective ) gl_PointSize *= ( scale / - mvPosition.z );
	#endif
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <worldpos_vertex>
	#include <fog_vertex>
}`,gR=`uniform vec3 diffuse;
uniform float opacity;
#include <common>
#include <color_pars_fragment>
#include <map_particle_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_particle_fragment>
	#include <color_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,yR=`#include <common>
#include <batching_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <shadowmap_pars_vertex>
void main() {
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,xR=`uniform vec3 color;
uniform float opacity;
#include <common>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <logdepthbuf_pars_fragment>
#include <shadowmap_pars_fragment>
#include <shadowmask_pars_fragment>
void main() {
	#include <logdepthbuf_fragment>
	gl_FragColor = vec4( color, opacity * ( 1.0 - getShadowMask() ) );
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,vR=`uniform float rotation;
uniform vec2 center;
#include <common>
#include <uv_pars_vertex>
#include <fog_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	vec4 mvPosition = modelViewMatrix[ 3 ];
	vec2 scale = vec2( length( modelMatrix[ 0 ].xyz ), length( modelMatrix[ 1 ].xyz ) );
	#ifndef USE_SIZEATTENUATION
		bool isPerspective = isPerspectiveMatrix( projectionMatrix );
		if ( isPerspective ) scale *= - mvPosition.z;
	#endif
	vec2 alignedPosition = ( position.xy - ( center - vec2( 0.5 ) ) ) * scale;
	vec2 rotatedPosition;
	rotatedPosition.x = cos( rotation ) * alignedPosition.x - sin( rotation ) * alignedPosition.y;
	rotatedPosition.y = sin( rotation ) * alignedPosition.x + cos( rotation ) * alignedPosition.y;
	mvPosition.xy += rotatedPosition;
	gl_Position = projectionMatrix * mvPosition;
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
}`,_R=`uniform vec3 diffuse;
uniform float opacity;
#include <common>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
}`,we={alphahash_fragment:GE,alphahash_pars_fragment:VE,alphamap_fragment:WE,alphamap_pars_fragment:$E,alphatest_fragment:XE,alphatest_pars_fragment:qE,aomap_fragment:YE,aomap_pars_fragment:ZE,batching_pars_vertex:KE,batching_vertex:jE,begin_vertex:JE,beginnormal_vertex:QE,bsdfs:tA,iridescence_fragment:eA,bumpmap_pars_fragment:nA,clipping_planes_fragment:iA,clipping_planes_pars_fragment:sA,clipping_planes_pars_vertex:rA,clipping_planes_vertex:oA,color_fragment:aA,color_pars_fragment:lA,color_pars_vertex:cA,color_vertex:hA,common:uA,defaultnormal_vertex:dA,displacementmap_pars_vertex:fA,displacementmap_vertex:pA,emissivemap_fragment:mA,emissivemap_pars_fragment:gA,colorspace_fragment:yA,colorspace_pars_fragment:xA,envmap_fragment:vA,envmap_common_pars_fragment:_A,envmap_pars_fragment:bA,envmap_pars_vertex:SA,envmap_physical_pars_fragment:kA,envmap_vertex:MA,fog_vertex:wA,fog_pars_vertex:TA,fog_fragment:EA,fog_pars_fragment:AA,gradientmap_pars_fragment:CA,lightmap_pars_fragment:RA,lights_lambert_fragment:PA,lights_lambert_pars_fragment:IA,lights_pars_begin:LA,lights_toon_fragment:NA,lights_toon_pars_fragment:DA,lights_phong_fragment:OA,lights_phong_pars_fragment:UA,lights_physical_fragment:FA,lights_physical_pars_fragment:BA,lights_fragment_begin:zA,lights_fragment_maps:HA,lights_fragment_end:GA,lightprobes_pars_fragment:VA,logdepthbuf_fragment:WA,logdepthbuf_pars_fragment:$A,logdepthbuf_pars_vertex:XA,logdepthbuf_vertex:qA,map_fragment:YA,map_pars_fragment:ZA,map_particle_fragment:KA,map_particle_pars_fragment:jA,metalnessmap_fragment:JA,metalnessmap_pars_fragment:QA,morphinstance_vertex:tC,morphcolor_vertex:eC,morphnormal_vertex:nC,morphtarget_pars_vertex:iC,morphtarget_vertex:sC,normal_fragment_begin:rC,normal_fragment_maps:oC,normal_pars_fragment:aC,normal_pars_vertex:lC,normal_vertex:cC,normalmap_pars_fragment:hC,clearcoat_normal_fragment_begin:uC,clearcoat_normal_fragment_maps:dC,clearcoat_pars_fragment:fC,iridescence_pars_fragment:pC,opaque_fragment:mC,packing:gC,premultiplied_alpha_fragment:yC,project_vertex:xC,dithering_fragment:vC,dithering_pars_fragment:_C,roughnessmap_fragment:bC,roughnessmap_pars_fragment:SC,shadowmap_pars_fragment:MC,shadowmap_pars_vertex:wC,shadowmap_vertex:TC,shadowmask_pars_fragment:EC,skinbase_vertex:AC,skinning_pars_vertex:CC,skinning_vertex:RC,skinnormal_vertex:PC,specularmap_fragment:IC,specularmap_pars_fragment:LC,tonemapping_fragment:kC,tonemapping_pars_fragment:NC,transmission_fragment:DC,transmission_pars_fragment:OC,uv_pars_fragment:UC,uv_pars_vertex:FC,uv_vertex:BC,worldpos_vertex:zC,background_vert:HC,background_frag:GC,backgroundCube_vert:VC,backgroundCube_frag:WC,cube_vert:$C,cube_frag:XC,depth_vert:qC,depth_frag:YC,distance_vert:ZC,distance_frag:KC,equirect_vert:jC,equirect_frag:JC,linedashed_vert:QC,linedashed_frag:tR,meshbasic_vert:eR,meshbasic_frag:nR,meshlambert_vert:iR,meshlambert_frag:sR,meshmatcap_vert:rR,meshmatcap_frag:oR,meshnormal_vert:aR,meshnormal_frag:lR,meshphong_vert:cR,meshphong_frag:hR,meshphysical_vert:uR,meshphysical_frag:dR,meshtoon_vert:fR,meshtoon_frag:pR,points_vert:mR,points_frag:gR,shadow_vert:yR,shadow_frag:xR,sprite_vert:vR,sprite_frag:_R},kc=class extends Ii{constructor(t=1,e={}){super(t,t,e),this.isWebGLCubeRenderTarget=!0;let n={width:t,height:t,depth:1},s=[n,n,n,n,n,n];this.texture=new Jl(s),this._setTextureOptions(e),this.texture.isRenderTargetTexture=!0}fromEquirectangularTexture(t,e){this.texture.type=e.type,this.texture.colorSpace=e.colorSpace,this.texture.generateMipmaps=e.generateMipmaps,this.texture.minFilter=e.minFilter,this.texture.magFilter=e.magFilter;let n={uniforms:{tEquirect:{value:null}},vertexShader:`

				varying vec3 vWorldDirection;

				vec3 transformDirection( in vec3 dir, in mat4 matrix ) {

					return normalize( ( matrix * vec4( dir, 0.0 ) ).xyz );

				}

				void main() {

					vWorldDirection = transformDirection( position, modelMatrix );

					#include <begin_vertex>
					#include <project_vertex>

				}
			`,fragmentShader:`

				uniform sampler2D tEquirect;

				varying vec3 vWorldDirection;

				#include <common>

				void main() {

					vec3 direction = normalize( vWorldDirection );

					vec2 sampleUV = equirectUv( direction );

					gl_FragColor = texture2D( tEquirect, sampleUV );

				}
			`},s=new Lr(5,5,5),r=new fi({name:"CubemapFromEquirect",uniforms:Mo(n.uniforms),vertexShader:n.vertexShader,fragmentShader:n.fragmentShader,side:ui,blending:xo});r.uniforms.tEquirect.value=e;let o=new Dn(s,r),a=e.minFilter;return e.minFilter===_o&&(e.minFilter=wn),new Fa(1,10,this).update(t,o),e.minFilter=a,o.geometry.dispose(),o.material.dispose(),this}clear(t,e=!0,n=!0,s=!0){let r=t.getRenderTarget();for(let o=0;o<6;o++)t.setRenderTarget(this,o),t.clear(e,n,s);t.setRenderTarget(r)}},Zd=class{constructor(t,e){this._renderer=t,this._name=e,this._cubeCamera=new Fa(1,10,null),this._boxMesh=new Dn(new Lr(5,5,5),null),this._cubemapMaterial=null,this._equirectMaterial=null}fromTexture(t,e){let n;return t.mapping===lr||t.mapping===Ur?(this._cubemapMaterial===null&&(this._cubemapMaterial=Z_(this._name)),n=this._cubemapMaterial,n.uniforms.flipEnvMap.value=t.isRenderTargetTexture===!1?-1:1):(this._equirectMaterial===null&&(this._equirectMaterial=Y_(this._name)),n=this._equirectMaterial),n.uniforms.envMap.value=t,this.render(e,0,n),e}render(t,e,n){let s=this._boxMesh,r=this._cubeCamera;s.material=n,r.renderTarget=t,r.activeMipmapLevel=e;let o=t.width>>e;t.viewport.set(0,0,o,o),r.update(this._renderer,s),t.viewport.set(0,0,t.width,t.height)}compileCubemapShader(){this._cubemapMaterial===null&&(this._cubemapMaterial=Z_(this._name),this._compileMaterial(this._cubemapMaterial))}compileEquirectangularShader(){this._equirectMaterial===null&&(this._equirectMaterial=Y_(this._name),this._compileMaterial(this._equirectMaterial))}dispose(){this._cubemapMaterial!==null&&this._cubemapMaterial.dispose(),this._equirectMaterial!==null&&this._equirectMaterial.dispose(),this._boxMesh.geometry.dispose()}_compileMaterial(t){this._boxMesh.material=t,this._renderer.compile(this._boxMesh,this._cubeCamera.children[0])}};function Kd(i,t,e){return new kc(i,{minFilter:_o,generateMipmaps:t,type:ps,colorSpace:Wl,depthBuffer:e})}function Wa(i,t,e){return new fi({name:i,uniforms:t,vertexShader:we.cube_vert,fragmentShader:e,side:ui,blending:xo,depthTest:!1,depthWrite:!1})}function Y_(i){return Wa(i+"EquirectangularToCubemap",{envMap:{value:null}},`

		varying vec3 vWorldDirection;

		uniform sampler2D envMap;

		#include <common>

		void main() {

			// Average four subpixel samples to preserve small, bright features.
			vec3 direction = normalize( vWorldDirection );
			vec3 dx = dFdx( direction ) * 0.25;
			vec3 dy = dFdy( direction ) * 0.25;

			vec3 color = textureLod( envMap, equirectUv( normalize( direction - dx - dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction + dx - dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction - dx + dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction + dx + dy ) ), 0.0 ).rgb;
			gl_FragColor = vec4( color * 0.25, 1.0 );

		}
	`)}function Z_(i){return Wa(i+"CubemapToCubemap",{envMap:{value:null},flipEnvMap:{value:-1}},`

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float flipEnvMap;

		void main() {

			gl_FragColor = vec4( textureLod( envMap, vec3( flipEnvMap * vWorldDirection.x, vWorldDirection.yz ), 0.0 ).rgb, 1.0 );

		}
	`)}var bR=256,K_=256,SR=512,Gg=class{constructor(t){this._cubeMapGenerator=new Zd(t,"BackgroundBlur"),this._sourceTarget=null,this._blurMaterial=null}fromTexture(t,e,n=null){let s=e*9-1,r=(s<0?Math.max(s+1,0):Math.pow(2,s))/64,o=Math.min(Math.max(Pc(6/r),16),bR),a=Math.min(2*o,K_),l=2/a,c=2/o,h=Math.max(Math.sqrt(Math.max(r*r-c*c/3-l*l/6,0)),.25*c);n!==null&&n.width!==o&&(n.dispose(),n=null),n===null&&(n=Kd(o,!1,!1),n.texture.minFilter=wn);let u=this._getSourceTarget(t);this._blurMaterial===null&&(this._blurMaterial=MR());let d=this._blurMaterial.uniforms;return d.envMap.value=u.texture,d.falloff.value=-.5/(h*h),d.level.value=Math.log2(u.width/a),d.sourceSize.value=a,d.radius.value=o>16?Math.ceil(4*h/l):0,this._cubeMapGenerator.render(n,0,this._blurMaterial),n}dispose(){this._sourceTarget!==null&&this._sourceTarget.dispose(),this._blurMaterial!==null&&this._blurMaterial.dispose(),this._cubeMapGenerator.dispose()}_getSourceTarget(t){let e=t.image,s=t.mapping===lr||t.mapping===Ur?e[0].width||e[0].image.width:e.width/8,r=Math.min(Math.max(Pc(s),K_),SR);return this._sourceTarget!==null&&this._sourceTarget.width!==r&&(this._sourceTarget.dispose(),this._sourceTarget=null),this._sourceTarget===null&&(this._sourceTarget=Kd(r,!0,!1)),this._cubeMapGenerator.fromTexture(t,this._sourceTarget),this._sourceTarget}};function MR(){return Wa("BackgroundBlur",{envMap:{value:null},falloff:{value:0},level:{value:0},sourceSize:{value:0},radius:{value:0}},`

		#include <common>

		uniform samplerCube envMap;
		uniform float falloff;
		uniform float level;
		uniform int sourceSize;
		uniform int radius;

		varying vec3 vWorldDirection;

		// The texels of a cube map get smaller towards the edges of a face.
		// Taps read a coarser level there, so that they do not skip texels.
		vec3 sampleSource( vec3 tap ) {

			vec3 a = abs( tap );

			float m = max( a.x, max( a.y, a.z ) );

			return textureLod( envMap, tap, m < 1.0 ? level - 2.0 * log2( m ) : level ).rgb;

		}

		void main() {

			vec3 direction = normalize( vWorldDirection );
			float spacing = 2.0 / float( sourceSize );
			vec3 color = vec3( 0.0 );
			float weightSum = 0.0;

			if ( radius > 0 ) {

				vec3 up = abs( direction.z ) < 0.999 ? vec3( 0.0, 0.0, 1.0 ) : vec3( 1.0, 0.0, 0.0 );
				vec3 tangent = normalize( cross( up, direction ) );
				vec3 bitangent = cross( direction, tangent );

				// Weight tangent-plane taps by angular Gaussian and solid angle.
				// Uniform bounds prevent loop unrolling.
				int radius2 = radius * radius;

				for ( int i = - radius; i <= radius; i ++ ) {

					int jMax = int( sqrt( float( radius2 - i * i ) + 0.5 ) );
					float ox = float( i ) * spacing;
					vec3 row = direction + ox * tangent;

					for ( int j = 0; j <= jMax; j ++ ) {

						float oy = float( j ) * spacing;
						float r2 = ox * ox + oy * oy;
						float theta = atan( sqrt( r2 ) );
						float invR = inversesqrt( 1.0 + r2 );
						float weight = exp( falloff * theta * theta ) * invR * invR * invR;
						vec3 dy = oy * bitangent;

						color += weight * sampleSource( row + dy );
						weightSum += weight;

						// Mirrored taps share Gaussian and solid angle weights.
						if ( j > 0 ) {

							color += weight * sampleSource( row - dy );
							weightSum += weight;

						}

					}

				}

			} else {

				// Wide blurs pair every texel of the source with its antipode.
				for ( int axis = 0; axis < 3; axis ++ ) {

					for ( int y = 0; y < sourceSize; y ++ ) {

						for ( int x = 0; x < sourceSize; x ++ ) {

							vec2 st = ( vec2( float( x ), float( y ) ) + 0.5 ) * spacing - 1.0;

							vec3 d = axis == 0 ? vec3( 1.0, st ) : axis == 1 ? vec3( st.x, 1.0, st.y ) : vec3( st, 1.0 );
							float r2 = dot( d, d );
							float solidAngle = inversesqrt( r2 * r2 * r2 );
							float theta = acos( clamp( dot( direction, d * inversesqrt( r2 ) ), - 1.0, 1.0 ) );
							float weight = exp( falloff * theta * theta ) * solidAngle;

							color += weight * textureLod( envMap, d, level ).rgb;
							weightSum += weight;

							theta = PI - theta;
							weight = exp( falloff * theta * theta ) * solidAngle;

							color += weight * textureLod( envMap, - d, level ).rgb;
							weightSum += weight;

						}

					}

				}

			}

			gl_FragColor = vec4( color / weightSum, 1.0 );

		}
	`)}var Ut={common:{diffuse:{value:new Le(16777215)},opacity:{value:1},map:{value:null},mapTransform:{value:new ge},alphaMap:{value:null},alphaMapTransform:{value:new ge},alphaTest:{value:0}},specularmap:{specularMap:{value:null},specularMapTransform:{value:new ge}},envmap:{envMap:{value:null},envMapRotation:{value:new ge},reflectivity:{value:1},ior:{value:1.5},refractionRatio:{value:.98},dfgLUT:{value:null}},aomap:{aoMap:{value:null},aoMapIntensity:{value:1},aoMapTransform:{value:new ge}},lightmap:{lightMap:{value:null},lightMapIntensity:{value:1},lightMapTransform:{value:new ge}},bumpmap:{bumpMap:{value:null},bumpMapTransform:{value:new ge},bumpScale:{value:1}},normalmap:{normalMap:{value:null},normalMapTransform:{value:new ge},normalScale:{value:new mt(1,1)}},displacementmap:{displacementMap:{value:null},displacementMapTransform:{value:new ge},displacementScale:{value:1},displacementBias:{value:0}},emissivemap:{emissiveMap:{value:null},emissiveMapTransform:{value:new ge}},metalnessmap:{metalnessMap:{value:null},metalnessMapTransform:{value:new ge}},roughnessmap:{roughnessMap:{value:null},roughnessMapTransform:{value:new ge}},gradientmap:{gradientMap:{value:null}},fog:{fogDensity:{value:25e-5},fogNear:{value:1},fogFar:{value:2e3},fogColor:{value:new Le(16777215)}},lights:{ambientLightColor:{value:[]},sunLights:{value:[],properties:{direction:{},color:{}}},sunLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},sunShadowMatrix:{value:[]},sunShadowCascade:{value:[]},directionalLights:{value:[],properties:{direction:{},color:{}}},directionalLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},directionalShadowMatrix:{value:[]},spotLights:{value:[],properties:{color:{},position:{},direction:{},distance:{},coneCos:{},penumbraCos:{},decay:{}}},spotLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},spotLightMap:{value:[]},spotLightMatrix:{value:[]},pointLights:{value:[],properties:{color:{},position:{},decay:{},distance:{}}},pointLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{},shadowCameraNear:{},shadowCameraFar:{}}},pointShadowMatrix:{value:[]},hemisphereLights:{value:[],properties:{direction:{},skyColor:{},groundColor:{}}},rectAreaLights:{value:[],properties:{color:{},position:{},width:{},height:{}}},ltc_1:{value:null},ltc_2:{value:null},probesSH:{value:[]},probesMin:{value:[]},probesMax:{value:[]},probesResolution:{value:[]},probesIntensity:{value:[]}},points:{diffuse:{value:new Le(16777215)},opacity:{value:1},size:{value:1},scale:{value:1},map:{value:null},alphaMap:{value:null},alphaMapTransform:{value:new ge},alphaTest:{value:0},uvTransform:{value:new ge}},sprite:{diffuse:{value:new Le(16777215)},opacity:{value:1},center:{value:new mt(.5,.5)},rotation:{value:0},map:{value:null},mapTransform:{value:new ge},alphaMap:{value:null},alphaMapTransform:{value:new ge},alphaTest:{value:0}}},zs={basic:{uniforms:ei([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.fog]),vertexShader:we.meshbasic_vert,fragmentShader:we.meshbasic_frag},lambert:{uniforms:ei([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,Ut.lights,{emissive:{value:new Le(0)},envMapIntensity:{value:1}}]),vertexShader:we.meshlambert_vert,fragmentShader:we.meshlambert_frag},phong:{uniforms:ei([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,Ut.lights,{emissive:{value:new Le(0)},specular:{value:new Le(1118481)},shininess:{value:30},envMapIntensity:{value:1}}]),vertexShader:we.meshphong_vert,fragmentShader:we.meshphong_frag},standard:{uniforms:ei([Ut.common,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.roughnessmap,Ut.metalnessmap,Ut.fog,Ut.lights,{emissive:{value:new Le(0)},roughness:{value:1},metalness:{value:0},envMapIntensity:{value:1}}]),vertexShader:we.meshphysical_vert,fragmentShader:we.meshphysical_frag},toon:{uniforms:ei([Ut.common,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.gradientmap,Ut.fog,Ut.lights,{emissive:{value:new Le(0)}}]),vertexShader:we.meshtoon_vert,fragmentShader:we.meshtoon_frag},matcap:{uniforms:ei([Ut.common,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,{matcap:{value:null}}]),vertexShader:we.meshmatcap_vert,fragmentShader:we.meshmatcap_frag},points:{uniforms:ei([Ut.points,Ut.fog]),vertexShader:we.points_vert,fragmentShader:we.points_frag},dashed:{uniforms:ei([Ut.common,Ut.fog,{scale:{value:1},dashSize:{value:1},totalSize:{value:2}}]),vertexShader:we.linedashed_vert,fragmentShader:we.linedashed_frag},depth:{uniforms:ei([Ut.common,Ut.displacementmap]),vertexShader:we.depth_vert,fragmentShader:we.depth_frag},normal:{uniforms:ei([Ut.common,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,{opacity:{value:1}}]),vertexShader:we.meshnormal_vert,fragmentShader:we.meshnormal_frag},sprite:{uniforms:ei([Ut.sprite,Ut.fog]),vertexShader:we.sprite_vert,fragmentShader:we.sprite_frag},background:{uniforms:{uvTransform:{value:new ge},t2D:{value:null},backgroundIntensity:{value:1}},vertexShader:we.background_vert,fragmentShader:we.background_frag},backgroundCube:{uniforms:{envMap:{value:null},backgroundBlurriness:{value:0},backgroundIntensity:{value:1},backgroundRotation:{value:new ge}},vertexShader:we.backgroundCube_vert,fragmentShader:we.backgroundCube_frag},cube:{uniforms:{tCube:{value:null},tFlip:{value:-1},opacity:{value:1}},vertexShader:we.cube_vert,fragmentShader:we.cube_frag},equirect:{uniforms:{tEquirect:{value:null}},vertexShader:we.equirect_vert,fragmentShader:we.equirect_frag},distance:{uniforms:ei([Ut.common,Ut.displacementmap,{referencePosition:{value:new B},nearDistance:{value:1},farDistance:{value:1e3}}]),vertexShader:we.distance_vert,fragmentShader:we.distance_frag},shadow:{uniforms:ei([Ut.lights,Ut.fog,{color:{value:new Le(0)},opacity:{value:1}}]),vertexShader:we.shadow_vert,fragmentShader:we.shadow_frag}};zs.physical={uniforms:ei([zs.standard.uniforms,{clearcoat:{value:0},clearcoatMap:{value:null},clearcoatMapTransform:{value:new ge},clearcoatNormalMap:{value:null},clearcoatNormalMapTransform:{value:new ge},clearcoatNormalScale:{value:new mt(1,1)},clearcoatRoughness:{value:0},clearcoatRoughnessMap:{value:null},clearcoatRoughnessMapTransform:{value:new ge},diffuseRoughness:{value:0},diffuseRoughnessMap:{value:null},diffuseRoughnessMapTransform:{value:new ge},dispersion:{value:0},retroreflectivity:{value:0},iridescence:{value:0},iridescenceMap:{value:null},iridescenceMapTransform:{value:new ge},iridescenceIOR:{value:1.3},iridescenceThicknessMinimum:{value:100},iridescenceThicknessMaximum:{value:400},iridescenceThicknessMap:{value:null},iridescenceThicknessMapTransform:{value:new ge},sheen:{value:0},sheenColor:{value:new Le(0)},sheenColorMap:{value:null},sheenColorMapTransform:{value:new ge},sheenRoughness:{value:1},sheenRoughnessMap:{value:null},sheenRoughnessMapTransform:{value:new ge},transmission:{value:0},transmissionMap:{value:null},transmissionMapTransform:{value:new ge},transmissionSamplerSize:{value:new mt},transmissionSamplerMap:{value:null},thickness:{value:0},thicknessMap:{value:null},thicknessMapTransform:{value:new ge},attenuationDistance:{value:0},attenuationColor:{value:new Le(0)},specularColor:{value:new Le(1,1,1)},specularColorMap:{value:null},specularColorMapTransform:{value:new ge},specularIntensity:{value:1},specularIntensityMap:{value:null},specularIntensityMapTransform:{value:new ge},anisotropyVector:{value:new mt},anisotropyMap:{value:null},anisotropyMapTransform:{value:new ge}}]),vertexShader:we.meshphysical_vert,fragmentShader:we.meshphysical_frag};var qd={r:0,b:0,g:0},wR=new en,gb=new ge;gb.set(-1,0,0,0,1,0,0,0,1);function TR(i,t,e,n,s,r){let o=new Le(0),a=s===!0?0:1,l,c,h=null,u=0,d=null,f=new WeakMap,p=null;function y(R){let T=R.isScene===!0?R.background:null;if(T&&T.isTexture){let x=T.mapping;(x===lr||x===Ur||x===_c||x===bc)&&R.backgroundBlurriness>0&&T.isPMREMTexture===!1?T=m(R):T=t.get(T)}return T}function m(R){let T=R.background,x=f.get(R);x===void 0&&(x={texture:null,version:0,blurriness:0,renderTarget:null,onTextureDispose:function(){x.texture.removeEventListener("dispose",x.onTextureDispose),x.texture=null,x.renderTarget.dispose(),x.renderTarget=null}},f.set(R,x));let S=R.backgroundBlurriness;if(x.texture!==T||x.version!==T.pmremVersion||x.blurriness!==S){let D=T.image;if(!(D&&(T.isCubeTexture===!0?D.length===6&&D.includes(void 0)===!1:D.height>0)))return null;p===null&&(p=new Gg(i)),x.renderTarget=p.fromTexture(T,S,x.renderTarget),x.texture!==T&&(x.texture!==null&&x.texture.removeEventListener("dispose",x.onTextureDispose),T.addEventListener("dispose",x.onTextureDispose),x.texture=T),x.version=T.pmremVersion,x.blurriness=S}return x.renderTarget.texture}function g(R){let T=!1,x=y(R);x===null?E(o,a):x&&x.isColor&&(E(x,1),T=!0);let S=i.xr.getEnvironmentBlendMode();S==="additive"?e.buffers.color.setClear(0,0,0,1,r):S==="alpha-blend"&&e.buffers.color.setClear(0,0,0,0,r),(i.autoClear||T)&&(e.buffers.depth.setTest(!0),e.buffers.depth.setMask(!0),e.buffers.color.setMask(!0),i.clear(i.autoClearColor,i.autoClearDepth,i.autoClearStencil))}function v(R,T){let x=y(T);x&&x.isCubeTexture?(c===void 0&&(c=new Dn(new Lr(1,1,1),new fi({name:"BackgroundCubeMaterial",uniforms:Mo(zs.backgroundCube.uniforms),vertexShader:zs.backgroundCube.vertexShader,fragmentShader:zs.backgroundCube.fragmentShader,side:ui,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),c.geometry.deleteAttribute("normal"),c.geometry.deleteAttribute("uv"),c.onBeforeRender=function(S,D,I){this.matrixWorld.copyPosition(I.matrixWorld)},Object.defineProperty(c.material,"envMap",{get:function(){return this.uniforms.envMap.value}}),n.update(c)),c.material.uniforms.envMap.value=x,c.material.uniforms.backgroundBlurriness.value=T.backgroundBlurriness,c.material.uniforms.backgroundIntensity.value=T.backgroundIntensity,c.material.uniforms.backgroundRotation.value.setFromMatrix4(wR.makeRotationFromEuler(T.backgroundRotation)).transpose(),x.isRenderTargetTexture===!1&&c.material.uniforms.backgroundRotation.value.premultiply(gb),c.material.toneMapped=Ae.getTransfer(x.colorSpace)!==$e,(h!==x||u!==x.version||d!==i.toneMapping)&&(c.material.needsUpdate=!0,h=x,u=x.version,d=i.toneMapping),c.layers.enableAll(),R.unshift(c,c.geometry,c.material,0,0,null)):x&&x.isTexture&&(l===void 0&&(l=new Dn(new us(2,2),new fi({name:"BackgroundMaterial",uniforms:Mo(zs.background.uniforms),vertexShader:zs.background.vertexShader,fragmentShader:zs.background.fragmentShader,side:Or,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),l.geometry.deleteAttribute("normal"),Object.defineProperty(l.material,"map",{get:function(){return this.uniforms.t2D.value}}),n.update(l)),l.material.uniforms.t2D.value=x,l.material.uniforms.backgroundIntensity.value=T.backgroundIntensity,l.material.toneMapped=Ae.getTransfer(x.colorSpace)!==$e,x.matrixAutoUpdate===!0&&x.updateMatrix(),l.material.uniforms.uvTransform.value.copy(x.matrix),(h!==x||u!==x.version||d!==i.toneMapping)&&(l.material.needsUpdate=!0,h=x,u=x.version,d=i.toneMapping),l.layers.enableAll(),R.unshift(l,l.geometry,l.material,0,0,null))}function E(R,T){R.getRGB(qd,Og(i)),e.buffers.color.setClear(qd.r,qd.g,qd.b,T,r)}function b(){c!==void 0&&(c.geometry.dispose(),c.material.dispose(),c=void 0),l!==void 0&&(l.geometry.dispose(),l.material.dispose(),l=void 0),f=new WeakMap,p!==null&&(p.dispose(),p=null)}return{getClearColor:function(){return o},setClearColor:function(R,T=1){o.set(R),a=T,E(o,a)},getClearAlpha:function(){return a},setClearAlpha:function(R){a=R,E(o,a)},render:g,addToRenderList:v,dispose:b}}function ER(i,t){let e=i.getParameter(i.MAX_VERTEX_ATTRIBS),n={},s=d(null),r=s,o=!1;function a(k,W,O,G,V){let Y=!1,z=u(k,G,O,W);r!==z&&(r=z,c(r.object)),Y=f(k,G,O,V),Y&&p(k,G,O,V),V!==null&&t.update(V,i.ELEMENT_ARRAY_BUFFER),(Y||o)&&(o=!1,b(k,W,O,G),V!==null&&i.bindBuffer(i.ELEMENT_ARRAY_BUFFER,t.get(V).buffer))}function l(){return i.createVertexArray()}function c(k){return i.bindVertexArray(k)}function h(k){return i.deleteVertexArray(k)}function u(k,W,O,G){let V=G.wireframe===!0,Y=n[W.id];Y===void 0&&(Y={},n[W.id]=Y);let z=k.isInstancedMesh===!0?k.id:0,st=Y[z];st===void 0&&(st={},Y[z]=st);let K=st[O.id];K===void 0&&(K={},st[O.id]=K);let tt=K[V];return tt===void 0&&(tt=d(l()),K[V]=tt),tt}function d(k){let W=[],O=[],G=[];for(let V=0;V<e;V++)W[V]=0,O[V]=0,G[V]=0;return{geometry:null,program:null,wireframe:!1,newAttributes:W,enabledAttributes:O,attributeDivisors:G,object:k,attributes:{},index:null}}function f(k,W,O,G){let V=r.attributes,Y=W.attributes,z=0,st=O.getAttributes();for(let K in st)if(st[K].location>=0){let ht=V[K],ut=Y[K];if(ut===void 0&&(K==="instanceMatrix"&&k.instanceMatrix&&(ut=k.instanceMatrix),K==="instanceColor"&&k.instanceColor&&(ut=k.instanceColor)),ht===void 0||ht.attribute!==ut||ut&&ht.data!==ut.data)return!0;z++}return r.attributesNum!==z||r.index!==G}function p(k,W,O,G){let V={},Y=W.attributes,z=0,st=O.getAttributes();for(let K in st)if(st[K].location>=0){let ht=Y[K];ht===void 0&&(K==="instanceMatrix"&&k.instanceMatrix&&(ht=k.instanceMatrix),K==="instanceColor"&&k.instanceColor&&(ht=k.instanceColor));let ut={};ut.attribute=ht,ht&&ht.data&&(ut.data=ht.data),V[K]=ut,z++}r.attributes=V,r.attributesNum=z,r.index=G}function y(){let k=r.newAttributes;for(let W=0,O=k.length;W<O;W++)k[W]=0}function m(k){g(k,0)}function g(k,W){let O=r.newAttributes,G=r.enabledAttributes,V=r.attributeDivisors;O[k]=1,G[k]===0&&(i.enableVertexAttribArray(k),G[k]=1),V[k]!==W&&(i.vertexAttribDivisor(k,W),V[k]=W)}function v(){let k=r.newAttributes,W=r.enabledAttributes;for(let O=0,G=W.length;O<G;O++)W[O]!==k[O]&&(i.disableVertexAttribArray(O),W[O]=0)}function E(k,W,O,G,V,Y,z){z===!0?i.vertexAttribIPointer(k,W,O,V,Y):i.vertexAttribPointer(k,W,O,G,V,Y)}function b(k,W,O,G){y();let V=G.attributes,Y=O.getAttributes(),z=W.defaultAttributeValues;for(let st in Y){let K=Y[st];if(K.location>=0){let tt=V[st];if(tt===void 0&&(st==="instanceMatrix"&&k.instanceMatrix&&(tt=k.instanceMatrix),st==="instanceColor"&&k.instanceColor&&(tt=k.instanceColor)),tt!==void 0){let ht=tt.normalized,ut=tt.itemSize,ft=t.get(tt);if(ft===void 0)continue;let Q=ft.buffer,xt=ft.type,bt=ft.bytesPerElement,Pt=xt===i.INT||xt===i.UNSIGNED_INT||tt.gpuType===hd;if(tt.isInterleavedBufferAttribute){let Mt=tt.data,Vt=Mt.isInterleavedBuffer===!0?Mt.stride:Mt.itemSize,he=tt.offset;if(Mt.isInstancedInterleavedBuffer||Mt.isInstancedBufferAttribute){for(let Yt=0;Yt<K.locationSize;Yt++)g(K.location+Yt,Mt.meshPerAttribute);k.isInstancedMesh!==!0&&G._maxInstanceCount===void 0&&(G._maxInstanceCount=Mt.meshPerAttribute*Mt.count)}else for(let Yt=0;Yt<K.locationSize;Yt++)m(K.location+Yt);i.bindBuffer(i.ARRAY_BUFFER,Q);for(let Yt=0;Yt<K.locationSize;Yt++)E(K.location+Yt,ut/K.locationSize,xt,ht,Vt*bt,(he+ut/K.locationSize*Yt)*bt,Pt)}else{if(tt.isInstancedBufferAttribute){for(let Mt=0;Mt<K.locationSize;Mt++)g(K.location+Mt,tt.meshPerAttribute);k.isInstancedMesh!==!0&&G._maxInstanceCount===void 0&&(G._maxInstanceCount=tt.meshPerAttribute*tt.count)}else for(let Mt=0;Mt<K.locationSize;Mt++)m(K.location+Mt);i.bindBuffer(i.ARRAY_BUFFER,Q);for(let Mt=0;Mt<K.locationSize;Mt++)E(K.location+Mt,ut/K.locationSize,xt,ht,ut*bt,ut/K.locationSize*Mt*bt,Pt)}}else if(z!==void 0){let ht=z[st];if(ht!==void 0)switch(ht.length){case 2:i.vertexAttrib2fv(K.location,ht);break;case 3:i.vertexAttrib3fv(K.location,ht);break;case 4:i.vertexAttrib4fv(K.location,ht);break;default:i.vertexAttrib1fv(K.location,ht)}}}}v()}function R(){D();for(let k in n){let W=n[k];for(let O in W){let G=W[O];for(let V in G){let Y=G[V];for(let z in Y)h(Y[z].object),delete Y[z];delete G[V]}}delete n[k]}}function T(k){if(n[k.id]===void 0)return;let W=n[k.id];for(let O in W){let G=W[O];for(let V in G){let Y=G[V];for(let z in Y)h(Y[z].object),delete Y[z];delete G[V]}}delete n[k.id]}function x(k){for(let W in n){let O=n[W];for(let G in O){let V=O[G];if(V[k.id]===void 0)continue;let Y=V[k.id];for(let z in Y)h(Y[z].object),delete Y[z];delete V[k.id]}}}function S(k){for(let W in n){let O=n[W],G=k.isInstancedMesh===!0?k.id:0,V=O[G];if(V!==void 0){for(let Y in V){let z=V[Y];for(let st in z)h(z[st].object),delete z[st];delete V[Y]}delete O[G],Object.keys(O).length===0&&delete n[W]}}}function D(){I(),o=!0,r!==s&&(r=s,c(r.object))}function I(){s.geometry=null,s.program=null,s.wireframe=!1}return{setup:a,reset:D,resetDefaultState:I,dispose:R,releaseStatesOfGeometry:T,releaseStatesOfObject:S,releaseStatesOfProgram:x,initAttributes:y,enableAttribute:m,disableUnusedAttributes:v}}function AR(i,t,e){let n;function s(l){n=l}function r(l,c){i.drawArrays(n,l,c),e.update(c,n,1)}function o(l,c,h){h!==0&&(i.drawArraysInstanced(n,l,c,h),e.update(c,n,h))}function a(l,c,h){if(h===0)return;t.get("WEBGL_multi_draw").multiDrawArraysWEBGL(n,l,0,c,0,h);let d=0;for(let f=0;f<h;f++)d+=c[f];e.update(d,n,1)}this.setMode=s,this.render=r,this.renderInstances=o,this.renderMultiDraw=a}function CR(i,t,e,n){let s;function r(){if(s!==void 0)return s;if(t.has("EXT_texture_filter_anisotropic")===!0){let x=t.get("EXT_texture_filter_anisotropic");s=i.getParameter(x.MAX_TEXTURE_MAX_ANISOTROPY_EXT)}else s=0;return s}function o(x){return!(x!==ms&&n.convert(x)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_FORMAT))}function a(x){let S=x===ps&&(t.has("EXT_color_buffer_half_float")||t.has("EXT_color_buffer_float"));return!(x!==Di&&x!==pi&&!S&&n.convert(x)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_TYPE))}function l(x){if(x==="highp"){if(i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.HIGH_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.HIGH_FLOAT).precision>0)return"highp";x="mediump"}return x==="mediump"&&i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.MEDIUM_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.MEDIUM_FLOAT).precision>0?"mediump":"lowp"}let c=e.precision!==void 0?e.precision:"highp",h=l(c);h!==c&&(ce("WebGLRenderer:",c,"not supported, using",h,"instead."),c=h);let u=e.reversedDepthBuffer===!0&&t.has("EXT_clip_control"),d=e.logarithmicDepthBuffer===!0&&u===!1;e.reversedDepthBuffer===!0&&u===!1&&ce("WebGLRenderer: Unable to use reversed depth buffer due to missing EXT_clip_control extension. Fallback to default depth buffer."),e.logarithmicDepthBuffer===!0&&u===!0&&ce("WebGLRenderer: Logarithmic depth buffer is ignored when reversed depth buffer is enabled.");let f=i.getParameter(i.MAX_TEXTURE_IMAGE_UNITS),p=i.getParameter(i.MAX_VERTEX_TEXTURE_IMAGE_UNITS),y=i.getParameter(i.MAX_TEXTURE_SIZE),m=i.getParameter(i.MAX_CUBE_MAP_TEXTURE_SIZE),g=i.getParameter(i.MAX_VERTEX_ATTRIBS),v=i.getParameter(i.MAX_VERTEX_UNIFORM_VECTORS),E=i.getParameter(i.MAX_VARYING_VECTORS),b=i.getParameter(i.MAX_FRAGMENT_UNIFORM_VECTORS),R=i.getParameter(i.MAX_SAMPLES),T=i.getParameter(i.SAMPLES);return{isWebGL2:!0,getMaxAnisotropy:r,getMaxPrecision:l,textureFormatReadable:o,textureTypeReadable:a,precision:c,logarithmicDepthBuffer:d,reversedDepthBuffer:u,maxTextures:f,maxVertexTextures:p,maxTextureSize:y,maxCubemapSize:m,maxAttributes:g,maxVertexUniforms:v,maxVaryings:E,maxFragmentUniforms:b,maxSamples:R,samples:T}}function RR(i){let t=this,e=null,n=0,s=!1,r=!1,o=new Ri,a=new ge,l={value:null,needsUpdate:!1};this.uniform=l,this.numPlanes=0,this.numIntersection=0,this.init=function(u,d){let f=u.length!==0||d||n!==0||s;return s=d,n=u.length,f},this.beginShadows=function(){r=!0,h(null)},this.endShadows=function(){r=!1},this.setGlobalState=function(u,d){e=h(u,d,0)},this.setState=function(u,d,f){let p=u.clippingPlanes,y=u.clipIntersection,m=u.clipShadows,g=i.get(u);if(!s||p===null||p.length===0||r&&!m)r?h(null):c();else{let v=r?0:n,E=v*4,b=g.clippingState||null;l.value=b,b=h(p,d,E,f);for(let R=0;R!==E;++R)b[R]=e[R];g.clippingState=b,this.numIntersection=y?this.numPlanes:0,this.numPlanes+=v}};function c(){l.value!==e&&(l.value=e,l.needsUpdate=n>0),t.numPlanes=n,t.numIntersection=0}function h(u,d,f,p){let y=u!==null?u.length:0,m=null;if(y!==0){if(m=l.value,p!==!0||m===null){let g=f+y*4,v=d.matrixWorldInverse;a.getNormalMatrix(v),(m===null||m.length<g)&&(m=new Float32Array(g));for(let E=0,b=f;E!==y;++E,b+=4)o.copy(u[E]).applyMatrix4(v,a),o.normal.toArray(m,b),m[b+3]=o.constant}l.value=m,l.needsUpdate=!0}return t.numPlanes=y,t.numIntersection=0,m}}var j_=256,PR=3,IR=20,yb=256,xb=16,LR=3,kR=new B,NR=new Le,jd=class i{constructor(t){this._renderer=t,this._cubeSize=0,this._sourceTarget=null,this._cubeMapGenerator=new Zd(t,"PMREM"),this._blurMaterial=null,this._ggxMaterial=null,this._integrationMaterial=null}fromScene(t,e=0,n=.1,s=100,r={}){let{size:o=256,position:a=kR}=r,l=this._renderer;this._setSize(o);let c=this._allocateTarget(),h=this._getSourceTarget(!0);e>0&&(h.texture.mipmapsAutoUpdate=!1);let u=l.autoClear,d=l.autoClearColor,f=l.autoClearDepth,p=l.autoClearStencil,y=t.background;l.autoClear=!0,l.autoClearColor=!0,l.autoClearDepth=!0,l.autoClearStencil=!0,y===null&&(t.background=l.getClearColor(NR));let m=new Fa(n,s,h);return m.position.copy(a),m.update(l,t),l.autoClear=u,l.autoClearColor=d,l.autoClearDepth=f,l.autoClearStencil=p,t.background=y,e>0&&(h.texture.mipmapsAutoUpdate=!0,this._blur(c,e)),this._applyPMREM(c),c}fromEquirectangular(t,e=null){return this._fromTexture(t,e)}fromCubemap(t,e=null){return this._fromTexture(t,e)}compileCubemapShader(){this._cubeMapGenerator.compileCubemapShader()}compileEquirectangularShader(){this._cubeMapGenerator.compileEquirectangularShader()}dispose(){this._sourceTarget!==null&&this._sourceTarget.dispose(),this._blurMaterial!==null&&this._blurMaterial.dispose(),this._ggxMaterial!==null&&this._ggxMaterial.dispose(),this._integrationMaterial!==null&&this._integrationMaterial.dispose(),this._cubeMapGenerator.dispose()}static lodToRoughness(t,e){return e>0?1-Math.sqrt(1-t/e):0}_setSize(t){this._cubeSize=Math.max(j_,Pc(t))}_fromTexture(t,e){t.mapping===lr||t.mapping===Ur?this._setSize(t.image.length===0?j_:t.image[0].width||t.image[0].image.width):this._setSize(t.image.width/4);let n=e||this._allocateTarget();return this._cubeMapGenerator.fromTexture(t,this._getSourceTarget()),this._applyPMREM(n),n}_allocateTarget(){let t=this._cubeSize,e=Kd(t,!1,!1),n=Math.log2(t)-PR;for(let s=0;s<=n;s++)e.texture.mipmaps.push({width:t>>s,height:t>>s});return e.texture.name="PMREM",e.texture.isPMREMTexture=!0,e}_getSourceTarget(t=!1){let e=this._cubeSize,n=this._sourceTarget;return(n===null||n.width!==e||t&&n.depthBuffer===!1)&&(n!==null&&n.dispose(),this._sourceTarget=Kd(e,!0,t)),this._sourceTarget}_applyPMREM(t){this._ggxMaterial===null&&(this._ggxMaterial=DR(),this._integrationMaterial=OR());let e=this._cubeSize,n=t.texture.mipmaps.length-1,s=this._ggxMaterial.uniforms;s.envMap.value=this._sourceTarget.texture;let r=this._integrationMaterial.uniforms;r.envMap.value=this._sourceTarget.texture,r.sourceLod.value=Math.log2(e/xb);for(let o=0;o<=n;o++){let a=i.lodToRoughness(o,n);if(o>n-LR)r.roughness.value=a,this._cubeMapGenerator.render(t,o,this._integrationMaterial);else{let l=a>0?Math.log2(e)+.5*Math.log2(6/(yb*Math.pow(a,4)))+.5:0;s.roughness.value=a,s.lodBias.value=l,this._cubeMapGenerator.render(t,o,this._ggxMaterial)}}}_blur(t,e){this._blurMaterial===null&&(this._blurMaterial=UR());let n=this._blurMaterial,s=n.uniforms,r=this._sourceTarget;s.sigma.value=Math.min(e,Math.PI)/Math.SQRT2,s.envMap.value=r.texture,this._cubeMapGenerator.render(t,0,n),s.envMap.value=t.texture,this._cubeMapGenerator.render(r,0,n)}};function DR(){return Wa("PMREMGGXConvolution",{envMap:{value:null},roughness:{value:0},lodBias:{value:0}},`

		#define GGX_SAMPLES ${yb}u

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float roughness;
		uniform float lodBias;

		#include <common>

		// Van der Corput radical inverse
		float radicalInverse_VdC( uint bits ) {

			bits = ( bits << 16u ) | ( bits >> 16u );
			bits = ( ( bits & 0x55555555u ) << 1u ) | ( ( bits & 0xAAAAAAAAu ) >> 1u );
			bits = ( ( bits & 0x33333333u ) << 2u ) | ( ( bits & 0xCCCCCCCCu ) >> 2u );
			bits = ( ( bits & 0x0F0F0F0Fu ) << 4u ) | ( ( bits & 0xF0F0F0F0u ) >> 4u );
			bits = ( ( bits & 0x00FF00FFu ) << 8u ) | ( ( bits & 0xFF00FF00u ) >> 8u );
			return float( bits ) * 2.3283064365386963e-10; // / 0x100000000

		}

		// Hammersley sequence
		vec2 hammersley( uint i, uint N ) {

			return vec2( float( i ) / float( N ), radicalInverse_VdC( i ) );

		}

		void main() {

			vec3 N = normalize( vWorldDirection );

			// For very low roughness, just sample the environment directly
			if ( roughness < 0.001 ) {

				gl_FragColor = vec4( textureLod( envMap, N, 0.0 ).rgb, 1.0 );
				return;

			}

			float alpha = roughness * roughness;
			float alpha2 = alpha * alpha;

			// Tangent space basis for VNDF sampling
			vec3 up = abs( N.z ) < 0.999 ? vec3( 0.0, 0.0, 1.0 ) : vec3( 1.0, 0.0, 0.0 );
			vec3 tangent = normalize( cross( up, N ) );
			vec3 bitangent = cross( N, tangent );

			vec3 prefilteredColor = vec3( 0.0 );
			float totalWeight = 0.0;

			for ( uint i = 0u; i < GGX_SAMPLES; i ++ ) {

				vec2 Xi = hammersley( i, GGX_SAMPLES );

				// With V = N, sample the reflected direction directly.
				float invQ = 1.0 / ( 1.0 - Xi.x + alpha2 * Xi.x );
				float NdotL = ( 1.0 - Xi.x - alpha2 * Xi.x ) * invQ;

				if ( NdotL > 0.0 ) {

					float phi = 2.0 * PI * Xi.y;
					float sinTheta = 2.0 * alpha * sqrt( Xi.x * ( 1.0 - Xi.x ) ) * invQ;
					vec3 L = N * NdotL + ( tangent * cos( phi ) + bitangent * sin( phi ) ) * sinTheta;

					// Match the source mip to the sample's solid angle. The terms
					// independent of the sample are precomputed in lodBias.
					float d = alpha2 * invQ;
					float lod = max( log2( d ) + lodBias, 0.0 );

					// Weight by NdotL for the split-sum approximation
					prefilteredColor += textureLod( envMap, L, lod ).rgb * NdotL;
					totalWeight += NdotL;

				}

			}

			gl_FragColor = vec4( prefilteredColor / totalWeight, 1.0 );

		}
	`)}function OR(){return Wa("PMREMGGXIntegration",{envMap:{value:null},roughness:{value:0},sourceLod:{value:0},sourceSize:{value:xb}},`

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float roughness;
		uniform float sourceLod;
		uniform int sourceSize;

		void main() {

			vec3 N = normalize( vWorldDirection );

			float alpha = roughness * roughness;
			float alpha2 = alpha * alpha;

			float texelSize = 2.0 / float( sourceSize );

			vec3 prefilteredColor = vec3( 0.0 );
			float totalWeight = 0.0;

			// Pair opposite texels: only the one in N's hemisphere contributes.
			for ( int face = 0; face < 3; face ++ ) {

				for ( int y = 0; y < sourceSize; y ++ ) {

					for ( int x = 0; x < sourceSize; x ++ ) {

						vec2 uv = ( vec2( x, y ) + 0.5 ) * texelSize - 1.0;
						vec3 texelDirection = face == 0 ? vec3( 1.0, uv ) : ( face == 1 ? vec3( uv.x, 1.0, uv.y ) : vec3( uv, 1.0 ) );

						float invDistance = inversesqrt( 1.0 + dot( uv, uv ) );
						float NdotL = dot( N, texelDirection );
						texelDirection *= NdotL < 0.0 ? - 1.0 : 1.0;
						NdotL = abs( NdotL ) * invDistance;

						// With V = N, NdotH squared is ( 1 + NdotL ) / 2. Common factors
						// in the GGX distribution and texel solid angle cancel when normalized.
						float d = 1.0 + alpha2 + ( alpha2 - 1.0 ) * NdotL;
						float weight = NdotL * invDistance * invDistance * invDistance / ( d * d );

						prefilteredColor += textureLod( envMap, texelDirection, sourceLod ).rgb * weight;
						totalWeight += weight;

					}

				}

			}

			gl_FragColor = vec4( prefilteredColor / totalWeight, 1.0 );

		}
	`)}function UR(){return Wa("PMREMSphericalGaussianBlur",{envMap:{value:null},sigma:{value:0}},`

		#define SAMPLES ${IR}
		#define GOLDEN_ANGLE 2.39996322973

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float sigma;

		#include <common>

		void main() {

			vec3 outputDirection = normalize( vWorldDirection );

			vec3 up = abs( outputDirection.z ) < 0.999 ? vec3( 0.0, 0.0, 1.0 ) : vec3( 1.0, 0.0, 0.0 );
			vec3 tangent = normalize( cross( up, outputDirection ) );
			vec3 bitangent = cross( outputDirection, tangent );

			// Truncate the kernel at three standard deviations or at the antipode.
			float thetaMax = min( 3.0 * sigma, PI );
			float truncation = 1.0 - exp( - 0.5 * thetaMax * thetaMax / ( sigma * sigma ) );

			vec3 accumColor = vec3( 0.0 );
			float accumWeight = 0.0;

			for ( int i = 0; i < SAMPLES; i ++ ) {

				// Stratified inverse-CDF sampling of the Gaussian, placed on a golden-angle spiral.
				float stratum = ( float( i ) + 0.5 ) / float( SAMPLES );
				float theta = sigma * sqrt( - 2.0 * log( 1.0 - stratum * truncation ) );
				float phi = float( i ) * GOLDEN_ANGLE;

				vec3 offset = cos( phi ) * tangent + sin( phi ) * bitangent;
				vec3 sampleDirection = cos( theta ) * outputDirection + sin( theta ) * offset;

				// Correct the planar sample density to solid angle.
				float weight = sin( theta ) / theta;

				accumColor += weight * textureLod( envMap, sampleDirection, 0.0 ).rgb;
				accumWeight += weight;

			}

			gl_FragColor = vec4( accumColor / accumWeight, 1.0 );

		}
	`)}function FR(i){let t=new WeakMap,e=new WeakMap,n=null;function s(d,f=!1){return d==null?null:f?o(d):r(d)}function r(d){if(d&&d.isTexture){let f=d.mapping;if(f===_c||f===bc)if(t.has(d)){let p=t.get(d).texture;return a(p,d.mapping)}else{let p=d.image;if(p&&p.height>0){let y=new kc(p.height);return y.fromEquirectangularTexture(i,d),t.set(d,y),d.addEventListener("dispose",c),a(y.texture,d.mapping)}else return null}}return d}function o(d){if(d&&d.isTexture&&d.isPMREMTexture!==!0){let f=d.mapping,p=f===_c||f===bc,y=f===lr||f===Ur;if(p||y){let m=e.get(d),g=m!==void 0?m.texture.pmremVersion:0;if(d.isRenderTargetTexture&&d.pmremVersion!==g)return n===null&&(n=new jd(i)),m=p?n.fromEquirectangular(d,m):n.fromCubemap(d,m),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),m.texture;if(m!==void 0)return m.texture;{let v=d.image;return p&&v&&v.height>0||y&&v&&l(v)?(n===null&&(n=new jd(i)),m=p?n.fromEquirectangular(d):n.fromCubemap(d),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),d.addEventListener("dispose",h),m.texture):null}}}return d}function a(d,f){return f===_c?d.mapping=lr:f===bc&&(d.mapping=Ur),d}function l(d){let f=0,p=6;for(let y=0;y<p;y++)d[y]!==void 0&&f++;return f===p}function c(d){let f=d.target;f.removeEventListener("dispose",c);let p=t.get(f);p!==void 0&&(t.delete(f),p.dispose())}function h(d){let f=d.target;f.removeEventListener("dispose",h);let p=e.get(f);p!==void 0&&(e.delete(f),p.dispose())}function u(){t=new WeakMap,e=new WeakMap,n!==null&&(n.dispose(),n=null)}return{get:s,dispose:u}}function BR(i){let t={};function e(n){if(t[n]!==void 0)return t[n];let s=i.getExtension(n);return t[n]=s,s}return{has:function(n){return e(n)!==null},init:function(){e("EXT_color_buffer_float"),e("WEBGL_clip_cull_distance"),e("OES_texture_float_linear"),e("EXT_color_buffer_half_float"),e("WEBGL_multisampled_render_to_texture"),e("WEBGL_render_shared_exponent")},get:function(n){let s=e(n);return s===null&&ks("WebGLRenderer: "+n+" extension not supported."),s}}}function zR(i,t,e,n){let s={},r=new WeakMap,o=new FinalizationRegistry(p=>delete s[p]);function a(p){l(p.target)}function l(p){p.index!==null&&t.remove(p.index);for(let m in p.attributes)t.remove(p.attributes[m]);p.removeEventListener("dispose",a),delete s[p.id],o.unregister(p);let y=r.get(p);y&&(t.remove(y),r.delete(p)),n.releaseStatesOfGeometry(p),p.isInstancedBufferGeometry===!0&&delete p._maxInstanceCount,e.memory.geometries--}function c(p,y){return s[y.id]!==void 0||(y.addEventListener("dispose",a),s[y.id]=new WeakRef(y),o.register(y,y.id,y),e.memory.geometries++),y}function h(p){let y=p.attributes;for(let m in y)t.update(y[m],i.ARRAY_BUFFER)}function u(p){let y=p.index,m=p.attributes.position,g=0;if(m===void 0)return;let v=y!==null?y.count:m.count-1,E=m.count>=65535?Na:ka,b=new E(Math.ceil(v/3)*6,1),R=b.array;if(y!==null){let x=y.array;g=y.version;for(let S=0,D=0;S<v;S+=3){let I=x[S+0],k=x[S+1],W=x[S+2];R[D++]=I,R[D++]=k,R[D++]=k,R[D++]=W,R[D++]=W,R[D++]=I}}else{g=m.version;for(let x=0,S=0;x<v;x+=3){let D=x+0,I=x+1,k=x+2;R[S++]=D,R[S++]=I,R[S++]=I,R[S++]=k,R[S++]=k,R[S++]=D}}b.version=g;let T=r.get(p);T&&t.remove(T),r.set(p,b)}function d(p){let y=r.get(p);if(y){let m=p.index;m!==null&&y.version<m.version&&u(p)}else u(p);return r.get(p)}function f(){for(let p in s){let y=s[p].deref();y!==void 0&&l(y)}}return{get:c,update:h,getWireframeAttribute:d,dispose:f}}function HR(i,t,e){let n;function s(u){n=u}let r,o;function a(u){r=u.type,o=u.bytesPerElement}function l(u,d){i.drawElements(n,d,r,u*o),e.update(d,n,1)}function c(u,d,f){f!==0&&(i.drawElementsInstanced(n,d,r,u*o,f),e.update(d,n,f))}function h(u,d,f){if(f===0)return;t.get("WEBGL_multi_draw").multiDrawElementsWEBGL(n,d,0,r,u,0,f);let y=0;for(let m=0;m<f;m++)y+=d[m];e.update(y,n,1)}this.setMode=s,this.setIndex=a,this.render=l,this.renderInstances=c,this.renderMultiDraw=h}function GR(i){let t={geometries:0,textures:0},e={frame:0,calls:0,triangles:0,points:0,lines:0};function n(r,o,a){switch(e.calls++,o){case i.TRIANGLES:e.triangles+=a*(r/3);break;case i.LINES:e.lines+=a*(r/2);break;case i.LINE_STRIP:e.lines+=a*(r-1);break;case i.LINE_LOOP:e.lines+=a*r;break;case i.POINTS:e.points+=a*r;break;default:le("WebGLInfo: Unknown draw mode:",o);break}}function s(){e.calls=0,e.triangles=0,e.points=0,e.lines=0}return{memory:t,render:e,programs:null,autoReset:!0,reset:s,update:n}}function VR(i,t,e){let n=new WeakMap,s=new nn;function r(o,a,l){let c=o.morphTargetInfluences,h=a.morphAttributes.position||a.morphAttributes.normal||a.morphAttributes.color,u=h!==void 0?h.length:0,d=n.get(a);if(d===void 0||d.count!==u){let D=function(){x.dispose(),n.delete(a),a.removeEventListener("dispose",D)};d!==void 0&&d.texture.dispose();let f=a.morphAttributes.position!==void 0,p=a.morphAttributes.normal!==void 0,y=a.morphAttributes.color!==void 0,m=a.morphAttributes.position||[],g=a.morphAttributes.normal||[],v=a.morphAttributes.color||[],E=0;f===!0&&(E=1),p===!0&&(E=2),y===!0&&(E=3);let b=a.attributes.position.count*E,R=1;b>t.maxTextureSize&&(R=Math.ceil(b/t.maxTextureSize),b=t.maxTextureSize);let T=new Float32Array(b*R*4*u),x=new Yl(T,b,R,u);x.type=pi,x.needsUpdate=!0;let S=E*4;for(let I=0;I<u;I++){let k=m[I],W=g[I],O=v[I],G=b*R*4*I;for(let V=0;V<k.count;V++){let Y=V*S;f===!0&&(s.fromBufferAttribute(k,V),T[G+Y+0]=s.x,T[G+Y+1]=s.y,T[G+Y+2]=s.z,T[G+Y+3]=0),p===!0&&(s.fromBufferAttribute(W,V),T[G+Y+4]=s.x,T[G+Y+5]=s.y,T[G+Y+6]=s.z,T[G+Y+7]=0),y===!0&&(s.fromBufferAttribute(O,V),T[G+Y+8]=s.x,T[G+Y+9]=s.y,T[G+Y+10]=s.z,T[G+Y+11]=O.itemSize===4?s.w:1)}}d={count:u,texture:x,size:new mt(b,R)},n.set(a,d),a.addEventListener("dispose",D)}if(o.isInstancedMesh===!0&&o.morphTexture!==null)l.getUniforms().setValue(i,"morphTexture",o.morphTexture,e);else{let f=0;for(let y=0;y<c.length;y++)f+=c[y];let p=a.morphTargetsRelative?1:1-f;l.getUniforms().setValue(i,"morphTargetBaseInfluence",p),l.getUniforms().setValue(i,"morphTargetInfluences",c)}l.getUniforms().setValue(i,"morphTargetsTexture",d.texture,e),l.getUniforms().setValue(i,"morphTargetsTextureSize",d.size)}return{update:r}}function WR(i,t,e,n,s){let r=new WeakMap;function o(c){let h=s.render.frame,u=c.geometry,d=t.get(c,u);if(r.get(d)!==h&&(t.update(d),r.set(d,h)),c.isInstancedMesh&&(c.hasEventListener("dispose",l)===!1&&c.addEventListener("dispose",l),r.get(c)!==h&&(e.update(c.instanceMatrix,i.ARRAY_BUFFER),c.instanceColor!==null&&e.update(c.instanceColor,i.ARRAY_BUFFER),r.set(c,h))),c.isSkinnedMesh){let f=c.skeleton;r.get(f)!==h&&(f.update(),r.set(f,h))}return d}function a(){r=new WeakMap}function l(c){let h=c.target;h.removeEventListener("dispose",l),n.releaseStatesOfObject(h),e.remove(h.instanceMatrix),h.instanceColor!==null&&e.remove(h.instanceColor)}return{update:o,dispose:a}}var $R={[dg]:"LINEAR_TONE_MAPPING",[fg]:"REINHARD_TONE_MAPPING",[pg]:"CINEON_TONE_MAPPING",[mg]:"ACES_FILMIC_TONE_MAPPING",[yg]:"AGX_TONE_MAPPING",[xg]:"NEUTRAL_TONE_MAPPING",[gg]:"CUSTOM_TONE_MAPPING"};function XR(i,t,e,n,s,r){let o=new Ii(t,e,{type:i,depthBuffer:s,stencilBuffer:r,samples:n?4:0,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,resolveDepthBuffer:!1,resolveStencilBuffer:!1}),a=null,l=null,c=null,h=new Nn;h.setAttribute("position",new Ze([-1,3,0,-1,-1,0,3,-1,0],3)),h.setAttribute("uv",new Ze([0,2,0,0,2,0],2));let u=new Xu({uniforms:{tDiffuse:{value:null}},vertexShader:`
			precision highp float;

			uniform mat4 modelViewMatrix;
			uniform mat4 projectionMatrix;

			attribute vec3 position;
			attribute vec2 uv;

			varying vec2 vUv;

			void main() {
				vUv = uv;
				gl_Position = projectionMatrix * modelViewMatrix * vec4( position, 1.0 );
			}`,fragmentShader:`
			precision highp float;

			uniform sampler2D tDiffuse;

			varying vec2 vUv;

			#include <tonemapping_pars_fragment>
			#include <colorspace_pars_fragment>

			void main() {
				gl_FragColor = texture2D( tDiffuse, vUv );

				#ifdef LINEAR_TONE_MAPPING
					gl_FragColor.rgb = LinearToneMapping( gl_FragColor.rgb );
				#elif defined( REINHARD_TONE_MAPPING )
					gl_FragColor.rgb = ReinhardToneMapping( gl_FragColor.rgb );
				#elif defined( CINEON_TONE_MAPPING )
					gl_FragColor.rgb = CineonToneMapping( gl_FragColor.rgb );
				#elif defined( ACES_FILMIC_TONE_MAPPING )
					gl_FragColor.rgb = ACESFilmicToneMapping( gl_FragColor.rgb );
				#elif defined( AGX_TONE_MAPPING )
					gl_FragColor.rgb = AgXToneMapping( gl_FragColor.rgb );
				#elif defined( NEUTRAL_TONE_MAPPING )
					gl_FragColor.rgb = NeutralToneMapping( gl_FragColor.rgb );
				#elif defined( CUSTOM_TONE_MAPPING )
					gl_FragColor.rgb = CustomToneMapping( gl_FragColor.rgb );
				#endif

				#ifdef SRGB_TRANSFER
					gl_FragColor = sRGBTransferOETF( gl_FragColor );
				#endif
			}`,depthTest:!1,depthWrite:!1}),d=new Dn(h,u),f=new ds(-1,1,1,-1,0,1),p=null,y=null,m=!1,g,v=null,E=[],b=!1,R=performance.now();this.setSize=function(T,x){o.setSize(T,x),a!==null&&a.setSize(T,x),l!==null&&l.setSize(T,x);for(let S=0;S<E.length;S++){let D=E[S];D.setSize&&D.setSize(T,x)}},this.setEffects=function(T){E=T,b=E.length>0&&E[0].isRenderPass===!0;let x=o.width,S=o.height;E.length>0&&a===null&&(a=new Ii(x,S,{type:ps,depthBuffer:!1,stencilBuffer:!1}),l=new Ii(x,S,{type:ps,depthBuffer:!1,stencilBuffer:!1}));let D=s===!0&&E.some(I=>I.needsDepthTexture===!0);D!==(o.depthTexture!==null)&&(D===!0&&c===null&&(c=new ar(x,S),r===!0&&(c.format=Fs,c.type=bo)),o.dispose(),o.depthTexture=D?c:null,o.resolveDepthBuffer=D,o.storeMultisampledDepthBuffer=D);for(let I=0;I<E.length;I++){let k=E[I];k.setSize&&k.setSize(x,S),D&&k.needsDepthTexture===!0&&k.setDepthTexture&&k.setDepthTexture(c)}},this.begin=function(T,x){if(m||T.toneMapping===Us&&E.length===0)return!1;if(v=x,x!==null){let S=x.width,D=x.height;(o.width!==S||o.height!==D)&&this.setSize(S,D)}return b===!1&&T.setRenderTarget(o),g=T.toneMapping,T.toneMapping=Us,!0},this.hasRenderPass=function(){return b},this.end=function(T){T.toneMapping=g,m=!0;let x=performance.now(),S=(x-R)/1e3;R=x;let D=o,I=a;for(let k=0;k<E.length;k++){let W=E[k];W.enabled!==!1&&(W.render(T,I,D,S),W.needsSwap!==!1&&(D=I,I=I===a?l:a))}if(p!==T.outputColorSpace||y!==T.toneMapping){p=T.outputColorSpace,y=T.toneMapping,u.defines={},Ae.getTransfer(p)===$e&&(u.defines.SRGB_TRANSFER="");let k=$R[y];k&&(u.defines[k]=""),u.needsUpdate=!0}u.uniforms.tDiffuse.value=D.texture,T.setRenderTarget(v),T.render(d,f),v=null,m=!1},this.isCompositing=function(){return m},this.dispose=function(){o.dispose(),a!==null&&a.dispose(),l!==null&&l.dispose(),c!==null&&c.dispose(),h.dispose(),u.dispose()}}var vb=new Yn,_b=new ar(1,1),bb=new Ql(1),Sb=new Yl,Mb=new Uu,wb=new Jl,J_=[],Q_=[],tb=new Float32Array(16),eb=new Float32Array(9),nb=new Float32Array(4);function $a(i,t,e){let n=i[0];if(n<=0||n>0)return i;let s=t*e,r=J_[s];if(r===void 0&&(r=new Float32Array(s),J_[s]=r),t!==0){n.toArray(r,0);for(let o=1,a=0;o!==t;++o)a+=e,i[o].toArray(r,a)}return r}function On(i,t){if(i.length!==t.length)return!1;for(let e=0,n=i.length;e<n;e++)if(i[e]!==t[e])return!1;return!0}function Un(i,t){for(let e=0,n=t.length;e<n;e++)i[e]=t[e]}function Qd(i,t){let e=Q_[t];e===void 0&&(e=new Int32Array(t),Q_[t]=e);for(let n=0;n!==t;++n)e[n]=i.allocateTextureUnit();return e}function qR(i,t){let e=this.cache;e[0]!==t&&(i.uniform1f(this.addr,t),e[0]=t)}function YR(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2f(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(On(e,t))return;i.uniform2fv(this.addr,t),Un(e,t)}}function ZR(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3f(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else if(t.r!==void 0)(e[0]!==t.r||e[1]!==t.g||e[2]!==t.b)&&(i.uniform3f(this.addr,t.r,t.g,t.b),e[0]=t.r,e[1]=t.g,e[2]=t.b);else{if(On(e,t))return;i.uniform3fv(this.addr,t),Un(e,t)}}function KR(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4f(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(On(e,t))return;i.uniform4fv(this.addr,t),Un(e,t)}}function jR(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(On(e,t))return;i.uniformMatrix2fv(this.addr,!1,t),Un(e,t)}else{if(On(e,n))return;nb.set(n),i.uniformMatrix2fv(this.addr,!1,nb),Un(e,n)}}function JR(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(On(e,t))return;i.uniformMatrix3fv(this.addr,!1,t),Un(e,t)}else{if(On(e,n))return;eb.set(n),i.uniformMatrix3fv(this.addr,!1,eb),Un(e,n)}}function QR(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(On(e,t))return;i.uniformMatrix4fv(this.addr,!1,t),Un(e,t)}else{if(On(e,n))return;tb.set(n),i.uniformMatrix4fv(this.addr,!1,tb),Un(e,n)}}function tP(i,t){let e=this.cache;t=Number(t),e[0]!==t&&(i.uniform1i(this.addr,t),e[0]=t)}function eP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2i(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(On(e,t))return;i.uniform2iv(this.addr,t),Un(e,t)}}function nP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3i(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(On(e,t))return;i.uniform3iv(this.addr,t),Un(e,t)}}function iP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4i(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(On(e,t))return;i.uniform4iv(this.addr,t),Un(e,t)}}function sP(i,t){let e=this.cache;e[0]!==t&&(i.uniform1ui(this.addr,t),e[0]=t)}function rP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2ui(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(On(e,t))return;i.uniform2uiv(this.addr,t),Un(e,t)}}function oP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3ui(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(On(e,t))return;i.uniform3uiv(this.addr,t),Un(e,t)}}function aP(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4ui(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(On(e,t))return;i.uniform4uiv(this.addr,t),Un(e,t)}}function tf(i){return i.version===0&&(i.compareFunction=Pg,i.needsUpdate=!0),i}function lP(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_2D_SHADOW?r=tf(_b):r=vb,e.setTexture2D(t||r,s)}function cP(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture3D(t||Mb,s)}function hP(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_CUBE_SHADOW?r=tf(bb):r=wb,e.setTextureCube(t||r,s)}function uP(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture2DArray(t||Sb,s)}function dP(i){switch(i){case 5126:return qR;case 35664:return YR;case 35665:return ZR;case 35666:return KR;case 35674:return jR;case 35675:return JR;case 35676:return QR;case 5124:case 35670:return tP;case 35667:case 35671:return eP;case 35668:case 35672:return nP;case 35669:case 35673:return iP;case 5125:return sP;case 36294:return rP;case 36295:return oP;case 36296:return aP;case 35678:case 36198:case 36298:case 36306:case 35682:return lP;case 35679:case 36299:case 36307:return cP;case 35680:case 36300:case 36308:case 36293:return hP;case 36289:case 36303:case 36311:case 36292:return uP}}function fP(i,t){i.uniform1fv(this.addr,t)}function pP(i,t){let e=$a(t,this.size,2);i.uniform2fv(this.addr,e)}function mP(i,t){let e=$a(t,this.size,3);i.uniform3fv(this.addr,e)}function gP(i,t){let e=$a(t,this.size,4);i.uniform4fv(this.addr,e)}function yP(i,t){let e=$a(t,this.size,4);i.uniformMatrix2fv(this.addr,!1,e)}function xP(i,t){let e=$a(t,this.size,9);i.uniformMatrix3fv(this.addr,!1,e)}function vP(i,t){let e=$a(t,this.size,16);i.uniformMatrix4fv(this.addr,!1,e)}function _P(i,t){i.uniform1iv(this.addr,t)}function bP(i,t){i.uniform2iv(this.addr,t)}function SP(i,t){i.uniform3iv(this.addr,t)}function MP(i,t){i.uniform4iv(this.addr,t)}function wP(i,t){i.uniform1uiv(this.addr,t)}function TP(i,t){i.uniform2uiv(this.addr,t)}function EP(i,t){i.uniform3uiv(this.addr,t)}function AP(i,t){i.uniform4uiv(this.addr,t)}function CP(i,t,e){let n=this.cache,s=t.length,r=Qd(e,s);On(n,r)||(i.uniform1iv(this.addr,r),Un(n,r));let o;this.type===i.SAMPLER_2D_SHADOW?o=tf(_b):o=vb;for(let a=0;a!==s;++a)e.setTexture2D(t[a]||o,r[a])}function RP(i,t,e){let n=this.cache,s=t.length,r=Qd(e,s);On(n,r)||(i.uniform1iv(this.addr,r),Un(n,r));for(let o=0;o!==s;++o)e.setTexture3D(t[o]||Mb,r[o])}function PP(i,t,e){let n=this.cache,s=t.length,r=Qd(e,s);On(n,r)||(i.uniform1iv(this.addr,r),Un(n,r));let o;this.type===i.SAMPLER_CUBE_SHADOW?o=tf(bb):o=wb;for(let a=0;a!==s;++a)e.setTextureCube(t[a]||o,r[a])}function IP(i,t,e){let n=this.cache,s=t.length,r=Qd(e,s);On(n,r)||(i.uniform1iv(this.addr,r),Un(n,r));for(let o=0;o!==s;++o)e.setTexture2DArray(t[o]||Sb,r[o])}function LP(i){switch(i){case 5126:return fP;case 35664:return pP;case 35665:return mP;case 35666:return gP;case 35674:return yP;case 35675:return xP;case 35676:return vP;case 5124:case 35670:return _P;case 35667:case 35671:return bP;case 35668:case 35672:return SP;case 35669:case 35673:return MP;case 5125:return wP;case 36294:return TP;case 36295:return EP;case 36296:return AP;case 35678:case 36198:case 36298:case 36306:case 35682:return CP;case 35679:case 36299:case 36307:return RP;case 35680:case 36300:case 36308:case 36293:return PP;case 36289:case 36303:case 36311:case 36292:return IP}}var Vg=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.setValue=dP(e.type)}},Wg=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.size=e.size,this.setValue=LP(e.type)}},$g=class{constructor(t){this.id=t,this.seq=[],this.map={}}setValue(t,e,n){let s=this.seq;for(let r=0,o=s.length;r!==o;++r){let a=s[r];a.setValue(t,e[a.id],n)}}},zg=/(\w+)(\])?(\[|\.)?/g;function ib(i,t){i.seq.push(t),i.map[t.id]=t}function kP(i,t,e){let n=i.name,s=n.length;for(zg.lastIndex=0;;){let r=zg.exec(n),o=zg.lastIndex,a=r[1],l=r[2]==="]",c=r[3];if(l&&(a=a|0),c===void 0||c==="["&&o+2===s){ib(e,c===void 0?new Vg(a,i,t):new Wg(a,i,t));break}else{let u=e.map[a];u===void 0&&(u=new $g(a),ib(e,u)),e=u}}}var Va=class{constructor(t,e){this.seq=[],this.map={};let n=t.getProgramParameter(e,t.ACTIVE_UNIFORMS);for(let o=0;o<n;++o){let a=t.getActiveUniform(e,o),l=t.getUniformLocation(e,a.name);kP(a,l,this)}let s=[],r=[];for(let o of this.seq)o.type===t.SAMPLER_2D_SHADOW||o.type===t.SAMPLER_CUBE_SHADOW||o.type===t.SAMPLER_2D_ARRAY_SHADOW?s.push(o):r.push(o);s.length>0&&(this.seq=s.concat(r))}setValue(t,e,n,s){let r=this.map[e];r!==void 0&&r.setValue(t,n,s)}setOptional(t,e,n){let s=e[n];s!==void 0&&this.setValue(t,n,s)}static upload(t,e,n,s){for(let r=0,o=e.length;r!==o;++r){let a=e[r],l=n[a.id];l.needsUpdate!==!1&&a.setValue(t,l.value,s)}}static seqWithValue(t,e){let n=[];for(let s=0,r=t.length;s!==r;++s){let o=t[s];o.id in e&&n.push(o)}return n}};function sb(i,t,e){let n=i.createShader(t);return i.shaderSource(n,e),i.compileShader(n),n}var NP=37297,DP=0;function OP(i,t){let e=i.split(`
`),n=[],s=Math.max(t-6,0),r=Math.min(t+6,e.length);for(let o=s;o<r;o++){let a=o+1;n.push(`${a===t?">":" "} ${a}: ${e[o]}`)}return n.join(`
`)}var rb=new ge;function UP(i){Ae._getMatrix(rb,Ae.workingColorSpace,i);let t=`mat3( ${rb.elements.map(e=>e.toFixed(4))} )`;switch(Ae.getTransfer(i)){case $l:return[t,"LinearTransferOETF"];case $e:return[t,"sRGBTransferOETF"];default:return ce("WebGLProgram: Unsupported color space: ",i),[t,"LinearTransferOETF"]}}function ob(i,t,e){let n=i.getShaderParameter(t,i.COMPILE_STATUS),r=(i.getShaderInfoLog(t)||"").trim();if(n&&r==="")return"";let o=/ERROR: 0:(\d+)/.exec(r);if(o){let a=parseInt(o[1]);return e.toUpperCase()+`

`+r+`

`+OP(i.getShaderSource(t),a)}else return r}function FP(i,t){let e=UP(t);return[`vec4 ${i}( vec4 value ) {`,`	return ${e[1]}( vec4( ${e[0]} * value.rgb, value.a ) );`,"}"].join(`
`)}var BP={[dg]:"Linear",[fg]:"Reinhard",[pg]:"Cineon",[mg]:"ACESFilmic",[yg]:"AgX",[xg]:"Neutral",[gg]:"Custom"};function zP(i,t){let e=BP[t];return e===void 0?(ce("WebGLProgram: Unsupported toneMapping:",t),"vec3 "+i+"( vec3 color ) { return LinearToneMapping( color ); }"):"vec3 "+i+"( vec3 color ) { return "+e+"ToneMapping( color ); }"}var Yd=new B;function HP(){Ae.getLuminanceCoefficients(Yd);let i=Yd.x.toFixed(4),t=Yd.y.toFixed(4),e=Yd.z.toFixed(4);return["float luminance( const in vec3 rgb ) {",`	const vec3 weights = vec3( ${i}, ${t}, ${e} );`,"	return dot( weights, rgb );","}"].join(`
`)}function GP(i){return[i.extensionClipCullDistance?"#extension GL_ANGLE_clip_cull_distance : require":"",i.extensionMultiDraw?"#extension GL_ANGLE_multi_draw : require":""].filter(Lc).join(`
`)}function VP(i){let t=[];for(let e in i){let n=i[e];n!==!1&&t.push("#define "+e+" "+n)}return t.join(`
`)}function WP(i,t){let e={},n=i.getProgramParameter(t,i.ACTIVE_ATTRIBUTES);for(let s=0;s<n;s++){let r=i.getActiveAttrib(t,s),o=r.name,a=1;r.type===i.FLOAT_MAT2&&(a=2),r.type===i.FLOAT_MAT3&&(a=3),r.type===i.FLOAT_MAT4&&(a=4),e[o]={type:r.type,location:i.getAttribLocation(t,o),locationSize:a}}return e}function Lc(i){return i!==""}function ab(i,t){let e=t.numSpotLightShadows+t.numSpotLightMaps-t.numSpotLightShadowsWithMaps;return i.replace(/NUM_SUN_LIGHTS/g,t.numSunLights).replace(/NUM_DIR_LIGHTS/g,t.numDirLights).replace(/NUM_SPOT_LIGHTS/g,t.numSpotLights).replace(/NUM_SPOT_LIGHT_MAPS/g,t.numSpotLightMaps).replace(/NUM_SPOT_LIGHT_COORDS/g,e).replace(/NUM_RECT_AREA_LIGHTS/g,t.numRectAreaLights).replace(/NUM_POINT_LIGHTS/g,t.numPointLights).replace(/NUM_HEMI_LIGHTS/g,t.numHemiLights).replace(/NUM_SUN_LIGHT_SHADOWS/g,t.numSunLightShadows).replace(/NUM_DIR_LIGHT_SHADOWS/g,t.numDirLightShadows).replace(/NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS/g,t.numSpotLightShadowsWithMaps).replace(/NUM_SPOT_LIGHT_SHADOWS/g,t.numSpotLightShadows).replace(/NUM_POINT_LIGHT_SHADOWS/g,t.numPointLightShadows).replace(/NUM_LIGHT_PROBE_GRIDS/g,t.numLightProbeGrids)}function lb(i,t){return i.replace(/NUM_CLIPPING_PLANES/g,t.numClippingPlanes).replace(/UNION_CLIPPING_PLANES/g,t.numClippingPlanes-t.numClipIntersection)}var $P=/^[ \t]*#include +<([\w\d./]+)>/gm;function Xg(i){return i.replace($P,XP)}function XP(i,t){let e=we[t];if(e===void 0)throw new Error("THREE.WebGLProgram: Can not resolve #include <"+t+">");return Xg(e)}var qP=/#pragma unroll_loop_start\s+for\s*\(\s*int\s+i\s*=\s*(\d+)\s*;\s*i\s*<\s*(\d+)\s*;\s*i\s*\+\+\s*\)\s*{([\s\S]+?)}\s+#pragma unroll_loop_end/g;function cb(i){return i.replace(qP,YP)}function YP(i,t,e,n){let s="";for(let r=parseInt(t);r<parseInt(e);r++)s+=n.replace(/\[\s*i\s*\]/g,"[ "+r+" ]").replace(/UNROLLED_LOOP_INDEX/g,r);return s}function hb(i){let t=`precision ${i.precision} float;
	precision ${i.precision} int;
	precision ${i.precision} sampler2D;
	precision ${i.precision} samplerCube;
	precision ${i.precision} sampler3D;
	precision ${i.precision} sampler2DArray;
	precision ${i.precision} sampler2DShadow;
	precision ${i.precision} samplerCubeShadow;
	precision ${i.precision} sampler2DArrayShadow;
	precision ${i.precision} isampler2D;
	precision ${i.precision} isampler3D;
	precision ${i.precision} isamplerCube;
	precision ${i.precision} isampler2DArray;
	precision ${i.precision} usampler2D;
	precision ${i.precision} usampler3D;
	precision ${i.precision} usamplerCube;
	precision ${i.precision} usampler2DArray;
	`;return i.precision==="highp"?t+=`
#define HIGH_PRECISION`:i.precision==="mediump"?t+=`
#define MEDIUM_PRECISION`:i.precision==="lowp"&&(t+=`
#define LOW_PRECISION`),t}var ZP={[xc]:"SHADOWMAP_TYPE_PCF",[za]:"SHADOWMAP_TYPE_VSM"};function KP(i){return ZP[i.shadowMapType]||"SHADOWMAP_TYPE_BASIC"}var jP={[Ur]:"ENVMAP_MODE_REFRACTION"};function JP(i){return i.envMap===!1?"ENVMAP_MODE_REFLECTION":jP[i.envMapMode]||"ENVMAP_MODE_REFLECTION"}var QP={[ug]:"ENVMAP_BLENDING_MULTIPLY",[M_]:"ENVMAP_BLENDING_MIX",[w_]:"ENVMAP_BLENDING_ADD"};function t2(i){return i.envMap===!1?"ENVMAP_BLENDING_NONE":QP[i.combine]||"ENVMAP_BLENDING_NONE"}function e2(i,t,e,n){let s=i.getContext(),r=e.defines,o=e.vertexShader,a=e.fragmentShader,l=KP(e),c=e.envMapPMREM===!0?"ENVMAP_TYPE_PMREM":"ENVMAP_TYPE_CUBE",h=JP(e),u=t2(e),d=GP(e),f=VP(r),p=s.createProgram(),y,m,g=e.glslVersion?"#version "+e.glslVersion+`
`:"";e.isRawShaderMaterial?(y=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Lc).join(`
`),y.length>0&&(y+=`
`),m=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Lc).join(`
`),m.length>0&&(m+=`
`)):(y=[hb(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.extensionClipCullDistance?"#define USE_CLIP_DISTANCE":"",e.batching?"#define USE_BATCHING":"",e.batchingColor?"#define USE_BATCHING_COLOR":"",e.instancing?"#define USE_INSTANCING":"",e.instancingColor?"#define USE_INSTANCING_COLOR":"",e.instancingMorph?"#define USE_INSTANCING_MORPH":"",e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.map?"#define USE_MAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+h:"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.displacementMap?"#define USE_DISPLACEMENTMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.mapUv?"#define MAP_UV "+e.mapUv:"",e.alphaMapUv?"#define ALPHAMAP_UV "+e.alphaMapUv:"",e.lightMapUv?"#define LIGHTMAP_UV "+e.lightMapUv:"",e.aoMapUv?"#define AOMAP_UV "+e.aoMapUv:"",e.emissiveMapUv?"#define EMISSIVEMAP_UV "+e.emissiveMapUv:"",e.bumpMapUv?"#define BUMPMAP_UV "+e.bumpMapUv:"",e.normalMapUv?"#define NORMALMAP_UV "+e.normalMapUv:"",e.displacementMapUv?"#define DISPLACEMENTMAP_UV "+e.displacementMapUv:"",e.metalnessMapUv?"#define METALNESSMAP_UV "+e.metalnessMapUv:"",e.roughnessMapUv?"#define ROUGHNESSMAP_UV "+e.roughnessMapUv:"",e.anisotropyMapUv?"#define ANISOTROPYMAP_UV "+e.anisotropyMapUv:"",e.clearcoatMapUv?"#define CLEARCOATMAP_UV "+e.clearcoatMapUv:"",e.clearcoatNormalMapUv?"#define CLEARCOAT_NORMALMAP_UV "+e.clearcoatNormalMapUv:"",e.clearcoatRoughnessMapUv?"#define CLEARCOAT_ROUGHNESSMAP_UV "+e.clearcoatRoughnessMapUv:"",e.diffuseRoughnessMapUv?"#define DIFFUSE_ROUGHNESSMAP_UV "+e.diffuseRoughnessMapUv:"",e.iridescenceMapUv?"#define IRIDESCENCEMAP_UV "+e.iridescenceMapUv:"",e.iridescenceThicknessMapUv?"#define IRIDESCENCE_THICKNESSMAP_UV "+e.iridescenceThicknessMapUv:"",e.sheenColorMapUv?"#define SHEEN_COLORMAP_UV "+e.sheenColorMapUv:"",e.sheenRoughnessMapUv?"#define SHEEN_ROUGHNESSMAP_UV "+e.sheenRoughnessMapUv:"",e.specularMapUv?"#define SPECULARMAP_UV "+e.specularMapUv:"",e.specularColorMapUv?"#define SPECULAR_COLORMAP_UV "+e.specularColorMapUv:"",e.specularIntensityMapUv?"#define SPECULAR_INTENSITYMAP_UV "+e.specularIntensityMapUv:"",e.transmissionMapUv?"#define TRANSMISSIONMAP_UV "+e.transmissionMapUv:"",e.thicknessMapUv?"#define THICKNESSMAP_UV "+e.thicknessMapUv:"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexNormals?"#define HAS_NORMAL":"",e.vertexColors?"#define USE_COLOR":"",e.vertexAlphas?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.flatShading?"#define FLAT_SHADED":"",e.skinning?"#define USE_SKINNING":"",e.morphTargets?"#define USE_MORPHTARGETS":"",e.morphNormals&&e.flatShading===!1?"#define USE_MORPHNORMALS":"",e.morphColors?"#define USE_MORPHCOLORS":"",e.morphTargetsCount>0?"#define MORPHTARGETS_TEXTURE_STRIDE "+e.morphTextureStride:"",e.morphTargetsCount>0?"#define MORPHTARGETS_COUNT "+e.morphTargetsCount:"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.sizeAttenuation?"#define USE_SIZEATTENUATION":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 modelMatrix;","uniform mat4 modelViewMatrix;","uniform mat4 projectionMatrix;","uniform mat4 viewMatrix;","uniform mat3 normalMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;","#ifdef USE_INSTANCING","	attribute mat4 instanceMatrix;","#endif","#ifdef USE_INSTANCING_COLOR","	attribute vec3 instanceColor;","#endif","#ifdef USE_INSTANCING_MORPH","	uniform sampler2D morphTexture;","#endif","attribute vec3 position;","attribute vec3 normal;","attribute vec2 uv;","#ifdef USE_UV1","	attribute vec2 uv1;","#endif","#ifdef USE_UV2","	attribute vec2 uv2;","#endif","#ifdef USE_UV3","	attribute vec2 uv3;","#endif","#ifdef USE_TANGENT","	attribute vec4 tangent;","#endif","#if defined( USE_COLOR_ALPHA )","	attribute vec4 color;","#elif defined( USE_COLOR )","	attribute vec3 color;","#endif","#ifdef USE_SKINNING","	attribute vec4 skinIndex;","	attribute vec4 skinWeight;","#endif",`
`].filter(Lc).join(`
`),m=[hb(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.alphaToCoverage?"#define ALPHA_TO_COVERAGE":"",e.map?"#define USE_MAP":"",e.matcap?"#define USE_MATCAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+c:"",e.envMap?"#define "+h:"",e.envMap?"#define "+u:"",e.envMapPMREM?"#define ENVMAP_MAX_LOD "+e.envMapMaxLod+".0":"",e.envMapPMREM?"#define ENVMAP_SIZE "+e.envMapSize+".0":"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.packedNormalMap?"#define USE_PACKED_NORMALMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoat?"#define USE_CLEARCOAT":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughness?"#define USE_DIFFUSE_ROUGHNESS":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.dispersion?"#define USE_DISPERSION":"",e.retroreflection?"#define USE_RETROREFLECTION":"",e.iridescence?"#define USE_IRIDESCENCE":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaTest?"#define USE_ALPHATEST":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.sheen?"#define USE_SHEEN":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexColors||e.instancingColor?"#define USE_COLOR":"",e.vertexAlphas||e.batchingColor?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.gradientMap?"#define USE_GRADIENTMAP":"",e.flatShading?"#define FLAT_SHADED":"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.premultipliedAlpha?"#define PREMULTIPLIED_ALPHA":"",e.decodeVideoTexture?"#define DECODE_VIDEO_TEXTURE":"",e.decodeVideoTextureEmissive?"#define DECODE_VIDEO_TEXTURE_EMISSIVE":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 viewMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;",e.toneMapping!==Us?"#define TONE_MAPPING":"",e.toneMapping!==Us?we.tonemapping_pars_fragment:"",e.toneMapping!==Us?zP("toneMapping",e.toneMapping):"",e.dithering?"#define DITHERING":"",e.opaque?"#define OPAQUE":"",we.colorspace_pars_fragment,FP("linearToOutputTexel",e.outputColorSpace),HP(),e.useDepthPacking?"#define DEPTH_PACKING "+e.depthPacking:"",`
`].filter(Lc).join(`
`)),o=Xg(o),o=ab(o,e),o=lb(o,e),a=Xg(a),a=ab(a,e),a=lb(a,e),o=cb(o),a=cb(a),e.isRawShaderMaterial!==!0&&(g=`#version 300 es
`,y=[d,"#define attribute in","#define varying out","#define texture2D texture"].join(`
`)+`
`+y,m=["#define varying in",e.glslVersion===Rc?"":"layout(location = 0) out highp vec4 pc_fragColor;",e.glslVersion===Rc?"":"#define gl_FragColor pc_fragColor","#define gl_FragDepthEXT gl_FragDepth","#define texture2D texture","#define textureCube texture","#define texture2DProj textureProj","#define texture2DLodEXT textureLod","#define texture2DProjLodEXT textureProjLod","#define textureCubeLodEXT textureLod","#define texture2DGradEXT textureGrad","#define texture2DProjGradEXT textureProjGrad","#define textureCubeGradEXT textureGrad"].join(`
`)+`
`+m);let v=g+y+o,E=g+m+a,b=sb(s,s.VERTEX_SHADER,v),R=sb(s,s.FRAGMENT_SHADER,E);s.attachShader(p,b),s.attachShader(p,R),e.index0AttributeName!==void 0?s.bindAttribLocation(p,0,e.index0AttributeName):e.hasPositionAttribute===!0&&s.bindAttribLocation(p,0,"position"),s.linkProgram(p);function T(I){if(i.debug.checkShaderErrors){let k=s.getProgramInfoLog(p)||"",W=s.getShaderInfoLog(b)||"",O=s.getShaderInfoLog(R)||"",G=k.trim(),V=W.trim(),Y=O.trim(),z=!0,st=!0;if(s.getProgramParameter(p,s.LINK_STATUS)===!1)if(z=!1,typeof i.debug.onShaderError=="function")i.debug.onShaderError(s,p,b,R);else{let K=ob(s,b,"vertex"),tt=ob(s,R,"fragment");le("WebGLProgram: Shader Error "+s.getError()+" - VALIDATE_STATUS "+s.getProgramParameter(p,s.VALIDATE_STATUS)+`

Material Name: `+I.name+`
Material Type: `+I.type+`

Program Info Log: `+G+`
`+K+`
`+tt)}else G!==""?ce("WebGLProgram: Program Info Log:",G):(V===""||Y==="")&&(st=!1);st&&(I.diagnostics={runnable:z,programLog:G,vertexShader:{log:V,prefix:y},fragmentShader:{log:Y,prefix:m}})}s.deleteShader(b),s.deleteShader(R),x=new Va(s,p),S=WP(s,p)}let x;this.getUniforms=function(){return x===void 0&&T(this),x};let S;this.getAttributes=function(){return S===void 0&&T(this),S};let D=e.rendererExtensionParallelShaderCompile===!1;return this.isReady=function(){return D===!1&&(D=s.getProgramParameter(p,NP)),D},this.destroy=function(){n.releaseStatesOfProgram(this),s.deleteProgram(p),this.program=void 0},this.type=e.shaderType,this.name=e.shaderName,this.id=DP++,this.cacheKey=t,this.usedTimes=1,this.program=p,this.vertexShader=b,this.fragmentShader=R,this}var n2=0,qg=class{constructor(){this.shaderCache=new Map,this.materialCache=new Map}update(t,e,n){let s=this._getShaderCacheForMaterial(t);return s.has(e)===!1&&(s.add(e),e.usedTimes++),s.has(n)===!1&&(s.add(n),n.usedTimes++),this}remove(t){let e=this.materialCache.get(t);for(let n of e)n.usedTimes--,n.usedTimes===0&&this.shaderCache.delete(n.code);return this.materialCache.delete(t),this}getVertexShaderStage(t){return this._getShaderStage(t.vertexShader)}getFragmentShaderStage(t){return this._getShaderStage(t.fragmentShader)}dispose(){this.shaderCache.clear(),this.materialCache.clear()}_getShaderCacheForMaterial(t){let e=this.materialCache,n=e.get(t);return n===void 0&&(n=new Set,e.set(t,n)),n}_getShaderStage(t){let e=this.shaderCache,n=e.get(t);return n===void 0&&(n=new Yg(t),e.set(t,n)),n}},Yg=class{constructor(t){this.id=n2++,this.code=t,this.usedTimes=0}};function i2(i){return i===Fr||i===Ac||i===Cc}function s2(i,t,e,n,s,r){let o=new Zl,a=new qg,l=new Set,c=[],h=new Map,u=n.logarithmicDepthBuffer,d={MeshDepthMaterial:"depth",MeshDistanceMaterial:"distance",MeshNormalMaterial:"normal",MeshBasicMaterial:"basic",MeshLambertMaterial:"lambert",MeshPhongMaterial:"phong",MeshToonMaterial:"toon",MeshStandardMaterial:"physical",MeshPhysicalMaterial:"physical",MeshMatcapMaterial:"matcap",LineBasicMaterial:"basic",LineDashedMaterial:"dashed",PointsMaterial:"points",ShadowMaterial:"shadow",SpriteMaterial:"sprite"};function f(x){return l.add(x),x===0?"uv":`uv${x}`}function p(x,S,D,I,k,W){let O=I.fog,G=k.geometry,V=x.isMeshStandardMaterial||x.isMeshLambertMaterial||x.isMeshPhongMaterial?I.environment:null,Y=x.isMeshStandardMaterial||x.isMeshLambertMaterial&&!x.envMap||x.isMeshPhongMaterial&&!x.envMap,z=t.get(x.envMap||V,Y),st=d[x.type],K=n.precision;x.precision!==null&&(K=n.getMaxPrecision(x.precision),K!==x.precision&&ce("WebGLProgram.getParameters:",x.precision,"not supported, using",K,"instead."));let tt=G.morphAttributes.position||G.morphAttributes.normal||G.morphAttributes.color,ht=tt!==void 0?tt.length:0,ut=0;G.morphAttributes.position!==void 0&&(ut=1),G.morphAttributes.normal!==void 0&&(ut=2),G.morphAttributes.color!==void 0&&(ut=3);let ft,Q,xt,bt;if(st){let Lt=zs[st];ft=Lt.vertexShader,Q=Lt.fragmentShader}else{ft=x.vertexShader,Q=x.fragmentShader;let Lt=a.getVertexShaderStage(x),se=a.getFragmentShaderStage(x);a.update(x,Lt,se),xt=Lt.id,bt=se.id}let Pt=i.getRenderTarget(),Mt=i.state.buffers.depth.getReversed(),Vt=k.isInstancedMesh===!0,he=k.isBatchedMesh===!0,Yt=!!x.map,ue=!!x.matcap,fe=!!z,rt=fe&&z.isPMREMTexture===!0,St=!!x.aoMap,yt=!!x.lightMap,Bt=!!x.bumpMap&&x.wireframe===!1,Ct=!!x.normalMap,re=!!x.displacementMap,Ft=!!x.emissiveMap,ye=!!x.metalnessMap,me=!!x.roughnessMap,be=x.anisotropy>0,U=x.clearcoat>0,wt=x.diffuseRoughness>0,qt=x.dispersion>0,pe=x.retroreflectivity>0,vt=x.iridescence>0,Ge=x.sheen>0,Zt=x.transmission>0,ie=be&&!!x.anisotropyMap,P=U&&!!x.clearcoatMap,w=U&&!!x.clearcoatNormalMap,X=U&&!!x.clearcoatRoughnessMap,ct=wt&&!!x.diffuseRoughnessMap,ot=vt&&!!x.iridescenceMap,Tt=vt&&!!x.iridescenceThicknessMap,Et=Ge&&!!x.sheenColorMap,et=Ge&&!!x.sheenRoughnessMap,it=!!x.specularMap,gt=!!x.specularColorMap,Gt=!!x.specularIntensityMap,F=Zt&&!!x.transmissionMap,nt=Zt&&!!x.thicknessMap,dt=!!x.gradientMap,_t=!!x.alphaMap,kt=x.alphaTest>0,Nt=!!x.alphaHash,te=!!x.extensions,at=Us;x.toneMapped&&(Pt===null||Pt.isXRRenderTarget===!0)&&(at=i.toneMapping);let oe=rt?z.isCompressedCubeTexture?z.image[0].mipmaps:z.mipmaps:null,$t={shaderID:st,shaderType:x.type,shaderName:x.name,vertexShader:ft,fragmentShader:Q,defines:x.defines,customVertexShaderID:xt,customFragmentShaderID:bt,isRawShaderMaterial:x.isRawShaderMaterial===!0,glslVersion:x.glslVersion,precision:K,batching:he,batchingColor:he&&k._colorsTexture!==null,instancing:Vt,instancingColor:Vt&&k.instanceColor!==null,instancingMorph:Vt&&k.morphTexture!==null,outputColorSpace:Pt===null?i.outputColorSpace:Pt.isXRRenderTarget===!0?Pt.texture.colorSpace:Ae.workingColorSpace,alphaToCoverage:!!x.alphaToCoverage,map:Yt,matcap:ue,envMap:fe,envMapMode:fe&&z.mapping,envMapPMREM:rt,envMapMaxLod:rt?oe.length-1:null,envMapSize:rt?oe[0].width:null,aoMap:St,lightMap:yt,bumpMap:Bt,normalMap:Ct,displacementMap:re,emissiveMap:Ft,normalMapObjectSpace:Ct&&x.normalMapType===E_,normalMapTangentSpace:Ct&&x.normalMapType===Ag,packedNormalMap:Ct&&x.normalMapType===Ag&&i2(x.normalMap.format),metalnessMap:ye,roughnessMap:me,anisotropy:be,anisotropyMap:ie,clearcoat:U,clearcoatMap:P,clearcoatNormalMap:w,clearcoatRoughnessMap:X,diffuseRoughness:wt,diffuseRoughnessMap:ct,dispersion:qt,retroreflection:pe,iridescence:vt,iridescenceMap:ot,iridescenceThicknessMap:Tt,sheen:Ge,sheenColorMap:Et,sheenRoughnessMap:et,specularMap:it,specularColorMap:gt,specularIntensityMap:Gt,transmission:Zt,transmissionMap:F,thicknessMap:nt,gradientMap:dt,opaque:x.transparent===!1&&x.blending===Ha&&x.alphaToCoverage===!1,alphaMap:_t,alphaTest:kt,alphaHash:Nt,combine:x.combine,mapUv:Yt&&f(x.map.channel),aoMapUv:St&&f(x.aoMap.channel),lightMapUv:yt&&f(x.lightMap.channel),bumpMapUv:Bt&&f(x.bumpMap.channel),normalMapUv:Ct&&f(x.normalMap.channel),displacementMapUv:re&&f(x.displacementMap.channel),emissiveMapUv:Ft&&f(x.emissiveMap.channel),metalnessMapUv:ye&&f(x.metalnessMap.channel),roughnessMapUv:me&&f(x.roughnessMap.channel),anisotropyMapUv:ie&&f(x.anisotropyMap.channel),clearcoatMapUv:P&&f(x.clearcoatMap.channel),clearcoatNormalMapUv:w&&f(x.clearcoatNormalMap.channel),clearcoatRoughnessMapUv:X&&f(x.clearcoatRoughnessMap.channel),diffuseRoughnessMapUv:ct&&f(x.diffuseRoughnessMap.channel),iridescenceMapUv:ot&&f(x.iridescenceMap.channel),iridescenceThicknessMapUv:Tt&&f(x.iridescenceThicknessMap.channel),sheenColorMapUv:Et&&f(x.sheenColorMap.channel),sheenRoughnessMapUv:et&&f(x.sheenRoughnessMap.channel),specularMapUv:it&&f(x.specularMap.channel),specularColorMapUv:gt&&f(x.specularColorMap.channel),specularIntensityMapUv:Gt&&f(x.specularIntensityMap.channel),transmissionMapUv:F&&f(x.transmissionMap.channel),thicknessMapUv:nt&&f(x.thicknessMap.channel),alphaMapUv:_t&&f(x.alphaMap.channel),vertexTangents:!!G.attributes.tangent&&(Ct||be),vertexNormals:!!G.attributes.normal,vertexColors:x.vertexColors,vertexAlphas:x.vertexColors===!0&&!!G.attributes.color&&G.attributes.color.itemSize===4,pointsUvs:k.isPoints===!0&&!!G.attributes.uv&&(Yt||_t),fog:!!O,useFog:x.fog===!0,fogExp2:!!O&&O.isFogExp2,flatShading:x.wireframe===!1&&(x.flatShading===!0||G.attributes.normal===void 0&&Ct===!1&&(x.isMeshLambertMaterial||x.isMeshPhongMaterial||x.isMeshStandardMaterial||x.isMeshPhysicalMaterial)),sizeAttenuation:x.sizeAttenuation===!0,logarithmicDepthBuffer:u,reversedDepthBuffer:Mt,skinning:k.isSkinnedMesh===!0,hasPositionAttribute:G.attributes.position!==void 0,morphTargets:G.morphAttributes.position!==void 0,morphNormals:G.morphAttributes.normal!==void 0,morphColors:G.morphAttributes.color!==void 0,morphTargetsCount:ht,morphTextureStride:ut,numSunLights:S.sun.length,numDirLights:S.directional.length,numPointLights:S.point.length,numSpotLights:S.spot.length,numSpotLightMaps:S.spotLightMap.length,numRectAreaLights:S.rectArea.length,numHemiLights:S.hemi.length,numSunLightShadows:S.sunShadowMap.length,numDirLightShadows:S.directionalShadowMap.length,numPointLightShadows:S.pointShadowMap.length,numSpotLightShadows:S.spotShadowMap.length,numSpotLightShadowsWithMaps:S.numSpotLightShadowsWithMaps,numLightProbeGrids:W.filter(Lt=>Lt.texture!==null).length,numClippingPlanes:r.numPlanes,numClipIntersection:r.numIntersection,dithering:x.dithering,shadowMapEnabled:i.shadowMap.enabled&&D.length>0,shadowMapType:i.shadowMap.type,toneMapping:at,decodeVideoTexture:Yt&&x.map.isVideoTexture===!0&&Ae.getTransfer(x.map.colorSpace)===$e,decodeVideoTextureEmissive:Ft&&x.emissiveMap.isVideoTexture===!0&&Ae.getTransfer(x.emissiveMap.colorSpace)===$e,premultipliedAlpha:x.premultipliedAlpha,doubleSided:x.side===ti,flipSided:x.side===ui,useDepthPacking:x.depthPacking>=0,depthPacking:x.depthPacking||0,index0AttributeName:x.index0AttributeName,extensionClipCullDistance:te&&x.extensions.clipCullDistance===!0&&e.has("WEBGL_clip_cull_distance"),extensionMultiDraw:(te&&x.extensions.multiDraw===!0||he)&&e.has("WEBGL_multi_draw"),rendererExtensionParallelShaderCompile:e.has("KHR_parallel_shader_compile"),customProgramCacheKey:x.customProgramCacheKey()};return $t.vertexUv1s=l.has(1),$t.vertexUv2s=l.has(2),$t.vertexUv3s=l.has(3),l.clear(),$t}function y(x){let S=[];if(x.shaderID?S.push(x.shaderID):(S.push(x.customVertexShaderID),S.push(x.customFragmentShaderID)),x.defines!==void 0)for(let D in x.defines)S.push(D),S.push(x.defines[D]);return x.isRawShaderMaterial===!1&&(m(S,x),g(S,x)),S.push(x.customProgramCacheKey),S.join()}function m(x,S){x.push(S.precision),x.push(S.outputColorSpace),x.push(S.envMapMode),x.push(S.envMapPMREM),x.push(S.envMapMaxLod),x.push(S.envMapSize),x.push(S.mapUv),x.push(S.alphaMapUv),x.push(S.lightMapUv),x.push(S.aoMapUv),x.push(S.bumpMapUv),x.push(S.normalMapUv),x.push(S.displacementMapUv),x.push(S.emissiveMapUv),x.push(S.metalnessMapUv),x.push(S.roughnessMapUv),x.push(S.anisotropyMapUv),x.push(S.clearcoatMapUv),x.push(S.clearcoatNormalMapUv),x.push(S.clearcoatRoughnessMapUv),x.push(S.diffuseRoughnessMapUv),x.push(S.iridescenceMapUv),x.push(S.iridescenceThicknessMapUv),x.push(S.sheenColorMapUv),x.push(S.sheenRoughnessMapUv),x.push(S.specularMapUv),x.push(S.specularColorMapUv),x.push(S.specularIntensityMapUv),x.push(S.transmissionMapUv),x.push(S.thicknessMapUv),x.push(S.combine),x.push(S.fogExp2),x.push(S.sizeAttenuation),x.push(S.morphTargetsCount),x.push(S.numSunLights),x.push(S.numDirLights),x.push(S.numPointLights),x.push(S.numSpotLights),x.push(S.numSpotLightMaps),x.push(S.numHemiLights),x.push(S.numRectAreaLights),x.push(S.numSunLightShadows),x.push(S.numDirLightShadows),x.push(S.numPointLightShadows),x.push(S.numSpotLightShadows),x.push(S.numSpotLightShadowsWithMaps),x.push(S.numLightProbeGrids),x.push(S.shadowMapType),x.push(S.toneMapping),x.push(S.numClippingPlanes),x.push(S.numClipIntersection),x.push(S.depthPacking)}function g(x,S){o.disableAll(),S.instancing&&o.enable(0),S.instancingColor&&o.enable(1),S.instancingMorph&&o.enable(2),S.matcap&&o.enable(3),S.envMap&&o.enable(4),S.normalMapObjectSpace&&o.enable(5),S.normalMapTangentSpace&&o.enable(6),S.clearcoat&&o.enable(7),S.iridescence&&o.enable(8),S.alphaTest&&o.enable(9),S.vertexColors&&o.enable(10),S.vertexAlphas&&o.enable(11),S.vertexUv1s&&o.enable(12),S.vertexUv2s&&o.enable(13),S.vertexUv3s&&o.enable(14),S.vertexTangents&&o.enable(15),S.anisotropy&&o.enable(16),S.alphaHash&&o.enable(17),S.batching&&o.enable(18),S.dispersion&&o.enable(19),S.retroreflection&&o.enable(24),S.diffuseRoughness&&o.enable(25),S.batchingColor&&o.enable(20),S.gradientMap&&o.enable(21),S.packedNormalMap&&o.enable(22),S.vertexNormals&&o.enable(23),x.push(o.mask),o.disableAll(),S.fog&&o.enable(0),S.useFog&&o.enable(1),S.flatShading&&o.enable(2),S.logarithmicDepthBuffer&&o.enable(3),S.reversedDepthBuffer&&o.enable(4),S.skinning&&o.enable(5),S.morphTargets&&o.enable(6),S.morphNormals&&o.enable(7),S.morphColors&&o.enable(8),S.premultipliedAlpha&&o.enable(9),S.shadowMapEnabled&&o.enable(10),S.doubleSided&&o.enable(11),S.flipSided&&o.enable(12),S.useDepthPacking&&o.enable(13),S.dithering&&o.enable(14),S.transmission&&o.enable(15),S.sheen&&o.enable(16),S.opaque&&o.enable(17),S.pointsUvs&&o.enable(18),S.decodeVideoTexture&&o.enable(19),S.decodeVideoTextureEmissive&&o.enable(20),S.alphaToCoverage&&o.enable(21),S.numLightProbeGrids>0&&o.enable(22),S.hasPositionAttribute&&o.enable(23),x.push(o.mask)}function v(x){let S=d[x.type],D;if(S){let I=zs[S];D=$_.clone(I.uniforms)}else D=x.uniforms;return D}function E(x,S){let D=h.get(S);return D!==void 0?++D.usedTimes:(D=new e2(i,S,x,s),c.push(D),h.set(S,D)),D}function b(x){if(--x.usedTimes===0){let S=c.indexOf(x);c[S]=c[c.length-1],c.pop(),h.delete(x.cacheKey),x.destroy()}}function R(x){a.remove(x)}function T(){a.dispose()}return{getParameters:p,getProgramCacheKey:y,getUniforms:v,acquireProgram:E,releaseProgram:b,releaseShaderCache:R,programs:c,dispose:T}}function r2(){let i=new WeakMap;function t(o){return i.has(o)}function e(o){let a=i.get(o);return a===void 0&&(a={},i.set(o,a)),a}function n(o){i.delete(o)}function s(o,a,l){i.get(o)[a]=l}function r(){i=new WeakMap}return{has:t,get:e,remove:n,update:s,dispose:r}}function o2(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.material.id!==t.material.id?i.material.id-t.material.id:i.materialVariant!==t.materialVariant?i.materialVariant-t.materialVariant:i.z!==t.z?i.z-t.z:i.id-t.id}function ub(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.z!==t.z?t.z-i.z:i.id-t.id}function db(){let i=[],t=0,e=[],n=[],s=[];function r(){t=0,e.length=0,n.length=0,s.length=0}function o(d){let f=0;return d.isInstancedMesh&&(f+=2),d.isSkinnedMesh&&(f+=1),f}function a(d,f,p,y,m,g){let v=i[t];return v===void 0?(v={id:d.id,object:d,geometry:f,material:p,materialVariant:o(d),groupOrder:y,renderOrder:d.renderOrder,z:m,group:g},i[t]=v):(v.id=d.id,v.object=d,v.geometry=f,v.material=p,v.materialVariant=o(d),v.groupOrder=y,v.renderOrder=d.renderOrder,v.z=m,v.group=g),t++,v}function l(d,f,p,y,m,g,v){v.reversedDepth===!0&&(m=-m);let E=a(d,f,p,y,m,g);p.transmission>0?n.push(E):p.transparent===!0?s.push(E):e.push(E)}function c(d,f,p,y,m,g){let v=a(d,f,p,y,m,g);p.transmission>0?n.unshift(v):p.transparent===!0?s.unshift(v):e.unshift(v)}function h(d,f){e.length>1&&e.sort(d||o2),n.length>1&&n.sort(f||ub),s.length>1&&s.sort(f||ub)}function u(){for(let d=t,f=i.length;d<f;d++){let p=i[d];if(p.id===null)break;p.id=null,p.object=null,p.geometry=null,p.material=null,p.group=null}}return{opaque:e,transmissive:n,transparent:s,init:r,push:l,unshift:c,finish:u,sort:h}}function a2(){let i=new WeakMap;function t(n,s){let r=i.get(n),o;return r===void 0?(o=new db,i.set(n,[o])):s>=r.length?(o=new db,r.push(o)):o=r[s],o}function e(){i=new WeakMap}return{get:t,dispose:e}}function l2(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={direction:new B,color:new Le};break;case"SpotLight":e={position:new B,direction:new B,color:new Le,distance:0,coneCos:0,penumbraCos:0,decay:0};break;case"PointLight":e={position:new B,color:new Le,distance:0,decay:0};break;case"HemisphereLight":e={direction:new B,skyColor:new Le,groundColor:new Le};break;case"RectAreaLight":e={color:new Le,position:new B,halfWidth:new B,halfHeight:new B};break}return i[t.id]=e,e}}}function c2(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new mt};break;case"SpotLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new mt};break;case"PointLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new mt,shadowCameraNear:1,shadowCameraFar:1e3};break}return i[t.id]=e,e}}}var h2=0;function u2(i,t){return(t.castShadow?2:0)-(i.castShadow?2:0)+(t.map?1:0)-(i.map?1:0)}function d2(i){let t=new l2,e=c2(),n={version:0,hash:{sunLength:-1,directionalLength:-1,pointLength:-1,spotLength:-1,rectAreaLength:-1,hemiLength:-1,numSunShadows:-1,numDirectionalShadows:-1,numPointShadows:-1,numSpotShadows:-1,numSpotMaps:-1},ambient:[0,0,0],sun:[],sunShadow:[],sunShadowMap:[],sunShadowMatrix:[],sunShadowCascade:[],directional:[],directionalShadow:[],directionalShadowMap:[],directionalShadowMatrix:[],spot:[],spotLightMap:[],spotShadow:[],spotShadowMap:[],spotLightMatrix:[],rectArea:[],rectAreaLTC1:null,rectAreaLTC2:null,point:[],pointShadow:[],pointShadowMap:[],pointShadowMatrix:[],hemi:[],numSpotLightShadowsWithMaps:0},s=new B,r=new en,o=new en;function a(c){let h=0,u=0,d=0,f=0,p=0,y=0,m=0,g=0,v=0,E=0,b=0,R=0,T=0,x=0,S=0,D=0;c.sort(u2);for(let k=0,W=c.length;k<W;k++){let O=c[k],G=O.color,V=O.intensity,Y=O.distance,z=null;if(O.shadow&&O.shadow.map&&(O.shadow.map.texture.format===Fr?z=O.shadow.map.texture:z=O.shadow.map.depthTexture||O.shadow.map.texture),O.isAmbientLight)h+=G.r*V,u+=G.g*V,d+=G.b*V;else if(O.isSunLight){let st=t.get(O);if(st.color.copy(O.color).multiplyScalar(O.intensity),O.castShadow){let K=O.shadow,tt=e.get(O);tt.shadowIntensity=K.intensity,tt.shadowBias=K.bias,tt.shadowNormalBias=K.normalBias,tt.shadowRadius=K.radius,tt.shadowMapSize.copy(K.mapSize).multiply(K.getFrameExtents()),n.sunShadow[p]=tt,n.sunShadowMap[p]=z;let ht=K.getViewportCount();for(let ut=0;ut<ht;ut++)n.sunShadowMatrix[y+ut]=K.getMatrix(ut),n.sunShadowCascade[y+ut]=K._cascadeData[ut];y+=ht,p++}n.sun[f]=st,f++}else if(O.isDirectionalLight){let st=t.get(O);if(st.color.copy(O.color).multiplyScalar(O.intensity),O.castShadow){let K=O.shadow,tt=e.get(O);tt.shadowIntensity=K.intensity,tt.shadowBias=K.bias,tt.shadowNormalBias=K.normalBias,tt.shadowRadius=K.radius,tt.shadowMapSize=K.mapSize,n.directionalShadow[m]=tt,n.directionalShadowMap[m]=z,n.directionalShadowMatrix[m]=O.shadow.matrix,R++}n.directional[m]=st,m++}else if(O.isSpotLight){let st=t.get(O);st.position.setFromMatrixPosition(O.matrixWorld),st.color.copy(G).multiplyScalar(V),st.distance=Y,st.coneCos=Math.cos(O.angle),st.penumbraCos=Math.cos(O.angle*(1-O.penumbra)),st.decay=O.decay,n.spot[v]=st;let K=O.shadow;if(O.map&&(n.spotLightMap[S]=O.map,S++,K.updateMatrices(O),O.castShadow&&D++),n.spotLightMatrix[v]=K.matrix,O.castShadow){let tt=e.get(O);tt.shadowIntensity=K.intensity,tt.shadowBias=K.bias,tt.shadowNormalBias=K.normalBias,tt.shadowRadius=K.radius,tt.shadowMapSize=K.mapSize,n.spotShadow[v]=tt,n.spotShadowMap[v]=z,x++}v++}else if(O.isRectAreaLight){let st=t.get(O);st.color.copy(G).multiplyScalar(V),st.halfWidth.set(O.width*.5,0,0),st.halfHeight.set(0,O.height*.5,0),n.rectArea[E]=st,E++}else if(O.isPointLight){let st=t.get(O);if(st.color.copy(O.color).multiplyScalar(O.intensity),st.distance=O.distance,st.decay=O.decay,O.castShadow){let K=O.shadow,tt=e.get(O);tt.shadowIntensity=K.intensity,tt.shadowBias=K.bias,tt.shadowNormalBias=K.normalBias,tt.shadowRadius=K.radius,tt.shadowMapSize=K.mapSize,tt.shadowCameraNear=K.camera.near,tt.shadowCameraFar=K.camera.far,n.pointShadow[g]=tt,n.pointShadowMap[g]=z,n.pointShadowMatrix[g]=O.shadow.matrix,T++}n.point[g]=st,g++}else if(O.isHemisphereLight){let st=t.get(O);st.skyColor.copy(O.color).multiplyScalar(V),st.groundColor.copy(O.groundColor).multiplyScalar(V),n.hemi[b]=st,b++}}E>0&&(i.has("OES_texture_float_linear")===!0?(n.rectAreaLTC1=Ut.LTC_FLOAT_1,n.rectAreaLTC2=Ut.LTC_FLOAT_2):(n.rectAreaLTC1=Ut.LTC_HALF_1,n.rectAreaLTC2=Ut.LTC_HALF_2)),n.ambient[0]=h,n.ambient[1]=u,n.ambient[2]=d;let I=n.hash;(I.sunLength!==f||I.directionalLength!==m||I.pointLength!==g||I.spotLength!==v||I.rectAreaLength!==E||I.hemiLength!==b||I.numSunShadows!==p||I.numDirectionalShadows!==R||I.numPointShadows!==T||I.numSpotShadows!==x||I.numSpotMaps!==S)&&(n.sun.length=f,n.directional.length=m,n.spot.length=v,n.rectArea.length=E,n.point.length=g,n.hemi.length=b,n.sunShadow.length=p,n.sunShadowMap.length=p,n.sunShadowMatrix.length=y,n.sunShadowCascade.length=y,n.directionalShadow.length=R,n.directionalShadowMap.length=R,n.directionalShadowMatrix.length=R,n.pointShadow.length=T,n.pointShadowMap.length=T,n.pointShadowMatrix.length=T,n.spotShadow.length=x,n.spotShadowMap.length=x,n.spotLightMatrix.length=x+S-D,n.spotLightMap.length=S,n.numSpotLightShadowsWithMaps=D,I.sunLength=f,I.directionalLength=m,I.pointLength=g,I.spotLength=v,I.rectAreaLength=E,I.hemiLength=b,I.numSunShadows=p,I.numDirectionalShadows=R,I.numPointShadows=T,I.numSpotShadows=x,I.numSpotMaps=S,n.version=h2++)}function l(c,h){let u=0,d=0,f=0,p=0,y=0,m=0,g=h.matrixWorldInverse;for(let v=0,E=c.length;v<E;v++){let b=c[v];if(b.isSunLight){let R=n.sun[u];R.direction.setFromMatrixPosition(b.matrixWorld),R.direction.transformDirection(g),u++}else if(b.isDirectionalLight){let R=n.directional[d];R.direction.setFromMatrixPosition(b.matrixWorld),s.setFromMatrixPosition(b.target.matrixWorld),R.direction.sub(s),R.direction.transformDirection(g),d++}else if(b.isSpotLight){let R=n.spot[p];R.position.setFromMatrixPosition(b.matrixWorld),R.position.applyMatrix4(g),R.direction.setFromMatrixPosition(b.matrixWorld),s.setFromMatrixPosition(b.target.matrixWorld),R.direction.sub(s),R.direction.transformDirection(g),p++}else if(b.isRectAreaLight){let R=n.rectArea[y];R.position.setFromMatrixPosition(b.matrixWorld),R.position.applyMatrix4(g),o.identity(),r.copy(b.matrixWorld),r.premultiply(g),o.extractRotation(r),R.halfWidth.set(b.width*.5,0,0),R.halfHeight.set(0,b.height*.5,0),R.halfWidth.applyMatrix4(o),R.halfHeight.applyMatrix4(o),y++}else if(b.isPointLight){let R=n.point[f];R.position.setFromMatrixPosition(b.matrixWorld),R.position.applyMatrix4(g),f++}else if(b.isHemisphereLight){let R=n.hemi[m];R.direction.setFromMatrixPosition(b.matrixWorld),R.direction.transformDirection(g),m++}}}return{setup:a,setupView:l,state:n}}function fb(i){let t=new d2(i),e=[],n=[],s=[];function r(u){h.camera=u,e.length=0,n.length=0,s.length=0}function o(u){u.isLightProbeGrid?s.push(u):e.push(u)}function a(u){n.push(u)}function l(){t.setup(e),s.sort((u,d)=>u.priority-d.priority||u.id-d.id)}function c(u){t.setupView(e,u)}let h={lightsArray:e,shadowsArray:n,lightProbeGridArray:s,camera:null,lights:t,transmissionRenderTarget:{},textureUnits:0};return{init:r,state:h,setupLights:l,setupLightsView:c,pushLight:o,pushShadow:a}}function f2(i){let t=new WeakMap;function e(s,r=0){let o=t.get(s),a;return o===void 0?(a=new fb(i),t.set(s,[a])):r>=o.length?(a=new fb(i),o.push(a)):a=o[r],a}function n(){t=new WeakMap}return{get:e,dispose:n}}var p2=`void main() {
	gl_Position = vec4( position, 1.0 );
}`,m2=`uniform sampler2D shadow_pass;
uniform vec2 resolution;
uniform float radius;
void main() {
	const float samples = float( VSM_SAMPLES );
	float mean = 0.0;
	float squared_mean = 0.0;
	float uvStride = samples <= 1.0 ? 0.0 : 2.0 / ( samples - 1.0 );
	float uvStart = samples <= 1.0 ? 0.0 : - 1.0;
	for ( float i = 0.0; i < samples; i ++ ) {
		float uvOffset = uvStart + i * uvStride;
		#ifdef HORIZONTAL_PASS
			vec2 distribution = textureLod( shadow_pass, ( gl_FragCoord.xy + vec2( uvOffset, 0.0 ) * radius ) / resolution, 0.0 ).rg;
			mean += distribution.x;
			squared_mean += distribution.y * distribution.y + distribution.x * distribution.x;
		#else
			float depth = textureLod( shadow_pass, ( gl_FragCoord.xy + vec2( 0.0, uvOffset ) * radius ) / resolution, 0.0 ).r;
			mean += depth;
			squared_mean += depth * depth;
		#endif
	}
	mean = mean / samples;
	squared_mean = squared_mean / samples;
	float std_dev = sqrt( max( 0.0, squared_mean - mean * mean ) );
	gl_FragColor = vec4( mean, std_dev, 0.0, 1.0 );
}`,g2=[new B(1,0,0),new B(-1,0,0),new B(0,1,0),new B(0,-1,0),new B(0,0,1),new B(0,0,-1)],y2=[new B(0,-1,0),new B(0,-1,0),new B(0,0,1),new B(0,0,-1),new B(0,-1,0),new B(0,-1,0)],pb=new en,Ic=new B,Hg=new B;function x2(i,t,e){let n=new po,s=new mt,r=new mt,o=new nn,a=new qu,l=new Yu,c={},h=e.maxTextureSize,u={[Or]:ui,[ui]:Or,[ti]:ti},d=new fi({defines:{VSM_SAMPLES:8},uniforms:{shadow_pass:{value:null},resolution:{value:new mt},radius:{value:4}},vertexShader:p2,fragmentShader:m2}),f=d.clone();f.defines.HORIZONTAL_PASS=1;let p=new Nn;p.setAttribute("position",new hi(new Float32Array([-1,-1,.5,3,-1,.5,-1,3,.5]),3));let y=new Dn(p,d),m=this;this.enabled=!1,this.autoUpdate=!0,this.needsUpdate=!1,this.type=xc;let g=this.type;this.render=function(T,x,S){if(m.enabled===!1||m.autoUpdate===!1&&m.needsUpdate===!1||T.length===0)return;this.type===o_&&(ce("WebGLShadowMap: PCFSoftShadowMap has been removed. Using PCFShadowMap instead."),this.type=xc);let D=i.getRenderTarget(),I=i.getActiveCubeFace(),k=i.getActiveMipmapLevel(),W=i.state;W.setBlending(xo),W.buffers.depth.getReversed()===!0?W.buffers.color.setClear(0,0,0,0):W.buffers.color.setClear(1,1,1,1),W.buffers.depth.setTest(!0),W.setScissorTest(!1);let O=g!==this.type;O&&x.traverse(function(G){G.material&&(Array.isArray(G.material)?G.material.forEach(V=>V.needsUpdate=!0):G.material.needsUpdate=!0)});for(let G=0,V=T.length;G<V;G++){let Y=T[G],z=Y.shadow;if(z===void 0){ce("WebGLShadowMap:",Y,"has no shadow.");continue}if(z.autoUpdate===!1&&z.needsUpdate===!1)continue;s.copy(z.mapSize);let st=z.getFrameExtents();s.multiply(st),r.copy(z.mapSize),(s.x>h||s.y>h)&&(s.x>h&&(r.x=Math.floor(h/st.x),s.x=r.x*st.x,z.mapSize.x=r.x),s.y>h&&(r.y=Math.floor(h/st.y),s.y=r.y*st.y,z.mapSize.y=r.y));let K=i.state.buffers.depth.getReversed();if(z.camera._reversedDepth=K,z.map===null||O===!0){if(z.map!==null&&(z.map.depthTexture!==null&&(z.map.depthTexture.dispose(),z.map.depthTexture=null),z.map.dispose()),this.type===za){if(Y.isPointLight){ce("WebGLShadowMap: VSM shadow maps are not supported for PointLights. Use PCF or BasicShadowMap instead.");continue}z.map=new Ii(s.x,s.y,{format:Fr,type:ps,minFilter:wn,magFilter:wn,generateMipmaps:!1}),z.map.texture.name=Y.name+".shadowMap",z.map.depthTexture=new ar(s.x,s.y,pi),z.map.depthTexture.name=Y.name+".shadowMapDepth",z.map.depthTexture.format=Ds,z.map.depthTexture.compareFunction=null,z.map.depthTexture.minFilter=pn,z.map.depthTexture.magFilter=pn}else Y.isPointLight?(z.map=new kc(s.x),z.map.depthTexture=new Ql(s.x,fs)):(z.map=new Ii(s.x,s.y),z.map.depthTexture=new ar(s.x,s.y,fs)),z.map.depthTexture.name=Y.name+".shadowMap",z.map.depthTexture.format=Ds,this.type===xc?(z.map.depthTexture.compareFunction=K?Rg:Cg,z.map.depthTexture.minFilter=wn,z.map.depthTexture.magFilter=wn):(z.map.depthTexture.compareFunction=null,z.map.depthTexture.minFilter=pn,z.map.depthTexture.magFilter=pn);z.camera.updateProjectionMatrix()}z.map.isWebGLCubeRenderTarget!==!0&&(z.map.width!==s.x||z.map.height!==s.y)&&z.map.setSize(s.x,s.y);let tt=z.map.isWebGLCubeRenderTarget?6:z.getViewportCount();Y.isPointLight!==!0&&z.updateMatrices(Y,S);let ht=(z.camera.layers.mask&4294967294)!==0?z.camera.layers:S.layers;for(let ut=0;ut<tt;ut++){let ft=z.getCamera(ut);if(Y.isPointLight){let Q=z.camera,xt=z.matrix,bt=Y.distance||Q.far;bt!==Q.far&&(Q.far=bt,Q.updateProjectionMatrix()),Ic.setFromMatrixPosition(Y.matrixWorld),Q.position.copy(Ic),Hg.copy(Q.position),Hg.add(g2[ut]),Q.up.copy(y2[ut]),Q.lookAt(Hg),Q.updateMatrixWorld(),xt.makeTranslation(-Ic.x,-Ic.y,-Ic.z),pb.multiplyMatrices(Q.projectionMatrix,Q.matrixWorldInverse),z._frustum.setFromProjectionMatrix(pb,Q.coordinateSystem,Q.reversedDepth)}if(z.map.isWebGLCubeRenderTarget)i.setRenderTarget(z.map,ut),i.clear();else{ut===0&&(i.setRenderTarget(z.map),i.clear());let Q=z.getViewport(ut);o.set(r.x*Q.x,r.y*Q.y,r.x*Q.z,r.y*Q.w),W.viewport(o)}n=z.getFrustum(ut),b(x,S,ft,Y,ht,this.type)}z.isPointLightShadow!==!0&&this.type===za&&v(z,S),z.needsUpdate=!1}g=this.type,m.needsUpdate=!1,i.setRenderTarget(D,I,k)};function v(T,x){let S=t.update(y);d.defines.VSM_SAMPLES!==T.blurSamples&&(d.defines.VSM_SAMPLES=T.blurSamples,f.defines.VSM_SAMPLES=T.blurSamples,d.needsUpdate=!0,f.needsUpdate=!0),T.mapPass===null?T.mapPass=new Ii(s.x,s.y,{format:Fr,type:ps}):(T.mapPass.width!==T.map.width||T.mapPass.height!==T.map.height)&&T.mapPass.setSize(T.map.width,T.map.height),d.uniforms.shadow_pass.value=T.map.depthTexture,d.uniforms.resolution.value.set(T.map.width,T.map.height),d.uniforms.radius.value=T.radius,i.setRenderTarget(T.mapPass),i.clear(),i.renderBufferDirect(x,null,S,d,y,null),f.uniforms.shadow_pass.value=T.mapPass.texture,f.uniforms.resolution.value.set(T.map.width,T.map.height),f.uniforms.radius.value=T.radius,i.setRenderTarget(T.map),i.clear(),i.renderBufferDirect(x,null,S,f,y,null)}function E(T,x,S,D){let I=null,k=S.isPointLight===!0?T.customDistanceMaterial:T.customDepthMaterial;if(k!==void 0)I=k;else if(I=S.isPointLight===!0?l:a,i.localClippingEnabled&&x.clipShadows===!0&&Array.isArray(x.clippingPlanes)&&x.clippingPlanes.length!==0||x.displacementMap&&x.displacementScale!==0||x.alphaMap&&x.alphaTest>0||x.map&&x.alphaTest>0||x.alphaToCoverage===!0){let W=I.uuid,O=x.uuid,G=c[W];G===void 0&&(G={},c[W]=G);let V=G[O];V===void 0&&(V=I.clone(),G[O]=V,x.addEventListener("dispose",R)),I=V}if(I.visible=x.visible,I.wireframe=x.wireframe,D===za?I.side=x.shadowSide!==null?x.shadowSide:x.side:I.side=x.shadowSide!==null?x.shadowSide:u[x.side],I.alphaMap=x.alphaMap,I.alphaTest=x.alphaToCoverage===!0?.5:x.alphaTest,I.map=x.map,I.clipShadows=x.clipShadows,I.clippingPlanes=x.clippingPlanes,I.clipIntersection=x.clipIntersection,I.displacementMap=x.displacementMap,I.displacementScale=x.displacementScale,I.displacementBias=x.displacementBias,I.wireframeLinewidth=x.wireframeLinewidth,I.linewidth=x.linewidth,S.isPointLight===!0&&I.isMeshDistanceMaterial===!0){let W=i.properties.get(I);W.light=S}return I}function b(T,x,S,D,I,k){if(T.visible===!1)return;if(T.layers.test(I)&&(T.isMesh||T.isLine||T.isPoints)&&(T.castShadow||T.receiveShadow&&k===za)&&(!T.frustumCulled||T.intersectsFrustum(n))){T.modelViewMatrix.multiplyMatrices(S.matrixWorldInverse,T.matrixWorld);let G=t.update(T),V=T.material;if(Array.isArray(V)){let Y=G.groups;for(let z=0,st=Y.length;z<st;z++){let K=Y[z],tt=V[K.materialIndex];if(tt&&tt.visible){let ht=E(T,tt,D,k);T.onBeforeShadow(i,T,x,S,G,ht,K),i.renderBufferDirect(S,null,G,ht,T,K),T.onAfterShadow(i,T,x,S,G,ht,K)}}}else if(V.visible){let Y=E(T,V,D,k);T.onBeforeShadow(i,T,x,S,G,Y,null),i.renderBufferDirect(S,null,G,Y,T,null),T.onAfterShadow(i,T,x,S,G,Y,null)}}let O=T.children;for(let G=0,V=O.length;G<V;G++)b(O[G],x,S,D,I,k)}function R(T){T.target.removeEventListener("dispose",R);for(let S in c){let D=c[S],I=T.target.uuid;I in D&&(D[I].dispose(),delete D[I])}}}function v2(i,t){function e(){let F=!1,nt=new nn,dt=null,_t=new nn(0,0,0,0);return{setMask:function(kt){dt!==kt&&!F&&(i.colorMask(kt,kt,kt,kt),dt=kt)},setLocked:function(kt){F=kt},setClear:function(kt,Nt,te,at,oe){oe===!0&&(kt*=at,Nt*=at,te*=at),nt.set(kt,Nt,te,at),_t.equals(nt)===!1&&(i.clearColor(kt,Nt,te,at),_t.copy(nt))},reset:function(){F=!1,dt=null,_t.set(-1,0,0,0)}}}function n(){let F=!1,nt=!1,dt=null,_t=null,kt=null;return{setReversed:function(Nt){if(nt!==Nt){let te=t.get("EXT_clip_control");Nt?te.clipControlEXT(te.LOWER_LEFT_EXT,te.ZERO_TO_ONE_EXT):te.clipControlEXT(te.LOWER_LEFT_EXT,te.NEGATIVE_ONE_TO_ONE_EXT),nt=Nt;let at=kt;kt=null,this.setClear(at)}},getReversed:function(){return nt},setTest:function(Nt){Nt?Mt(i.DEPTH_TEST):Vt(i.DEPTH_TEST)},setMask:function(Nt){dt!==Nt&&!F&&(i.depthMask(Nt),dt=Nt)},setFunc:function(Nt){if(nt&&(Nt=U_[Nt]),_t!==Nt){switch(Nt){case Tu:i.depthFunc(i.NEVER);break;case Eu:i.depthFunc(i.ALWAYS);break;case Au:i.depthFunc(i.LESS);break;case Aa:i.depthFunc(i.LEQUAL);break;case Cu:i.depthFunc(i.EQUAL);break;case Ru:i.depthFunc(i.GEQUAL);break;case Pu:i.depthFunc(i.GREATER);break;case Iu:i.depthFunc(i.NOTEQUAL);break;default:i.depthFunc(i.LEQUAL)}_t=Nt}},setLocked:function(Nt){F=Nt},setClear:function(Nt){kt!==Nt&&(kt=Nt,nt&&(Nt=1-Nt),i.clearDepth(Nt))},reset:function(){F=!1,dt=null,_t=null,kt=null,nt=!1}}}function s(){let F=!1,nt=null,dt=null,_t=null,kt=null,Nt=null,te=null,at=null,oe=null;return{setTest:function($t){F||($t?Mt(i.STENCIL_TEST):Vt(i.STENCIL_TEST))},setMask:function($t){nt!==$t&&!F&&(i.stencilMask($t),nt=$t)},setFunc:function($t,Lt,se){(dt!==$t||_t!==Lt||kt!==se)&&(i.stencilFunc($t,Lt,se),dt=$t,_t=Lt,kt=se)},setOp:function($t,Lt,se){(Nt!==$t||te!==Lt||at!==se)&&(i.stencilOp($t,Lt,se),Nt=$t,te=Lt,at=se)},setLocked:function($t){F=$t},setClear:function($t){oe!==$t&&(i.clearStencil($t),oe=$t)},reset:function(){F=!1,nt=null,dt=null,_t=null,kt=null,Nt=null,te=null,at=null,oe=null}}}let r=new e,o=new n,a=new s,l={},c=new WeakMap,h={},u={},d={},f=new WeakMap,p=[],y=null,m=!1,g=null,v=null,E=null,b=null,R=null,T=null,x=null,S=new Le(0,0,0),D=0,I=!1,k=null,W=null,O=null,G=null,V=null,Y=i.getParameter(i.MAX_COMBINED_TEXTURE_IMAGE_UNITS),z=!1,st=0,K=i.getParameter(i.VERSION);K.indexOf("WebGL")!==-1?(st=parseFloat(/^WebGL (\d)/.exec(K)[1]),z=st>=1):K.indexOf("OpenGL ES")!==-1&&(st=parseFloat(/^OpenGL ES (\d)/.exec(K)[1]),z=st>=2);let tt=null,ht={},ut=i.getParameter(i.SCISSOR_BOX),ft=i.getParameter(i.VIEWPORT),Q=new nn().fromArray(ut),xt=new nn().fromArray(ft);function bt(F,nt,dt,_t){let kt=new Uint8Array(4),Nt=i.createTexture();i.bindTexture(F,Nt),i.texParameteri(F,i.TEXTURE_MIN_FILTER,i.NEAREST),i.texParameteri(F,i.TEXTURE_MAG_FILTER,i.NEAREST);for(let te=0;te<dt;te++)F===i.TEXTURE_3D||F===i.TEXTURE_2D_ARRAY?i.texImage3D(nt,0,i.RGBA,1,1,_t,0,i.RGBA,i.UNSIGNED_BYTE,kt):i.texImage2D(nt+te,0,i.RGBA,1,1,0,i.RGBA,i.UNSIGNED_BYTE,kt);return Nt}let Pt={};Pt[i.TEXTURE_2D]=bt(i.TEXTURE_2D,i.TEXTURE_2D,1),Pt[i.TEXTURE_CUBE_MAP]=bt(i.TEXTURE_CUBE_MAP,i.TEXTURE_CUBE_MAP_POSITIVE_X,6),Pt[i.TEXTURE_2D_ARRAY]=bt(i.TEXTURE_2D_ARRAY,i.TEXTURE_2D_ARRAY,1,1),Pt[i.TEXTURE_3D]=bt(i.TEXTURE_3D,i.TEXTURE_3D,1,1),r.setClear(0,0,0,1),o.setClear(1),a.setClear(0),Mt(i.DEPTH_TEST),o.setFunc(Aa),Ct(!1),re(og),Mt(i.CULL_FACE),yt(xo);function Mt(F){h[F]!==!0&&(i.enable(F),h[F]=!0)}function Vt(F){h[F]!==!1&&(i.disable(F),h[F]=!1)}function he(F,nt){return F===i.FRAMEBUFFER?d[i.DRAW_FRAMEBUFFER]===nt&&d[i.READ_FRAMEBUFFER]===nt?!1:(i.bindFramebuffer(i.FRAMEBUFFER,nt),d[i.DRAW_FRAMEBUFFER]=nt,d[i.READ_FRAMEBUFFER]=nt,!0):d[F]===nt?!1:(i.bindFramebuffer(F,nt),d[F]=nt,!0)}function Yt(F){return F===i.FRAMEBUFFER&&(F=i.DRAW_FRAMEBUFFER),d[F]||null}function ue(F,nt){let dt=p,_t=!1;if(F){dt=f.get(nt),dt===void 0&&(dt=[],f.set(nt,dt));let kt=F.textures;if(dt.length!==kt.length||dt[0]!==i.COLOR_ATTACHMENT0){for(let Nt=0,te=kt.length;Nt<te;Nt++)dt[Nt]=i.COLOR_ATTACHMENT0+Nt;dt.length=kt.length,_t=!0}}else dt[0]!==i.BACK&&(dt[0]=i.BACK,_t=!0);_t&&i.drawBuffers(dt)}function fe(F){return y!==F?(i.useProgram(F),y=F,!0):!1}let rt={[vo]:i.FUNC_ADD,[a_]:i.FUNC_SUBTRACT,[l_]:i.FUNC_REVERSE_SUBTRACT};rt[c_]=i.MIN,rt[h_]=i.MAX;let St={[u_]:i.ZERO,[ad]:i.ONE,[d_]:i.SRC_COLOR,[hg]:i.SRC_ALPHA,[x_]:i.SRC_ALPHA_SATURATE,[g_]:i.DST_COLOR,[p_]:i.DST_ALPHA,[f_]:i.ONE_MINUS_SRC_COLOR,[vc]:i.ONE_MINUS_SRC_ALPHA,[y_]:i.ONE_MINUS_DST_COLOR,[m_]:i.ONE_MINUS_DST_ALPHA,[v_]:i.CONSTANT_COLOR,[__]:i.ONE_MINUS_CONSTANT_COLOR,[b_]:i.CONSTANT_ALPHA,[S_]:i.ONE_MINUS_CONSTANT_ALPHA};function yt(F,nt,dt,_t,kt,Nt,te,at,oe,$t){if(F===xo){m===!0&&(Vt(i.BLEND),m=!1);return}if(m===!1&&(Mt(i.BLEND),m=!0),F!==od){if(F!==g||$t!==I){if((v!==vo||R!==vo)&&(i.blendEquation(i.FUNC_ADD),v=vo,R=vo),$t)switch(F){case Ha:i.blendFuncSeparate(i.ONE,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case ag:i.blendFunc(i.ONE,i.ONE);break;case lg:i.blendFuncSeparate(i.ZERO,i.ONE_MINUS_SRC_COLOR,i.ZERO,i.ONE);break;case cg:i.blendFuncSeparate(i.DST_COLOR,i.ONE_MINUS_SRC_ALPHA,i.ZERO,i.ONE);break;default:le("WebGLState: Invalid blending: ",F);break}else switch(F){case Ha:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case ag:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE,i.ONE,i.ONE);break;case lg:le("WebGLState: SubtractiveBlending requires material.premultipliedAlpha = true");break;case cg:le("WebGLState: MultiplyBlending requires material.premultipliedAlpha = true");break;default:le("WebGLState: Invalid blending: ",F);break}E=null,b=null,T=null,x=null,S.set(0,0,0),D=0,g=F,I=$t}return}kt=kt||nt,Nt=Nt||dt,te=te||_t,(nt!==v||kt!==R)&&(i.blendEquationSeparate(rt[nt],rt[kt]),v=nt,R=kt),(dt!==E||_t!==b||Nt!==T||te!==x)&&(i.blendFuncSeparate(St[dt],St[_t],St[Nt],St[te]),E=dt,b=_t,T=Nt,x=te),(at.equals(S)===!1||oe!==D)&&(i.blendColor(at.r,at.g,at.b,oe),S.copy(at),D=oe),g=F,I=!1}function Bt(F,nt){F.side===ti?Vt(i.CULL_FACE):Mt(i.CULL_FACE);let dt=F.side===ui;nt&&(dt=!dt),Ct(dt),F.blending===Ha&&F.transparent===!1?yt(xo):yt(F.blending,F.blendEquation,F.blendSrc,F.blendDst,F.blendEquationAlpha,F.blendSrcAlpha,F.blendDstAlpha,F.blendColor,F.blendAlpha,F.premultipliedAlpha),o.setFunc(F.depthFunc),o.setTest(F.depthTest),o.setMask(F.depthWrite),r.setMask(F.colorWrite);let _t=F.stencilWrite;a.setTest(_t),_t&&(a.setMask(F.stencilWriteMask),a.setFunc(F.stencilFunc,F.stencilRef,F.stencilFuncMask),a.setOp(F.stencilFail,F.stencilZFail,F.stencilZPass)),ye(F.polygonOffset,F.polygonOffsetFactor,F.polygonOffsetUnits),F.alphaToCoverage===!0?Mt(i.SAMPLE_ALPHA_TO_COVERAGE):Vt(i.SAMPLE_ALPHA_TO_COVERAGE)}function Ct(F){k!==F&&(F?i.frontFace(i.CW):i.frontFace(i.CCW),k=F)}function re(F){F!==s_?(Mt(i.CULL_FACE),F!==W&&(F===og?i.cullFace(i.BACK):F===r_?i.cullFace(i.FRONT):i.cullFace(i.FRONT_AND_BACK))):Vt(i.CULL_FACE),W=F}function Ft(F){F!==O&&(z&&i.lineWidth(F),O=F)}function ye(F,nt,dt){F?(Mt(i.POLYGON_OFFSET_FILL),(G!==nt||V!==dt)&&(G=nt,V=dt,o.getReversed()&&(nt=-nt,dt=-dt),i.polygonOffset(nt,dt))):Vt(i.POLYGON_OFFSET_FILL)}function me(F){F?Mt(i.SCISSOR_TEST):Vt(i.SCISSOR_TEST)}function be(F){F===void 0&&(F=i.TEXTURE0+Y-1),tt!==F&&(i.activeTexture(F),tt=F)}function U(F,nt,dt){dt===void 0&&(tt===null?dt=i.TEXTURE0+Y-1:dt=tt);let _t=ht[dt];_t===void 0&&(_t={type:void 0,texture:void 0},ht[dt]=_t),(_t.type!==F||_t.texture!==nt)&&(tt!==dt&&(i.activeTexture(dt),tt=dt),i.bindTexture(F,nt||Pt[F]),_t.type=F,_t.texture=nt)}function wt(){let F=ht[tt];F!==void 0&&F.type!==void 0&&(i.bindTexture(F.type,null),F.type=void 0,F.texture=void 0)}function qt(){try{i.compressedTexImage2D(...arguments)}catch(F){le("WebGLState:",F)}}function pe(){try{i.compressedTexImage3D(...arguments)}catch(F){le("WebGLState:",F)}}function vt(){try{i.texSubImage2D(...arguments)}catch(F){le("WebGLState:",F)}}function Ge(){try{i.texSubImage3D(...arguments)}catch(F){le("WebGLState:",F)}}function Zt(){try{i.compressedTexSubImage2D(...arguments)}catch(F){le("WebGLState:",F)}}function ie(){try{i.compressedTexSubImage3D(...arguments)}catch(F){le("WebGLState:",F)}}function P(){try{i.texStorage2D(...arguments)}catch(F){le("WebGLState:",F)}}function w(){try{i.texStorage3D(...arguments)}catch(F){le("WebGLState:",F)}}function X(){try{i.texImage2D(...arguments)}catch(F){le("WebGLState:",F)}}function ct(){try{i.texImage3D(...arguments)}catch(F){le("WebGLState:",F)}}function ot(F){return u[F]!==void 0?u[F]:i.getParameter(F)}function Tt(F,nt){u[F]!==nt&&(i.pixelStorei(F,nt),u[F]=nt)}function Et(F){Q.equals(F)===!1&&(i.scissor(F.x,F.y,F.z,F.w),Q.copy(F))}function et(F){xt.equals(F)===!1&&(i.viewport(F.x,F.y,F.z,F.w),xt.copy(F))}function it(F,nt){let dt=c.get(nt);dt===void 0&&(dt=new WeakMap,c.set(nt,dt));let _t=dt.get(F);_t===void 0&&(_t=i.getUniformBlockIndex(nt,F.name),i.uniformBlockBinding(nt,_t,_t),dt.set(F,_t))}function gt(F,nt,dt){let kt=c.get(nt).get(F);l[kt]!==dt&&(i.bindBufferBase(i.UNIFORM_BUFFER,kt,dt),l[kt]=dt)}function Gt(){i.disable(i.BLEND),i.disable(i.CULL_FACE),i.disable(i.DEPTH_TEST),i.disable(i.POLYGON_OFFSET_FILL),i.disable(i.SCISSOR_TEST),i.disable(i.STENCIL_TEST),i.disable(i.SAMPLE_ALPHA_TO_COVERAGE),i.blendEquation(i.FUNC_ADD),i.blendFunc(i.ONE,i.ZERO),i.blendFuncSeparate(i.ONE,i.ZERO,i.ONE,i.ZERO),i.blendColor(0,0,0,0),i.colorMask(!0,!0,!0,!0),i.clearColor(0,0,0,0),i.depthMask(!0),i.depthFunc(i.LESS),o.setReversed(!1),i.clearDepth(1),i.stencilMask(4294967295),i.stencilFunc(i.ALWAYS,0,4294967295),i.stencilOp(i.KEEP,i.KEEP,i.KEEP),i.clearStencil(0),i.cullFace(i.BACK),i.frontFace(i.CCW),i.polygonOffset(0,0),i.activeTexture(i.TEXTURE0),i.bindFramebuffer(i.FRAMEBUFFER,null),i.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),i.bindFramebuffer(i.READ_FRAMEBUFFER,null),i.useProgram(null),i.lineWidth(1),i.scissor(0,0,i.canvas.width,i.canvas.height),i.viewport(0,0,i.canvas.width,i.canvas.height),i.pixelStorei(i.PACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,!1),i.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,!1),i.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,i.BROWSER_DEFAULT_WEBGL),i.pixelStorei(i.PACK_ROW_LENGTH,0),i.pixelStorei(i.PACK_SKIP_PIXELS,0),i.pixelStorei(i.PACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_ROW_LENGTH,0),i.pixelStorei(i.UNPACK_IMAGE_HEIGHT,0),i.pixelStorei(i.UNPACK_SKIP_PIXELS,0),i.pixelStorei(i.UNPACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_SKIP_IMAGES,0),h={},u={},tt=null,ht={},d={},l={},f=new WeakMap,p=[],y=null,m=!1,g=null,v=null,E=null,b=null,R=null,T=null,x=null,S=new Le(0,0,0),D=0,I=!1,k=null,W=null,O=null,G=null,V=null,Q.set(0,0,i.canvas.width,i.canvas.height),xt.set(0,0,i.canvas.width,i.canvas.height),r.reset(),o.reset(),a.reset()}return{buffers:{color:r,depth:o,stencil:a},enable:Mt,disable:Vt,bindFramebuffer:he,getBoundFramebuffer:Yt,drawBuffers:ue,useProgram:fe,setBlending:yt,setMaterial:Bt,setFlipSided:Ct,setCullFace:re,setLineWidth:Ft,setPolygonOffset:ye,setScissorTest:me,activeTexture:be,bindTexture:U,unbindTexture:wt,compressedTexImage2D:qt,compressedTexImage3D:pe,texImage2D:X,texImage3D:ct,pixelStorei:Tt,getParameter:ot,updateUBOMapping:it,uniformBlockBinding:gt,texStorage2D:P,texStorage3D:w,texSubImage2D:vt,texSubImage3D:Ge,compressedTexSubImage2D:Zt,compressedTexSubImage3D:ie,scissor:Et,viewport:et,reset:Gt}}function _2(i,t,e,n,s,r,o){let a=t.has("WEBGL_multisampled_render_to_texture")?t.get("WEBGL_multisampled_render_to_texture"):null,l=typeof navigator>"u"?!1:/OculusBrowser/g.test(navigator.userAgent),c=new mt,h=new WeakMap,u=new Set,d,f=new WeakMap,p=new Set,y=new FinalizationRegistry(P=>p.delete(P)),m=!1;try{m=typeof OffscreenCanvas<"u"&&new OffscreenCanvas(1,1).getContext("2d")!==null}catch{}function g(P,w){return m?new OffscreenCanvas(P,w):ql("canvas")}function v(P,w,X){let ct=1,ot=ie(P);if((ot.width>X||ot.height>X)&&(ct=X/Math.max(ot.width,ot.height)),ct<1)if(typeof HTMLImageElement<"u"&&P instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&P instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&P instanceof ImageBitmap||typeof VideoFrame<"u"&&P instanceof VideoFrame){let Tt=Math.floor(ct*ot.width),Et=Math.floor(ct*ot.height);d===void 0&&(d=g(Tt,Et));let et=w?g(Tt,Et):d;return et.width=Tt,et.height=Et,et.getContext("2d").drawImage(P,0,0,Tt,Et),ce("WebGLRenderer: Texture has been resized from ("+ot.width+"x"+ot.height+") to ("+Tt+"x"+Et+")."),et}else return"data"in P&&ce("WebGLRenderer: Image in DataTexture is too big ("+ot.width+"x"+ot.height+")."),P;return P}function E(P){return P.type===pi&&(t.has("OES_texture_float_linear")===!1||t.has("EXT_color_buffer_float")===!1)?!1:P.generateMipmaps}function b(P){i.generateMipmap(P)}function R(P){return P.isWebGLCubeRenderTarget?i.TEXTURE_CUBE_MAP:P.isWebGL3DRenderTarget?i.TEXTURE_3D:P.isWebGLArrayRenderTarget||P.isCompressedArrayTexture?i.TEXTURE_2D_ARRAY:i.TEXTURE_2D}function T(P,w,X,ct,ot,Tt=!1){if(P!==null){if(i[P]!==void 0)return i[P];ce("WebGLRenderer: Attempt to use non-existing WebGL internal format '"+P+"'")}let Et;ct&&(Et=t.get("EXT_texture_norm16"),Et||ce("WebGLRenderer: Unable to use normalized textures without EXT_texture_norm16 extension"));let et=w;if(w===i.RED&&(X===i.FLOAT&&(et=i.R32F),X===i.HALF_FLOAT&&(et=i.R16F),X===i.UNSIGNED_BYTE&&(et=i.R8),X===i.UNSIGNED_SHORT&&Et&&(et=Et.R16_EXT),X===i.SHORT&&Et&&(et=Et.R16_SNORM_EXT)),w===i.RED_INTEGER&&(X===i.UNSIGNED_BYTE&&(et=i.R8UI),X===i.UNSIGNED_SHORT&&(et=i.R16UI),X===i.UNSIGNED_INT&&(et=i.R32UI),X===i.BYTE&&(et=i.R8I),X===i.SHORT&&(et=i.R16I),X===i.INT&&(et=i.R32I)),w===i.RG&&(X===i.FLOAT&&(et=i.RG32F),X===i.HALF_FLOAT&&(et=i.RG16F),X===i.UNSIGNED_BYTE&&(et=i.RG8),X===i.UNSIGNED_SHORT&&Et&&(et=Et.RG16_EXT),X===i.SHORT&&Et&&(et=Et.RG16_SNORM_EXT)),w===i.RG_INTEGER&&(X===i.UNSIGNED_BYTE&&(et=i.RG8UI),X===i.UNSIGNED_SHORT&&(et=i.RG16UI),X===i.UNSIGNED_INT&&(et=i.RG32UI),X===i.BYTE&&(et=i.RG8I),X===i.SHORT&&(et=i.RG16I),X===i.INT&&(et=i.RG32I)),w===i.RGB_INTEGER&&(X===i.UNSIGNED_BYTE&&(et=i.RGB8UI),X===i.UNSIGNED_SHORT&&(et=i.RGB16UI),X===i.UNSIGNED_INT&&(et=i.RGB32UI),X===i.BYTE&&(et=i.RGB8I),X===i.SHORT&&(et=i.RGB16I),X===i.INT&&(et=i.RGB32I)),w===i.RGBA_INTEGER&&(X===i.UNSIGNED_BYTE&&(et=i.RGBA8UI),X===i.UNSIGNED_SHORT&&(et=i.RGBA16UI),X===i.UNSIGNED_INT&&(et=i.RGBA32UI),X===i.BYTE&&(et=i.RGBA8I),X===i.SHORT&&(et=i.RGBA16I),X===i.INT&&(et=i.RGBA32I)),w===i.RGB&&(X===i.UNSIGNED_SHORT&&Et&&(et=Et.RGB16_EXT),X===i.SHORT&&Et&&(et=Et.RGB16_SNORM_EXT),X===i.UNSIGNED_INT_5_9_9_9_REV&&(et=i.RGB9_E5),X===i.UNSIGNED_INT_10F_11F_11F_REV&&(et=i.R11F_G11F_B10F)),w===i.RGBA){let it=Tt?$l:Ae.getTransfer(ot);X===i.FLOAT&&(et=i.RGBA32F),X===i.HALF_FLOAT&&(et=i.RGBA16F),X===i.UNSIGNED_BYTE&&(et=it===$e?i.SRGB8_ALPHA8:i.RGBA8),X===i.UNSIGNED_SHORT&&Et&&(et=Et.RGBA16_EXT),X===i.SHORT&&Et&&(et=Et.RGBA16_SNORM_EXT),X===i.UNSIGNED_SHORT_4_4_4_4&&(et=i.RGBA4),X===i.UNSIGNED_SHORT_5_5_5_1&&(et=i.RGB5_A1)}return(et===i.R16F||et===i.R32F||et===i.RG16F||et===i.RG32F||et===i.RGBA16F||et===i.RGBA32F)&&t.get("EXT_color_buffer_float"),et}function x(P,w){let X;return P?w===null||w===fs||w===bo?X=i.DEPTH24_STENCIL8:w===pi?X=i.DEPTH32F_STENCIL8:w===Ga&&(X=i.DEPTH24_STENCIL8,ce("DepthTexture: 16 bit depth attachment is not supported with stencil. Using 24-bit attachment.")):w===null||w===fs||w===bo?X=i.DEPTH_COMPONENT24:w===pi?X=i.DEPTH_COMPONENT32F:w===Ga&&(X=i.DEPTH_COMPONENT16),X}function S(P,w){return E(P)===!0||P.isFramebufferTexture&&P.minFilter!==pn&&P.minFilter!==wn?Math.log2(Math.max(w.width,w.height))+1:P.mipmaps.length>0?P.mipmaps.length:P.isCompressedTexture&&Array.isArray(P.image)?w.mipmaps.length:1}function D(P){let w=new WeakRef(P);n.get(P).__ref=w,p.add(w),y.register(P,w,w)}function I(P){let w=n.get(P).__ref;w!==void 0&&(p.delete(w),y.unregister(w))}function k(P){O(P.target)}function W(P){G(P.target)}function O(P){P.removeEventListener("dispose",k),I(P),Y(P),P.isVideoTexture&&h.delete(P),P.isHTMLTexture&&u.delete(P)}function G(P){P.removeEventListener("dispose",W),I(P),st(P)}function V(){for(let P of p){let w=P.deref();w!==void 0&&(w.isRenderTarget===!0?G(w):O(w))}p.clear(),u.clear()}function Y(P){let w=n.get(P);if(w.__webglInit===void 0)return;let X=P.source,ct=f.get(X);if(ct){let ot=ct[w.__cacheKey];ot.usedTimes--,ot.usedTimes===0&&z(P),Object.keys(ct).length===0&&f.delete(X)}n.remove(P)}function z(P){let w=n.get(P);i.deleteTexture(w.__webglTexture);let X=P.source,ct=f.get(X);delete ct[w.__cacheKey],o.memory.textures--}function st(P){let w=n.get(P);w.__depthDisposeCallback&&w.__depthDisposeCallback();let X=P.depthTexture;if(X&&X.renderTarget===P&&O(X),P.isWebGLCubeRenderTarget)for(let ot=0;ot<6;ot++){if(Array.isArray(w.__webglFramebuffer[ot]))for(let Tt=0;Tt<w.__webglFramebuffer[ot].length;Tt++)i.deleteFramebuffer(w.__webglFramebuffer[ot][Tt]);else i.deleteFramebuffer(w.__webglFramebuffer[ot]);w.__webglDepthbuffer&&i.deleteRenderbuffer(w.__webglDepthbuffer[ot])}else{if(Array.isArray(w.__webglFramebuffer))for(let ot=0;ot<w.__webglFramebuffer.length;ot++)i.deleteFramebuffer(w.__webglFramebuffer[ot]);else i.deleteFramebuffer(w.__webglFramebuffer);if(w.__webglDepthbuffer&&i.deleteRenderbuffer(w.__webglDepthbuffer),w.__webglMultisampledFramebuffer&&i.deleteFramebuffer(w.__webglMultisampledFramebuffer),w.__webglColorRenderbuffer)for(let ot=0;ot<w.__webglColorRenderbuffer.length;ot++)w.__webglColorRenderbuffer[ot]&&i.deleteRenderbuffer(w.__webglColorRenderbuffer[ot]);w.__webglDepthRenderbuffer&&i.deleteRenderbuffer(w.__webglDepthRenderbuffer)}let ct=P.textures;for(let ot=0,Tt=ct.length;ot<Tt;ot++){let Et=n.get(ct[ot]);Et.__webglTexture&&(i.deleteTexture(Et.__webglTexture),o.memory.textures--),n.remove(ct[ot])}n.remove(P)}let K=0;function tt(){K=0}function ht(){return K}function ut(P){K=P}function ft(){let P=K;return P>=s.maxTextures&&ce("WebGLTextures: Trying to use "+(P+1)+" texture units while this GPU supports only "+s.maxTextures),K+=1,P}function Q(P){let w=[];return w.push(P.wrapS),w.push(P.wrapT),w.push(P.wrapR||0),w.push(P.magFilter),w.push(P.minFilter),w.push(P.anisotropy),w.push(P.internalFormat),w.push(P.format),w.push(P.type),w.push(P.generateMipmaps),w.push(P.mipmapsAutoUpdate),w.push(P.premultiplyAlpha),w.push(P.flipY),w.push(P.unpackAlignment),w.push(P.colorSpace),w.join()}function xt(P,w){let X=n.get(P);if(P.isVideoTexture&&Ge(P),P.isRenderTargetTexture===!1&&P.isExternalTexture!==!0&&P.version>0&&X.__version!==P.version){let ct=P.image;if(ct===null)ce("WebGLRenderer: Texture marked for update but no image data found.");else if(ct.complete===!1)ce("WebGLRenderer: Texture marked for update but image is incomplete");else{yt(X,P,w);return}}else P.isExternalTexture&&(X.__webglTexture=P.sourceTexture?P.sourceTexture:null);e.bindTexture(i.TEXTURE_2D,X.__webglTexture,i.TEXTURE0+w)}function bt(P,w){let X=n.get(P);if(P.isRenderTargetTexture===!1&&P.version>0&&X.__version!==P.version){yt(X,P,w);return}else P.isExternalTexture&&(X.__webglTexture=P.sourceTexture?P.sourceTexture:null);e.bindTexture(i.TEXTURE_2D_ARRAY,X.__webglTexture,i.TEXTURE0+w)}function Pt(P,w){let X=n.get(P);if(P.isRenderTargetTexture===!1&&P.version>0&&X.__version!==P.version){yt(X,P,w);return}e.bindTexture(i.TEXTURE_3D,X.__webglTexture,i.TEXTURE0+w)}function Mt(P,w){let X=n.get(P);if(P.version>0&&X.__version!==P.version){Bt(X,P,w);return}e.bindTexture(i.TEXTURE_CUBE_MAP,X.__webglTexture,i.TEXTURE0+w)}let Vt={[Lu]:i.REPEAT,[Ls]:i.CLAMP_TO_EDGE,[ku]:i.MIRRORED_REPEAT},he={[pn]:i.NEAREST,[ld]:i.NEAREST_MIPMAP_NEAREST,[_g]:i.NEAREST_MIPMAP_LINEAR,[wn]:i.LINEAR,[cd]:i.LINEAR_MIPMAP_NEAREST,[_o]:i.LINEAR_MIPMAP_LINEAR},Yt={[C_]:i.NEVER,[Pg]:i.ALWAYS,[R_]:i.LESS,[Cg]:i.LEQUAL,[P_]:i.EQUAL,[Rg]:i.GEQUAL,[I_]:i.GREATER,[L_]:i.NOTEQUAL};function ue(P,w){let X=w.magFilter,ct=w.minFilter;if(w.type===pi&&w.format!==Ds&&w.format!==Fs&&t.has("OES_texture_float_linear")===!1&&((X!==pn||ct!==pn&&ct!==ld)&&ks("WebGLRenderer: Unable to use linear filtering with floating point textures. OES_texture_float_linear not supported on this device. Falling back to nearest filtering."),X=pn,ct=ct!==pn&&ct!==wn&&w.mipmaps.length>0?ld:pn),i.texParameteri(P,i.TEXTURE_WRAP_S,Vt[w.wrapS]),i.texParameteri(P,i.TEXTURE_WRAP_T,Vt[w.wrapT]),(P===i.TEXTURE_3D||P===i.TEXTURE_2D_ARRAY)&&i.texParameteri(P,i.TEXTURE_WRAP_R,Vt[w.wrapR]),i.texParameteri(P,i.TEXTURE_MAG_FILTER,he[X]),i.texParameteri(P,i.TEXTURE_MIN_FILTER,he[ct]),w.compareFunction&&(i.texParameteri(P,i.TEXTURE_COMPARE_MODE,i.COMPARE_REF_TO_TEXTURE),i.texParameteri(P,i.TEXTURE_COMPARE_FUNC,Yt[w.compareFunction])),t.has("EXT_texture_filter_anisotropic")===!0){if(w.magFilter===pn||w.minFilter!==_g&&w.minFilter!==_o||w.type===pi&&t.has("OES_texture_float_linear")===!1)return;if(w.anisotropy>1||n.get(w).__currentAnisotropy){let ot=t.get("EXT_texture_filter_anisotropic");i.texParameterf(P,ot.TEXTURE_MAX_ANISOTROPY_EXT,Math.min(w.anisotropy,s.getMaxAnisotropy())),n.get(w).__currentAnisotropy=w.anisotropy}}}function fe(P,w){let X=!1;P.__webglInit===void 0&&(P.__webglInit=!0,w.addEventListener("dispose",k),D(w));let ct=w.source,ot=f.get(ct);ot===void 0&&(ot={},f.set(ct,ot));let Tt=Q(w);if(Tt!==P.__cacheKey){ot[Tt]===void 0&&(ot[Tt]={texture:i.createTexture(),usedTimes:0},o.memory.textures++,X=!0),ot[Tt].usedTimes++;let Et=ot[P.__cacheKey];Et!==void 0&&(ot[P.__cacheKey].usedTimes--,Et.usedTimes===0&&z(w)),P.__cacheKey=Tt,P.__webglTexture=ot[Tt].texture}return X}function rt(P,w,X){return Math.floor(Math.floor(P/X)/w)}function St(P,w,X,ct){let Tt=P.updateRanges;if(Tt.length===0)e.texSubImage2D(i.TEXTURE_2D,0,0,0,w.width,w.height,X,ct,w.data);else{Tt.sort((Gt,F)=>Gt.start-F.start);let Et=0;for(let Gt=1;Gt<Tt.length;Gt++){let F=Tt[Et],nt=Tt[Gt],dt=F.start+F.count,_t=rt(nt.start,w.width,4),kt=rt(F.start,w.width,4);nt.start<=dt+1&&_t===kt&&rt(nt.start+nt.count-1,w.width,4)===_t?F.count=Math.max(F.count,nt.start+nt.count-F.start):(++Et,Tt[Et]=nt)}Tt.length=Et+1;let et=e.getParameter(i.UNPACK_ROW_LENGTH),it=e.getParameter(i.UNPACK_SKIP_PIXELS),gt=e.getParameter(i.UNPACK_SKIP_ROWS);e.pixelStorei(i.UNPACK_ROW_LENGTH,w.width);for(let Gt=0,F=Tt.length;Gt<F;Gt++){let nt=Tt[Gt],dt=Math.floor(nt.start/4),_t=Math.ceil(nt.count/4),kt=dt%w.width,Nt=Math.floor(dt/w.width),te=_t,at=1;e.pixelStorei(i.UNPACK_SKIP_PIXELS,kt),e.pixelStorei(i.UNPACK_SKIP_ROWS,Nt),e.texSubImage2D(i.TEXTURE_2D,0,kt,Nt,te,at,X,ct,w.data)}P.clearUpdateRanges(),e.pixelStorei(i.UNPACK_ROW_LENGTH,et),e.pixelStorei(i.UNPACK_SKIP_PIXELS,it),e.pixelStorei(i.UNPACK_SKIP_ROWS,gt)}}function yt(P,w,X){let ct=i.TEXTURE_2D;(w.isDataArrayTexture||w.isCompressedArrayTexture)&&(ct=i.TEXTURE_2D_ARRAY),w.isData3DTexture&&(ct=i.TEXTURE_3D);let ot=fe(P,w),Tt=w.source;e.bindTexture(ct,P.__webglTexture,i.TEXTURE0+X);let Et=n.get(Tt);if(Tt.version!==Et.__version||ot===!0){if(e.activeTexture(i.TEXTURE0+X),(typeof ImageBitmap<"u"&&w.image instanceof ImageBitmap)===!1){let at=Ae.getPrimaries(Ae.workingColorSpace),oe=w.colorSpace===Oi?null:Ae.getPrimaries(w.colorSpace),$t=w.colorSpace===Oi||at===oe?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,w.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,w.premultiplyAlpha),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,$t)}e.pixelStorei(i.UNPACK_ALIGNMENT,w.unpackAlignment);let it=v(w.image,!1,s.maxTextureSize);it=Zt(w,it);let gt=r.convert(w.format,w.colorSpace),Gt=r.convert(w.type),F=T(w.internalFormat,gt,Gt,w.normalized,w.colorSpace,w.isVideoTexture);ue(ct,w);let nt,dt=w.mipmaps,_t=w.isVideoTexture!==!0,kt=Et.__version===void 0||ot===!0,Nt=Tt.dataReady,te=S(w,it);if(w.isDepthTexture)F=x(w.format===Fs,w.type),kt&&(_t?e.texStorage2D(i.TEXTURE_2D,1,F,it.width,it.height):e.texImage2D(i.TEXTURE_2D,0,F,it.width,it.height,0,gt,Gt,null));else if(w.isDataTexture)if(dt.length>0){_t&&kt&&e.texStorage2D(i.TEXTURE_2D,te,F,dt[0].width,dt[0].height);for(let at=0,oe=dt.length;at<oe;at++)nt=dt[at],_t?Nt&&e.texSubImage2D(i.TEXTURE_2D,at,0,0,nt.width,nt.height,gt,Gt,nt.data):e.texImage2D(i.TEXTURE_2D,at,F,nt.width,nt.height,0,gt,Gt,nt.data);w.generateMipmaps=!1}else _t?(kt&&e.texStorage2D(i.TEXTURE_2D,te,F,it.width,it.height),Nt&&St(w,it,gt,Gt)):e.texImage2D(i.TEXTURE_2D,0,F,it.width,it.height,0,gt,Gt,it.data);else if(w.isCompressedTexture)if(w.isCompressedArrayTexture){_t&&kt&&e.texStorage3D(i.TEXTURE_2D_ARRAY,te,F,dt[0].width,dt[0].height,it.depth);for(let at=0,oe=dt.length;at<oe;at++)if(nt=dt[at],w.format!==ms)if(gt!==null)if(_t){if(Nt)if(w.layerUpdates.size>0){let $t=Bg(nt.width,nt.height,w.format,w.type);for(let Lt of w.layerUpdates){let se=nt.data.subarray(Lt*$t/nt.data.BYTES_PER_ELEMENT,(Lt+1)*$t/nt.data.BYTES_PER_ELEMENT);e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,at,0,0,Lt,nt.width,nt.height,1,gt,se)}}else e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,at,0,0,0,nt.width,nt.height,it.depth,gt,nt.data)}else e.compressedTexImage3D(i.TEXTURE_2D_ARRAY,at,F,nt.width,nt.height,it.depth,0,nt.data,0,0);else ce("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()");else _t?Nt&&e.texSubImage3D(i.TEXTURE_2D_ARRAY,at,0,0,0,nt.width,nt.height,it.depth,gt,Gt,nt.data):e.texImage3D(i.TEXTURE_2D_ARRAY,at,F,nt.width,nt.height,it.depth,0,gt,Gt,nt.data);w.layerUpdates.size>0&&w.clearLayerUpdates()}else{_t&&kt&&e.texStorage2D(i.TEXTURE_2D,te,F,dt[0].width,dt[0].height);for(let at=0,oe=dt.length;at<oe;at++)nt=dt[at],w.format!==ms?gt!==null?_t?Nt&&e.compressedTexSubImage2D(i.TEXTURE_2D,at,0,0,nt.width,nt.height,gt,nt.data):e.compressedTexImage2D(i.TEXTURE_2D,at,F,nt.width,nt.height,0,nt.data):ce("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()"):_t?Nt&&e.texSubImage2D(i.TEXTURE_2D,at,0,0,nt.width,nt.height,gt,Gt,nt.data):e.texImage2D(i.TEXTURE_2D,at,F,nt.width,nt.height,0,gt,Gt,nt.data)}else if(w.isDataArrayTexture)if(_t){if(kt&&e.texStorage3D(i.TEXTURE_2D_ARRAY,te,F,it.width,it.height,it.depth),Nt)if(w.layerUpdates.size>0){let at=Bg(it.width,it.height,w.format,w.type);for(let oe of w.layerUpdates){let $t=it.data.subarray(oe*at/it.data.BYTES_PER_ELEMENT,(oe+1)*at/it.data.BYTES_PER_ELEMENT);e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,oe,it.width,it.height,1,gt,Gt,$t)}w.clearLayerUpdates()}else e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,0,it.width,it.height,it.depth,gt,Gt,it.data)}else e.texImage3D(i.TEXTURE_2D_ARRAY,0,F,it.width,it.height,it.depth,0,gt,Gt,it.data);else if(w.isData3DTexture)_t?(kt&&e.texStorage3D(i.TEXTURE_3D,te,F,it.width,it.height,it.depth),Nt&&e.texSubImage3D(i.TEXTURE_3D,0,0,0,0,it.width,it.height,it.depth,gt,Gt,it.data)):e.texImage3D(i.TEXTURE_3D,0,F,it.width,it.height,it.depth,0,gt,Gt,it.data);else if(w.isFramebufferTexture){if(kt)if(_t)e.texStorage2D(i.TEXTURE_2D,te,F,it.width,it.height);else{let at=it.width,oe=it.height;for(let $t=0;$t<te;$t++)e.texImage2D(i.TEXTURE_2D,$t,F,at,oe,0,gt,Gt,null),at>>=1,oe>>=1}}else if(w.isHTMLTexture){if(typeof i.texElementSubImage2D=="function"){let at=i.canvas;if(at.getAttribute("content")!=="drawable"&&at.setAttribute("content","drawable"),it.hasAttribute("drawable")||it.setAttribute("drawable",""),it.parentNode!==at){at.appendChild(it),u.add(w),at.onpaint=se=>{let Ke=se.changedElements;for(let Bn of u)Ke.includes(Bn.image)&&(Bn.needsUpdate=!0)},at.requestPaint();return}let oe;try{oe=at.getElementImageDefaultSize(it)}catch(se){if(se.name!=="InvalidStateError")throw se;at.requestPaint();return}let $t=Math.ceil(oe.width),Lt=Math.ceil(oe.height);if($t===0||Lt===0)return;(kt||P.__width!==$t||P.__height!==Lt)&&(e.texImage2D(i.TEXTURE_2D,0,i.RGBA8,$t,Lt,0,i.RGBA,i.UNSIGNED_BYTE,null),P.__width=$t,P.__height=Lt),i.texElementSubImage2D(i.TEXTURE_2D,0,0,0,it,{width:$t,height:Lt}),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_MIN_FILTER,i.LINEAR),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_S,i.CLAMP_TO_EDGE),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_T,i.CLAMP_TO_EDGE)}}else if(dt.length>0){if(_t&&kt){let at=ie(dt[0]);e.texStorage2D(i.TEXTURE_2D,te,F,at.width,at.height)}for(let at=0,oe=dt.length;at<oe;at++)nt=dt[at],_t?Nt&&e.texSubImage2D(i.TEXTURE_2D,at,0,0,gt,Gt,nt):e.texImage2D(i.TEXTURE_2D,at,F,gt,Gt,nt);w.generateMipmaps=!1}else if(_t){if(kt){let at=ie(it);e.texStorage2D(i.TEXTURE_2D,te,F,at.width,at.height)}Nt&&e.texSubImage2D(i.TEXTURE_2D,0,0,0,gt,Gt,it)}else e.texImage2D(i.TEXTURE_2D,0,F,gt,Gt,it);E(w)&&w.mipmapsAutoUpdate===!0&&b(ct),Et.__version=Tt.version,w.onUpdate&&w.onUpdate(w)}P.__version=w.version}function Bt(P,w,X){if(w.image.length!==6)return;let ct=fe(P,w),ot=w.source;e.bindTexture(i.TEXTURE_CUBE_MAP,P.__webglTexture,i.TEXTURE0+X);let Tt=n.get(ot);if(ot.version!==Tt.__version||ct===!0){e.activeTexture(i.TEXTURE0+X);let Et=Ae.getPrimaries(Ae.workingColorSpace),et=w.colorSpace===Oi?null:Ae.getPrimaries(w.colorSpace),it=w.colorSpace===Oi||Et===et?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,w.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,w.premultiplyAlpha),e.pixelStorei(i.UNPACK_ALIGNMENT,w.unpackAlignment),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,it);let gt=w.isCompressedTexture||w.image[0].isCompressedTexture,Gt=w.image[0]&&w.image[0].isDataTexture,F=[];for(let Lt=0;Lt<6;Lt++)!gt&&!Gt?F[Lt]=v(w.image[Lt],!0,s.maxCubemapSize):F[Lt]=Gt?w.image[Lt].image:w.image[Lt],F[Lt]=Zt(w,F[Lt]);let nt=F[0],dt=r.convert(w.format,w.colorSpace),_t=r.convert(w.type),kt=T(w.internalFormat,dt,_t,w.normalized,w.colorSpace),Nt=w.isVideoTexture!==!0,te=Tt.__version===void 0||ct===!0,at=ot.dataReady,oe=S(w,nt);ue(i.TEXTURE_CUBE_MAP,w);let $t;if(w.isDepthTexture){if(kt=x(w.format===Fs,w.type),te)if(Nt)e.texStorage2D(i.TEXTURE_CUBE_MAP,1,kt,nt.width,nt.height);else for(let Lt=0;Lt<6;Lt++)e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,0,kt,nt.width,nt.height,0,dt,_t,null)}else if(gt){Nt&&te&&e.texStorage2D(i.TEXTURE_CUBE_MAP,oe,kt,nt.width,nt.height);for(let Lt=0;Lt<6;Lt++){$t=F[Lt].mipmaps;for(let se=0;se<$t.length;se++){let Ke=$t[se];w.format!==ms?dt!==null?Nt?at&&e.compressedTexSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se,0,0,Ke.width,Ke.height,dt,Ke.data):e.compressedTexImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se,kt,Ke.width,Ke.height,0,Ke.data):ce("WebGLRenderer: Attempt to load unsupported compressed texture format in .setTextureCube()"):Nt?at&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se,0,0,Ke.width,Ke.height,dt,_t,Ke.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se,kt,Ke.width,Ke.height,0,dt,_t,Ke.data)}}}else{if($t=w.mipmaps,Nt&&te){$t.length>0&&oe++;let Lt=ie(F[0]);e.texStorage2D(i.TEXTURE_CUBE_MAP,oe,kt,Lt.width,Lt.height)}for(let Lt=0;Lt<6;Lt++)if(Gt){Nt?at&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,0,0,0,F[Lt].width,F[Lt].height,dt,_t,F[Lt].data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,0,kt,F[Lt].width,F[Lt].height,0,dt,_t,F[Lt].data);for(let se=0;se<$t.length;se++){let Bn=$t[se].image[Lt].image;Nt?at&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se+1,0,0,Bn.width,Bn.height,dt,_t,Bn.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se+1,kt,Bn.width,Bn.height,0,dt,_t,Bn.data)}}else{Nt?at&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,0,0,0,dt,_t,F[Lt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,0,kt,dt,_t,F[Lt]);for(let se=0;se<$t.length;se++){let Ke=$t[se];Nt?at&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se+1,0,0,dt,_t,Ke.image[Lt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Lt,se+1,kt,dt,_t,Ke.image[Lt])}}}E(w)&&w.mipmapsAutoUpdate===!0&&b(i.TEXTURE_CUBE_MAP),Tt.__version=ot.version,w.onUpdate&&w.onUpdate(w)}P.__version=w.version}function Ct(P,w,X,ct,ot,Tt){let Et=r.convert(X.format,X.colorSpace),et=r.convert(X.type),it=T(X.internalFormat,Et,et,X.normalized,X.colorSpace),gt=n.get(w),Gt=n.get(X);if(Gt.__renderTarget=w,!gt.__hasExternalTextures){let F=Math.max(1,w.width>>Tt),nt=Math.max(1,w.height>>Tt);ot===i.TEXTURE_3D||ot===i.TEXTURE_2D_ARRAY?e.texImage3D(ot,Tt,it,F,nt,w.depth,0,Et,et,null):e.texImage2D(ot,Tt,it,F,nt,0,Et,et,null)}e.bindFramebuffer(i.FRAMEBUFFER,P),vt(w)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,ct,ot,Gt.__webglTexture,0,pe(w)):(ot===i.TEXTURE_2D||ot>=i.TEXTURE_CUBE_MAP_POSITIVE_X&&ot<=i.TEXTURE_CUBE_MAP_NEGATIVE_Z)&&i.framebufferTexture2D(i.FRAMEBUFFER,ct,ot,Gt.__webglTexture,Tt),e.bindFramebuffer(i.FRAMEBUFFER,null)}function re(P,w,X){if(i.bindRenderbuffer(i.RENDERBUFFER,P),w.depthBuffer){let ct=w.depthTexture,ot=ct&&ct.isDepthTexture?ct.type:null,Tt=x(w.stencilBuffer,ot),Et=w.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;vt(w)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,pe(w),Tt,w.width,w.height):X?i.renderbufferStorageMultisample(i.RENDERBUFFER,pe(w),Tt,w.width,w.height):i.renderbufferStorage(i.RENDERBUFFER,Tt,w.width,w.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,Et,i.RENDERBUFFER,P)}else{let ct=w.textures;for(let ot=0;ot<ct.length;ot++){let Tt=ct[ot],Et=r.convert(Tt.format,Tt.colorSpace),et=r.convert(Tt.type),it=T(Tt.internalFormat,Et,et,Tt.normalized,Tt.colorSpace);vt(w)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,pe(w),it,w.width,w.height):X?i.renderbufferStorageMultisample(i.RENDERBUFFER,pe(w),it,w.width,w.height):i.renderbufferStorage(i.RENDERBUFFER,it,w.width,w.height)}}i.bindRenderbuffer(i.RENDERBUFFER,null)}function Ft(P,w,X){let ct=w.isWebGLCubeRenderTarget===!0;if(e.bindFramebuffer(i.FRAMEBUFFER,P),!(w.depthTexture&&w.depthTexture.isDepthTexture))throw new Error("THREE.WebGLTextures: renderTarget.depthTexture must be an instance of THREE.DepthTexture.");let ot=n.get(w.depthTexture);ot.__renderTarget=w;let Tt=ct?w.depthTexture.image[0]:w.depthTexture.image;(!ot.__webglTexture||Tt.width!==w.width||Tt.height!==w.height)&&(Tt.width=w.width,Tt.height=w.height,w.depthTexture.needsUpdate=!0),ct?Mt(w.depthTexture,0):xt(w.depthTexture,0);let Et=ot.__webglTexture,et=pe(w),it=ct?i.TEXTURE_CUBE_MAP_POSITIVE_X+X:i.TEXTURE_2D,gt=w.depthTexture.format===Fs?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;if(w.depthTexture.format===Ds)vt(w)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,gt,it,Et,0,et):i.framebufferTexture2D(i.FRAMEBUFFER,gt,it,Et,0);else if(w.depthTexture.format===Fs)vt(w)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,gt,it,Et,0,et):i.framebufferTexture2D(i.FRAMEBUFFER,gt,it,Et,0);else throw new Error("THREE.WebGLTextures: Unknown depthTexture format.")}function ye(P){let w=n.get(P),X=P.isWebGLCubeRenderTarget===!0;if(w.__boundDepthTexture!==P.depthTexture){let ct=P.depthTexture;if(w.__depthDisposeCallback&&w.__depthDisposeCallback(),ct){let ot=()=>{delete w.__boundDepthTexture,delete w.__depthDisposeCallback,ct.removeEventListener("dispose",ot)};ct.addEventListener("dispose",ot),w.__depthDisposeCallback=ot}w.__boundDepthTexture=ct}if(P.depthTexture&&!w.__autoAllocateDepthBuffer)if(X)for(let ct=0;ct<6;ct++)Ft(w.__webglFramebuffer[ct],P,ct);else P.texture.mipmaps.length>0?Ft(w.__webglFramebuffer[0],P,0):Ft(w.__webglFramebuffer,P,0);else if(X){w.__webglDepthbuffer=[];for(let ct=0;ct<6;ct++)if(e.bindFramebuffer(i.FRAMEBUFFER,w.__webglFramebuffer[ct]),w.__webglDepthbuffer[ct]===void 0)w.__webglDepthbuffer[ct]=i.createRenderbuffer(),re(w.__webglDepthbuffer[ct],P,!1);else{let ot=P.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Tt=w.__webglDepthbuffer[ct];i.bindRenderbuffer(i.RENDERBUFFER,Tt),i.framebufferRenderbuffer(i.FRAMEBUFFER,ot,i.RENDERBUFFER,Tt)}}else if(P.texture.mipmaps.length>0?e.bindFramebuffer(i.FRAMEBUFFER,w.__webglFramebuffer[0]):e.bindFramebuffer(i.FRAMEBUFFER,w.__webglFramebuffer),w.__webglDepthbuffer===void 0)w.__webglDepthbuffer=i.createRenderbuffer(),re(w.__webglDepthbuffer,P,!1);else{let ot=P.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Tt=w.__webglDepthbuffer;i.bindRenderbuffer(i.RENDERBUFFER,Tt),i.framebufferRenderbuffer(i.FRAMEBUFFER,ot,i.RENDERBUFFER,Tt)}e.bindFramebuffer(i.FRAMEBUFFER,null)}function me(P,w,X){let ct=n.get(P);w!==void 0&&Ct(ct.__webglFramebuffer,P,P.texture,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,0),X!==void 0&&ye(P)}function be(P){let w=P.texture,X=n.get(P),ct=n.get(w);P.addEventListener("dispose",W),D(P);let ot=P.textures,Tt=P.isWebGLCubeRenderTarget===!0,Et=ot.length>1;if(Et||(ct.__webglTexture===void 0&&(ct.__webglTexture=i.createTexture()),ct.__version=w.version,o.memory.textures++),Tt){X.__webglFramebuffer=[];for(let et=0;et<6;et++)if(w.mipmaps.length>0){X.__webglFramebuffer[et]=[];for(let it=0;it<w.mipmaps.length;it++)X.__webglFramebuffer[et][it]=i.createFramebuffer()}else X.__webglFramebuffer[et]=i.createFramebuffer()}else{if(w.mipmaps.length>0){X.__webglFramebuffer=[];for(let et=0;et<w.mipmaps.length;et++)X.__webglFramebuffer[et]=i.createFramebuffer()}else X.__webglFramebuffer=i.createFramebuffer();if(Et)for(let et=0,it=ot.length;et<it;et++){let gt=n.get(ot[et]);gt.__webglTexture===void 0&&(gt.__webglTexture=i.createTexture(),o.memory.textures++)}if(P.samples>0&&vt(P)===!1){X.__webglMultisampledFramebuffer=i.createFramebuffer(),X.__webglColorRenderbuffer=[],e.bindFramebuffer(i.FRAMEBUFFER,X.__webglMultisampledFramebuffer);for(let et=0;et<ot.length;et++){let it=ot[et];X.__webglColorRenderbuffer[et]=i.createRenderbuffer(),i.bindRenderbuffer(i.RENDERBUFFER,X.__webglColorRenderbuffer[et]);let gt=r.convert(it.format,it.colorSpace),Gt=r.convert(it.type),F=T(it.internalFormat,gt,Gt,it.normalized,it.colorSpace,P.isXRRenderTarget===!0),nt=pe(P);i.renderbufferStorageMultisample(i.RENDERBUFFER,nt,F,P.width,P.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+et,i.RENDERBUFFER,X.__webglColorRenderbuffer[et])}i.bindRenderbuffer(i.RENDERBUFFER,null),P.depthBuffer&&(X.__webglDepthRenderbuffer=i.createRenderbuffer(),re(X.__webglDepthRenderbuffer,P,!0)),e.bindFramebuffer(i.FRAMEBUFFER,null)}}if(Tt){e.bindTexture(i.TEXTURE_CUBE_MAP,ct.__webglTexture),ue(i.TEXTURE_CUBE_MAP,w);for(let et=0;et<6;et++)if(w.mipmaps.length>0)for(let it=0;it<w.mipmaps.length;it++)Ct(X.__webglFramebuffer[et][it],P,w,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+et,it);else Ct(X.__webglFramebuffer[et],P,w,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+et,0);E(w)?b(i.TEXTURE_CUBE_MAP):w.mipmaps.length>0&&i.texParameteri(i.TEXTURE_CUBE_MAP,i.TEXTURE_MAX_LEVEL,w.mipmaps.length-1),e.unbindTexture()}else if(Et){for(let et=0,it=ot.length;et<it;et++){let gt=ot[et],Gt=n.get(gt),F=i.TEXTURE_2D;(P.isWebGL3DRenderTarget||P.isWebGLArrayRenderTarget)&&(F=P.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(F,Gt.__webglTexture),ue(F,gt),Ct(X.__webglFramebuffer,P,gt,i.COLOR_ATTACHMENT0+et,F,0),E(gt)&&b(F)}e.unbindTexture()}else{let et=i.TEXTURE_2D;if((P.isWebGL3DRenderTarget||P.isWebGLArrayRenderTarget)&&(et=P.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(et,ct.__webglTexture),ue(et,w),w.mipmaps.length>0)for(let it=0;it<w.mipmaps.length;it++)Ct(X.__webglFramebuffer[it],P,w,i.COLOR_ATTACHMENT0,et,it);else Ct(X.__webglFramebuffer,P,w,i.COLOR_ATTACHMENT0,et,0);E(w)?b(et):w.mipmaps.length>0&&i.texParameteri(et,i.TEXTURE_MAX_LEVEL,w.mipmaps.length-1),e.unbindTexture()}P.depthBuffer&&ye(P)}function U(P){let w=P.textures;for(let X=0,ct=w.length;X<ct;X++){let ot=w[X];if(E(ot)&&ot.mipmapsAutoUpdate===!0){let Tt=R(P),Et=n.get(ot).__webglTexture;e.bindTexture(Tt,Et),b(Tt),e.unbindTexture()}}}let wt=[];function qt(P){if(P.samples>0){if(vt(P)===!1){let w=P.textures,X=P.width,ct=P.height,ot=i.COLOR_BUFFER_BIT,Tt=P.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Et=n.get(P),et=w.length>1;if(et)for(let gt=0;gt<w.length;gt++)e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+gt,i.RENDERBUFFER,null),e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+gt,i.TEXTURE_2D,null,0);e.bindFramebuffer(i.READ_FRAMEBUFFER,Et.__webglMultisampledFramebuffer),P.texture.mipmaps.length>0?e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer[0]):e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer);for(let gt=0;gt<w.length;gt++){if(P.resolveDepthBuffer&&(P.depthBuffer&&(ot|=i.DEPTH_BUFFER_BIT),P.stencilBuffer&&P.resolveStencilBuffer&&(ot|=i.STENCIL_BUFFER_BIT)),et){i.framebufferRenderbuffer(i.READ_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.RENDERBUFFER,Et.__webglColorRenderbuffer[gt]);let Gt=n.get(w[gt]).__webglTexture;i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,Gt,0)}i.blitFramebuffer(0,0,X,ct,0,0,X,ct,ot,i.NEAREST),l===!0&&(wt.length=0,wt.push(i.COLOR_ATTACHMENT0+gt),P.depthBuffer&&P.storeMultisampledDepthBuffer===!1&&wt.push(Tt),i.invalidateFramebuffer(i.READ_FRAMEBUFFER,wt))}if(e.bindFramebuffer(i.READ_FRAMEBUFFER,null),e.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),et)for(let gt=0;gt<w.length;gt++){e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+gt,i.RENDERBUFFER,Et.__webglColorRenderbuffer[gt]);let Gt=n.get(w[gt]).__webglTexture;e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+gt,i.TEXTURE_2D,Gt,0)}e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglMultisampledFramebuffer)}else if(P.depthBuffer&&P.storeMultisampledDepthBuffer===!1&&l){let w=P.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;i.invalidateFramebuffer(i.DRAW_FRAMEBUFFER,[w])}}}function pe(P){return Math.min(s.maxSamples,P.samples)}function vt(P){let w=n.get(P);return P.samples>0&&t.has("WEBGL_multisampled_render_to_texture")===!0&&w.__useRenderToTexture!==!1}function Ge(P){let w=o.render.frame;h.get(P)!==w&&(h.set(P,w),P.update())}function Zt(P,w){let X=P.colorSpace,ct=P.format,ot=P.type;return P.isCompressedTexture===!0||P.isVideoTexture===!0||X!==Wl&&X!==Oi&&(Ae.getTransfer(X)===$e?(ct!==ms||ot!==Di)&&ce("WebGLTextures: sRGB encoded textures have to use RGBAFormat and UnsignedByteType."):le("WebGLTextures: Unsupported texture color space:",X)),w}function ie(P){return typeof HTMLImageElement<"u"&&P instanceof HTMLImageElement?(c.width=P.naturalWidth||P.width,c.height=P.naturalHeight||P.height):typeof VideoFrame<"u"&&P instanceof VideoFrame?(c.width=P.displayWidth,c.height=P.displayHeight):(c.width=P.width,c.height=P.height),c}this.allocateTextureUnit=ft,this.resetTextureUnits=tt,this.getTextureUnits=ht,this.setTextureUnits=ut,this.setTexture2D=xt,this.setTexture2DArray=bt,this.setTexture3D=Pt,this.setTextureCube=Mt,this.rebindTextures=me,this.setupRenderTarget=be,this.updateRenderTargetMipmap=U,this.updateMultisampleRenderTarget=qt,this.setupDepthRenderbuffer=ye,this.setupFrameBufferTexture=Ct,this.useMultisampledRTT=vt,this.dispose=V}function b2(i,t){function e(n,s=Oi){let r,o=Ae.getTransfer(s);if(n===Di)return i.UNSIGNED_BYTE;if(n===ud)return i.UNSIGNED_SHORT_4_4_4_4;if(n===dd)return i.UNSIGNED_SHORT_5_5_5_1;if(n===Mg)return i.UNSIGNED_INT_5_9_9_9_REV;if(n===wg)return i.UNSIGNED_INT_10F_11F_11F_REV;if(n===bg)return i.BYTE;if(n===Sg)return i.SHORT;if(n===Ga)return i.UNSIGNED_SHORT;if(n===hd)return i.INT;if(n===fs)return i.UNSIGNED_INT;if(n===pi)return i.FLOAT;if(n===ps)return i.HALF_FLOAT;if(n===Tg)return i.ALPHA;if(n===Eg)return i.RGB;if(n===ms)return i.RGBA;if(n===Ds)return i.DEPTH_COMPONENT;if(n===Fs)return i.DEPTH_STENCIL;if(n===Sc)return i.RED;if(n===fd)return i.RED_INTEGER;if(n===Fr)return i.RG;if(n===pd)return i.RG_INTEGER;if(n===md)return i.RGBA_INTEGER;if(n===Mc||n===wc||n===Tc||n===Ec)if(o===$e)if(r=t.get("WEBGL_compressed_texture_s3tc_srgb"),r!==null){if(n===Mc)return r.COMPRESSED_SRGB_S3TC_DXT1_EXT;if(n===wc)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT1_EXT;if(n===Tc)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT3_EXT;if(n===Ec)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT5_EXT}else return null;else if(r=t.get("WEBGL_compressed_texture_s3tc"),r!==null){if(n===Mc)return r.COMPRESSED_RGB_S3TC_DXT1_EXT;if(n===wc)return r.COMPRESSED_RGBA_S3TC_DXT1_EXT;if(n===Tc)return r.COMPRESSED_RGBA_S3TC_DXT3_EXT;if(n===Ec)return r.COMPRESSED_RGBA_S3TC_DXT5_EXT}else return null;if(n===gd||n===yd||n===xd||n===vd)if(r=t.get("WEBGL_compressed_texture_pvrtc"),r!==null){if(n===gd)return r.COMPRESSED_RGB_PVRTC_4BPPV1_IMG;if(n===yd)return r.COMPRESSED_RGB_PVRTC_2BPPV1_IMG;if(n===xd)return r.COMPRESSED_RGBA_PVRTC_4BPPV1_IMG;if(n===vd)return r.COMPRESSED_RGBA_PVRTC_2BPPV1_IMG}else return null;if(n===_d||n===bd||n===Sd||n===Md||n===wd||n===Ac||n===Td)if(r=t.get("WEBGL_compressed_texture_etc"),r!==null){if(n===_d||n===bd)return o===$e?r.COMPRESSED_SRGB8_ETC2:r.COMPRESSED_RGB8_ETC2;if(n===Sd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ETC2_EAC:r.COMPRESSED_RGBA8_ETC2_EAC;if(n===Md)return r.COMPRESSED_R11_EAC;if(n===wd)return r.COMPRESSED_SIGNED_R11_EAC;if(n===Ac)return r.COMPRESSED_RG11_EAC;if(n===Td)return r.COMPRESSED_SIGNED_RG11_EAC}else return null;if(n===Ed||n===Ad||n===Cd||n===Rd||n===Pd||n===Id||n===Ld||n===kd||n===Nd||n===Dd||n===Od||n===Ud||n===Fd||n===Bd)if(r=t.get("WEBGL_compressed_texture_astc"),r!==null){if(n===Ed)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_4x4_KHR:r.COMPRESSED_RGBA_ASTC_4x4_KHR;if(n===Ad)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x4_KHR:r.COMPRESSED_RGBA_ASTC_5x4_KHR;if(n===Cd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x5_KHR:r.COMPRESSED_RGBA_ASTC_5x5_KHR;if(n===Rd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x5_KHR:r.COMPRESSED_RGBA_ASTC_6x5_KHR;if(n===Pd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x6_KHR:r.COMPRESSED_RGBA_ASTC_6x6_KHR;if(n===Id)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x5_KHR:r.COMPRESSED_RGBA_ASTC_8x5_KHR;if(n===Ld)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x6_KHR:r.COMPRESSED_RGBA_ASTC_8x6_KHR;if(n===kd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x8_KHR:r.COMPRESSED_RGBA_ASTC_8x8_KHR;if(n===Nd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x5_KHR:r.COMPRESSED_RGBA_ASTC_10x5_KHR;if(n===Dd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x6_KHR:r.COMPRESSED_RGBA_ASTC_10x6_KHR;if(n===Od)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x8_KHR:r.COMPRESSED_RGBA_ASTC_10x8_KHR;if(n===Ud)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x10_KHR:r.COMPRESSED_RGBA_ASTC_10x10_KHR;if(n===Fd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x10_KHR:r.COMPRESSED_RGBA_ASTC_12x10_KHR;if(n===Bd)return o===$e?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x12_KHR:r.COMPRESSED_RGBA_ASTC_12x12_KHR}else return null;if(n===zd||n===Hd||n===Gd)if(r=t.get("EXT_texture_compression_bptc"),r!==null){if(n===zd)return o===$e?r.COMPRESSED_SRGB_ALPHA_BPTC_UNORM_EXT:r.COMPRESSED_RGBA_BPTC_UNORM_EXT;if(n===Hd)return r.COMPRESSED_RGB_BPTC_SIGNED_FLOAT_EXT;if(n===Gd)return r.COMPRESSED_RGB_BPTC_UNSIGNED_FLOAT_EXT}else return null;if(n===Vd||n===Wd||n===Cc||n===$d)if(r=t.get("EXT_texture_compression_rgtc"),r!==null){if(n===Vd)return r.COMPRESSED_RED_RGTC1_EXT;if(n===Wd)return r.COMPRESSED_SIGNED_RED_RGTC1_EXT;if(n===Cc)return r.COMPRESSED_RED_GREEN_RGTC2_EXT;if(n===$d)return r.COMPRESSED_SIGNED_RED_GREEN_RGTC2_EXT}else return null;return n===bo?i.UNSIGNED_INT_24_8:i[n]!==void 0?i[n]:null}return{convert:e}}var S2=`
void main() {

	gl_Position = vec4( position, 1.0 );

}`,M2=`
uniform sampler2DArray depthColor;
uniform float depthWidth;
uniform float depthHeight;

void main() {

	vec2 coord = vec2( gl_FragCoord.x / depthWidth, gl_FragCoord.y / depthHeight );

	if ( coord.x >= 1.0 ) {

		gl_FragDepth = texture( depthColor, vec3( coord.x - 1.0, coord.y, 1 ) ).r;

	} else {

		gl_FragDepth = texture( depthColor, vec3( coord.x, coord.y, 0 ) ).r;

	}

}`,Zg=class{constructor(){this.texture=null,this.mesh=null,this.depthNear=0,this.depthFar=0}init(t,e){if(this.texture===null){let n=new tc(t.texture);(t.depthNear!==e.depthNear||t.depthFar!==e.depthFar)&&(this.depthNear=t.depthNear,this.depthFar=t.depthFar),this.texture=n}}getMesh(t){if(this.texture!==null&&this.mesh===null){let e=t.cameras[0].viewport,n=new fi({vertexShader:S2,fragmentShader:M2,uniforms:{depthColor:{value:this.texture},depthWidth:{value:e.z},depthHeight:{value:e.w}}});this.mesh=new Dn(new us(20,20),n)}return this.mesh}reset(){this.texture=null,this.mesh=null}getDepthTexture(){return this.texture}},Kg=class extends cs{constructor(t,e){super();let n=this,s=null,r=1,o=null,a="local-floor",l=1,c=null,h=null,u=null,d=null,f=null,p=null,y=typeof XRWebGLBinding<"u",m=new Zg,g={},v=e.getContextAttributes(),E=null,b=null,R=[],T=[],x=new mt,S=null,D=null,I=new ci;I.viewport=new nn;let k=new ci;k.viewport=new nn;let W=[I,k],O=new rd,G=null,V=null;this.cameraAutoUpdate=!0,this.enabled=!1,this.isPresenting=!1,this.getController=function(Q){let xt=R[Q];return xt===void 0&&(xt=new Ia,R[Q]=xt),xt.getTargetRaySpace()},this.getControllerGrip=function(Q){let xt=R[Q];return xt===void 0&&(xt=new Ia,R[Q]=xt),xt.getGripSpace()},this.getHand=function(Q){let xt=R[Q];return xt===void 0&&(xt=new Ia,R[Q]=xt),xt.getHandSpace()};function Y(Q){let xt=T.indexOf(Q.inputSource);if(xt===-1)return;let bt=R[xt];bt!==void 0&&(bt.update(Q.inputSource,Q.frame,c||o),bt.dispatchEvent({type:Q.type,data:Q.inputSource}))}function z(){s.removeEventListener("select",Y),s.removeEventListener("selectstart",Y),s.removeEventListener("selectend",Y),s.removeEventListener("squeeze",Y),s.removeEventListener("squeezestart",Y),s.removeEventListener("squeezeend",Y),s.removeEventListener("end",z),s.removeEventListener("inputsourceschange",st);for(let Q=0;Q<R.length;Q++){let xt=T[Q];xt!==null&&(T[Q]=null,R[Q].disconnect(xt))}G=null,V=null,m.reset();for(let Q in g)delete g[Q];if(t.setRenderTarget(E),f=null,d=null,u=null,s=null,b=null,ft.stop(),n.isPresenting=!1,t.setPixelRatio(S),t.setSize(x.width,x.height,!1),D!==null){let Q=D.camera;Q.fov=D.fov,Q.zoom=D.zoom,Q.updateProjectionMatrix(),D=null}n.dispatchEvent({type:"sessionend"})}this.setFramebufferScaleFactor=function(Q){r=Q,n.isPresenting===!0&&ce("WebXRManager: Cannot change framebuffer scale while presenting.")},this.setReferenceSpaceType=function(Q){a=Q,n.isPresenting===!0&&ce("WebXRManager: Cannot change reference space type while presenting.")},this.getReferenceSpace=function(){return c||o},this.setReferenceSpace=function(Q){c=Q},this.getBaseLayer=function(){return d!==null?d:f},this.getBinding=function(){return u===null&&y&&(u=new XRWebGLBinding(s,e)),u},this.getFrame=function(){return p},this.getSession=function(){return s},this.setSession=async function(Q){if(s=Q,s!==null){if(E=t.getRenderTarget(),s.addEventListener("select",Y),s.addEventListener("selectstart",Y),s.addEventListener("selectend",Y),s.addEventListener("squeeze",Y),s.addEventListener("squeezestart",Y),s.addEventListener("squeezeend",Y),s.addEventListener("end",z),s.addEventListener("inputsourceschange",st),v.xrCompatible!==!0&&await e.makeXRCompatible(),S=t.getPixelRatio(),t.getSize(x),y&&"createProjectionLayer"in XRWebGLBinding.prototype){let bt=null,Pt=null,Mt=null;v.depth&&(Mt=v.stencil?e.DEPTH24_STENCIL8:e.DEPTH_COMPONENT24,bt=v.stencil?Fs:Ds,Pt=v.stencil?bo:fs);let Vt={colorFormat:e.RGBA8,depthFormat:Mt,scaleFactor:r};u=this.getBinding(),d=u.createProjectionLayer(Vt),s.updateRenderState({layers:[d]}),t.setPixelRatio(1),t.setSize(d.textureWidth,d.textureHeight,!1),b=new Ii(d.textureWidth,d.textureHeight,{format:ms,type:Di,depthTexture:new ar(d.textureWidth,d.textureHeight,Pt,void 0,void 0,void 0,void 0,void 0,void 0,bt),stencilBuffer:v.stencil,colorSpace:t.outputColorSpace,samples:v.antialias?4:0,resolveDepthBuffer:d.ignoreDepthValues===!1,resolveStencilBuffer:d.ignoreDepthValues===!1,storeMultisampledDepthBuffer:d.ignoreDepthValues===!1,storeMultisampledStencilBuffer:d.ignoreDepthValues===!1})}else{let bt={antialias:v.antialias,alpha:!0,depth:v.depth,stencil:v.stencil,framebufferScaleFactor:r};f=new XRWebGLLayer(s,e,bt),s.updateRenderState({baseLayer:f}),t.setPixelRatio(1),t.setSize(f.framebufferWidth,f.framebufferHeight,!1),b=new Ii(f.framebufferWidth,f.framebufferHeight,{format:ms,type:Di,colorSpace:t.outputColorSpace,stencilBuffer:v.stencil,resolveDepthBuffer:f.ignoreDepthValues===!1,resolveStencilBuffer:f.ignoreDepthValues===!1,storeMultisampledDepthBuffer:f.ignoreDepthValues===!1,storeMultisampledStencilBuffer:f.ignoreDepthValues===!1})}b.isXRRenderTarget=!0,this.setFoveation(l),c=null,o=await s.requestReferenceSpace(a),ft.setContext(s),ft.start(),n.isPresenting=!0,n.dispatchEvent({type:"sessionstart"})}},this.getEnvironmentBlendMode=function(){if(s!==null)return s.environmentBlendMode},this.getDepthTexture=function(){return m.getDepthTexture()};function st(Q){for(let xt=0;xt<Q.removed.length;xt++){let bt=Q.removed[xt],Pt=T.indexOf(bt);Pt>=0&&(T[Pt]=null,R[Pt].disconnect(bt))}for(let xt=0;xt<Q.added.length;xt++){let bt=Q.added[xt],Pt=T.indexOf(bt);if(Pt===-1){for(let Vt=0;Vt<R.length;Vt++)if(Vt>=T.length){T.push(bt),Pt=Vt;break}else if(T[Vt]===null){T[Vt]=bt,Pt=Vt;break}if(Pt===-1)break}let Mt=R[Pt];Mt&&Mt.connect(bt)}}function K(Q,xt){xt===null?Q.matrixWorld.copy(Q.matrix):Q.matrixWorld.multiplyMatrices(xt.matrixWorld,Q.matrix),Q.matrixWorldInverse.copy(Q.matrixWorld).invert()}this.updateCamera=function(Q){if(s===null)return;let xt=Q.near,bt=Q.far;m.texture!==null&&(m.depthNear>0&&(xt=m.depthNear),m.depthFar>0&&(bt=m.depthFar)),O.near=k.near=I.near=xt,O.far=k.far=I.far=bt,(G!==O.near||V!==O.far)&&(s.updateRenderState({depthNear:O.near,depthFar:O.far}),G=O.near,V=O.far),O.layers.mask=Q.layers.mask|6,I.layers.mask=O.layers.mask&-5,k.layers.mask=O.layers.mask&-3;let Pt=Q.parent,Mt=O.cameras;K(O,Pt);for(let Vt=0;Vt<Mt.length;Vt++)K(Mt[Vt],Pt);O.projectionMatrix.copy(I.projectionMatrix),O.projectionMatrixInverse.copy(I.projectionMatrixInverse),D===null&&Q.isPerspectiveCamera&&(D={camera:Q,fov:Q.fov,zoom:Q.zoom}),tt(Q,O,Pt)};function tt(Q,xt,bt){bt===null?Q.matrix.copy(xt.matrixWorld):(Q.matrix.copy(bt.matrixWorld),Q.matrix.invert(),Q.matrix.multiply(xt.matrixWorld)),Q.matrix.decompose(Q.position,Q.quaternion,Q.scale),Q.updateMatrixWorld(!0),Q.projectionMatrix.copy(xt.projectionMatrix),Q.projectionMatrixInverse.copy(xt.projectionMatrixInverse),Q.isPerspectiveCamera&&(Q.fov=Ra*2*Math.atan(1/Q.projectionMatrix.elements[5]),Q.zoom=1)}this.getCamera=function(){return O},this.getFoveation=function(){if(!(d===null&&f===null))return l},this.setFoveation=function(Q){l=Q,d!==null&&(d.fixedFoveation=Q),f!==null&&f.fixedFoveation!==void 0&&(f.fixedFoveation=Q)},this.hasDepthSensing=function(){return m.texture!==null},this.getDepthSensingMesh=function(){return m.getMesh(O)},this.getCameraTexture=function(Q){return g[Q]};let ht=null;function ut(Q,xt){if(h=xt.getViewerPose(c||o),p=xt,h!==null){let bt=h.views;f!==null&&(t.setRenderTargetFramebuffer(b,f.framebuffer),t.setRenderTarget(b));let Pt=!1;bt.length!==O.cameras.length&&(O.cameras.length=0,Pt=!0);for(let Yt=0;Yt<bt.length;Yt++){let ue=bt[Yt],fe=null;if(f!==null)fe=f.getViewport(ue);else{let St=u.getViewSubImage(d,ue);fe=St.viewport,Yt===0&&(t.setRenderTargetTextures(b,St.colorTexture,St.depthStencilTexture),t.setRenderTarget(b))}let rt=W[Yt];rt===void 0&&(rt=new ci,rt.layers.enable(Yt),rt.viewport=new nn,W[Yt]=rt),rt.matrix.fromArray(ue.transform.matrix),rt.matrix.decompose(rt.position,rt.quaternion,rt.scale),rt.projectionMatrix.fromArray(ue.projectionMatrix),rt.projectionMatrixInverse.copy(rt.projectionMatrix).invert(),rt.viewport.set(fe.x,fe.y,fe.width,fe.height),Yt===0&&(O.matrix.copy(rt.matrix),O.matrix.decompose(O.position,O.quaternion,O.scale)),Pt===!0&&O.cameras.push(rt)}let Mt=s.enabledFeatures;if(Mt&&Mt.includes("depth-sensing")&&s.depthUsage=="gpu-optimized"&&y){u=n.getBinding();let Yt=u.getDepthInformation(bt[0]);Yt&&Yt.isValid&&Yt.texture&&m.init(Yt,s.renderState)}if(Mt&&Mt.includes("camera-access")&&y){t.state.unbindTexture(),u=n.getBinding();for(let Yt=0;Yt<bt.length;Yt++){let ue=bt[Yt].camera;if(ue){let fe=g[ue];fe||(fe=new tc,g[ue]=fe);let rt=u.getCameraImage(ue);fe.sourceTexture=rt}}}}for(let bt=0;bt<R.length;bt++){let Pt=T[bt],Mt=R[bt];Pt!==null&&Mt!==void 0&&Mt.update(Pt,xt,c||o)}ht&&ht(Q,xt),xt.detectedPlanes&&n.dispatchEvent({type:"planesdetected",data:xt}),p=null}let ft=new mb;ft.setAnimationLoop(ut),this.setAnimationLoop=function(Q){ht=Q},this.dispose=function(){}}},w2=new en,Tb=new ge;Tb.set(-1,0,0,0,1,0,0,0,1);function T2(i,t){function e(m,g){m.matrixAutoUpdate===!0&&m.updateMatrix(),g.value.copy(m.matrix)}function n(m,g){g.color.getRGB(m.fogColor.value,Og(i)),g.isFog?(m.fogNear.value=g.near,m.fogFar.value=g.far):g.isFogExp2&&(m.fogDensity.value=g.density)}function s(m,g,v,E,b){g.isNodeMaterial?g.uniformsNeedUpdate=!1:g.isMeshBasicMaterial?r(m,g):g.isMeshLambertMaterial?(r(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshToonMaterial?(r(m,g),u(m,g)):g.isMeshPhongMaterial?(r(m,g),h(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshStandardMaterial?(r(m,g),d(m,g),g.isMeshPhysicalMaterial&&f(m,g,b)):g.isMeshMatcapMaterial?(r(m,g),p(m,g)):g.isMeshDepthMaterial?r(m,g):g.isMeshDistanceMaterial?(r(m,g),y(m,g)):g.isMeshNormalMaterial?r(m,g):g.isLineBasicMaterial?(o(m,g),g.isLineDashedMaterial&&a(m,g)):g.isPointsMaterial?l(m,g,v,E):g.isSpriteMaterial?c(m,g):g.isShadowMaterial?(m.color.value.copy(g.color),m.opacity.value=g.opacity):g.isShaderMaterial&&(g.uniformsNeedUpdate=!1)}function r(m,g){m.opacity.value=g.opacity,g.color&&m.diffuse.value.copy(g.color),g.emissive&&m.emissive.value.copy(g.emissive).multiplyScalar(g.emissiveIntensity),g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.bumpMap&&(m.bumpMap.value=g.bumpMap,e(g.bumpMap,m.bumpMapTransform),m.bumpScale.value=g.bumpScale,g.side===ui&&(m.bumpScale.value*=-1)),g.normalMap&&(m.normalMap.value=g.normalMap,e(g.normalMap,m.normalMapTransform),m.normalScale.value.copy(g.normalScale),g.side===ui&&m.normalScale.value.negate()),g.displacementMap&&(m.displacementMap.value=g.displacementMap,e(g.displacementMap,m.displacementMapTransform),m.displacementScale.value=g.displacementScale,m.displacementBias.value=g.displacementBias),g.emissiveMap&&(m.emissiveMap.value=g.emissiveMap,e(g.emissiveMap,m.emissiveMapTransform)),g.specularMap&&(m.specularMap.value=g.specularMap,e(g.specularMap,m.specularMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest);let v=t.get(g),E=v.envMap,b=v.envMapRotation;E&&(m.envMap.value=E,m.envMapRotation.value.setFromMatrix4(w2.makeRotationFromEuler(b)).transpose(),E.isCubeTexture&&E.isRenderTargetTexture===!1&&m.envMapRotation.value.premultiply(Tb),m.reflectivity.value=g.reflectivity,m.ior.value=g.ior,m.refractionRatio.value=g.refractionRatio),g.lightMap&&(m.lightMap.value=g.lightMap,m.lightMapIntensity.value=g.lightMapIntensity,e(g.lightMap,m.lightMapTransform)),g.aoMap&&(m.aoMap.value=g.aoMap,m.aoMapIntensity.value=g.aoMapIntensity,e(g.aoMap,m.aoMapTransform))}function o(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform))}function a(m,g){m.dashSize.value=g.dashSize,m.totalSize.value=g.dashSize+g.gapSize,m.scale.value=g.scale}function l(m,g,v,E){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.size.value=g.size*v,m.scale.value=E*.5,g.map&&(m.map.value=g.map,e(g.map,m.uvTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function c(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.rotation.value=g.rotation,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function h(m,g){m.specular.value.copy(g.specular),m.shininess.value=Math.max(g.shininess,1e-4)}function u(m,g){g.gradientMap&&(m.gradientMap.value=g.gradientMap)}function d(m,g){m.metalness.value=g.metalness,g.metalnessMap&&(m.metalnessMap.value=g.metalnessMap,e(g.metalnessMap,m.metalnessMapTransform)),m.roughness.value=g.roughness,g.roughnessMap&&(m.roughnessMap.value=g.roughnessMap,e(g.roughnessMap,m.roughnessMapTransform)),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)}function f(m,g,v){m.ior.value=g.ior,g.diffuseRoughness>0&&(m.diffuseRoughness.value=g.diffuseRoughness,g.diffuseRoughnessMap&&(m.diffuseRoughnessMap.value=g.diffuseRoughnessMap,e(g.diffuseRoughnessMap,m.diffuseRoughnessMapTransform))),g.sheen>0&&(m.sheenColor.value.copy(g.sheenColor).multiplyScalar(g.sheen),m.sheenRoughness.value=g.sheenRoughness,g.sheenColorMap&&(m.sheenColorMap.value=g.sheenColorMap,e(g.sheenColorMap,m.sheenColorMapTransform)),g.sheenRoughnessMap&&(m.sheenRoughnessMap.value=g.sheenRoughnessMap,e(g.sheenRoughnessMap,m.sheenRoughnessMapTransform))),g.clearcoat>0&&(m.clearcoat.value=g.clearcoat,m.clearcoatRoughness.value=g.clearcoatRoughness,g.clearcoatMap&&(m.clearcoatMap.value=g.clearcoatMap,e(g.clearcoatMap,m.clearcoatMapTransform)),g.clearcoatRoughnessMap&&(m.clearcoatRoughnessMap.value=g.clearcoatRoughnessMap,e(g.clearcoatRoughnessMap,m.clearcoatRoughnessMapTransform)),g.clearcoatNormalMap&&(m.clearcoatNormalMap.value=g.clearcoatNormalMap,e(g.clearcoatNormalMap,m.clearcoatNormalMapTransform),m.clearcoatNormalScale.value.copy(g.clearcoatNormalScale),g.side===ui&&m.clearcoatNormalScale.value.negate())),g.dispersion>0&&(m.dispersion.value=g.dispersion),g.retroreflectivity>0&&(m.retroreflectivity.value=g.retroreflectivity),g.iridescence>0&&(m.iridescence.value=g.iridescence,m.iridescenceIOR.value=g.iridescenceIOR,m.iridescenceThicknessMinimum.value=g.iridescenceThicknessMinimum,m.iridescenceThicknessMaximum.value=g.iridescenceThicknessMaximum,g.iridescenceMap&&(m.iridescenceMap.value=g.iridescenceMap,e(g.iridescenceMap,m.iridescenceMapTransform)),g.iridescenceThicknessMap&&(m.iridescenceThicknessMap.value=g.iridescenceThicknessMap,e(g.iridescenceThicknessMap,m.iridescenceThicknessMapTransform))),g.transmission>0&&(m.transmission.value=g.transmission,m.transmissionSamplerMap.value=v.texture,m.transmissionSamplerSize.value.set(v.width,v.height),g.transmissionMap&&(m.transmissionMap.value=g.transmissionMap,e(g.transmissionMap,m.transmissionMapTransform)),m.thickness.value=g.thickness,g.thicknessMap&&(m.thicknessMap.value=g.thicknessMap,e(g.thicknessMap,m.thicknessMapTransform)),m.attenuationDistance.value=g.attenuationDistance,m.attenuationColor.value.copy(g.attenuationColor)),g.anisotropy>0&&(m.anisotropyVector.value.set(g.anisotropy*Math.cos(g.anisotropyRotation),g.anisotropy*Math.sin(g.anisotropyRotation)),g.anisotropyMap&&(m.anisotropyMap.value=g.anisotropyMap,e(g.anisotropyMap,m.anisotropyMapTransform))),m.specularIntensity.value=g.specularIntensity,m.specularColor.value.copy(g.specularColor),g.specularColorMap&&(m.specularColorMap.value=g.specularColorMap,e(g.specularColorMap,m.specularColorMapTransform)),g.specularIntensityMap&&(m.specularIntensityMap.value=g.specularIntensityMap,e(g.specularIntensityMap,m.specularIntensityMapTransform))}function p(m,g){g.matcap&&(m.matcap.value=g.matcap)}function y(m,g){let v=t.get(g).light;m.referencePosition.value.setFromMatrixPosition(v.matrixWorld),m.nearDistance.value=v.shadow.camera.near,m.farDistance.value=v.shadow.camera.far}return{refreshFogUniforms:n,refreshMaterialUniforms:s}}function E2(i,t,e,n){let s={},r={};function o(v,E){let b=E.program;n.uniformBlockBinding(v,b,s[v.id])}function a(v,E){let b=s[v.id];b===void 0&&(p(v),b=l(v),s[v.id]=b,v.addEventListener("dispose",m));let R=E.program;n.updateUBOMapping(v,R);let T=t.render.frame;r[v.id]!==T&&(c(v),r[v.id]=T)}function l(v){let E=i.createBuffer(),b=v.__size,R=v.usage;return i.bindBuffer(i.UNIFORM_BUFFER,E),i.bufferData(i.UNIFORM_BUFFER,b,R),i.bindBuffer(i.UNIFORM_BUFFER,null),E}function c(v){let E=s[v.id],b=v.uniforms,R=v.__cache;i.bindBuffer(i.UNIFORM_BUFFER,E);for(let T=0,x=b.length;T<x;T++){let S=b[T];if(Array.isArray(S))for(let D=0,I=S.length;D<I;D++)h(S[D],T,D,R);else h(S,T,0,R)}i.bindBuffer(i.UNIFORM_BUFFER,null)}function h(v,E,b,R){if(d(v,E,b,R)===!0){let T=v.__offset,x=v.value;if(Array.isArray(x)){let S=0;for(let D=0;D<x.length;D++){let I=x[D],k=y(I,!0);u(I,v.__data,S),S+=k.storage/Float32Array.BYTES_PER_ELEMENT}}else u(x,v.__data,0);i.bufferSubData(i.UNIFORM_BUFFER,T,v.__data)}}function u(v,E,b){typeof v=="number"||typeof v=="boolean"?E[b]=v:v.isMatrix3?(E[b]=v.elements[0],E[b+1]=v.elements[1],E[b+2]=v.elements[2],E[b+3]=0,E[b+4]=v.elements[3],E[b+5]=v.elements[4],E[b+6]=v.elements[5],E[b+7]=0,E[b+8]=v.elements[6],E[b+9]=v.elements[7],E[b+10]=v.elements[8],E[b+11]=0):ArrayBuffer.isView(v)?E.set(v.subarray(0,E.length-b),b):v.toArray(E,b)}function d(v,E,b,R){let T=v.value,x=E+"_"+b;if(Array.isArray(T)){R[x]===void 0&&(R[x]=[]);let S=R[x],D=!1;for(let I=0;I<T.length;I++)f(T[I],S,I)===!0&&(D=!0);return D}return f(T,R,x)}function f(v,E,b){if(E[b]===void 0)return typeof v=="number"||typeof v=="boolean"?E[b]=v:ArrayBuffer.isView(v)?E[b]=v.slice():E[b]=v.clone(),!0;{let R=E[b];if(typeof v=="number"||typeof v=="boolean"){if(R!==v)return E[b]=v,!0}else{if(ArrayBuffer.isView(v))return!0;if(R.equals(v)===!1)return R.copy(v),!0}}return!1}function p(v){let E=v.uniforms,b=0,R=16;for(let x=0,S=E.length;x<S;x++){let D=Array.isArray(E[x])?E[x]:[E[x]];for(let I=0,k=D.length;I<k;I++){let W=D[I],O=Array.isArray(W.value)?W.value:[W.value],G=Array.isArray(E[x])||Array.isArray(W.value),V=b;for(let z=0,st=O.length;z<st;z++){let K=O[z],tt=y(K,G),ht=b%R,ut=ht%tt.boundary,ft=ht+ut;b+=ut,ft!==0&&R-ft<tt.storage&&(b+=R-ft),z===0&&(V=b),b+=tt.storage}let Y=W.type==="int"?Int32Array:W.type==="uint"?Uint32Array:Float32Array;W.__data=new Y((b-V)/Float32Array.BYTES_PER_ELEMENT),W.__offset=V}}let T=b%R;return T>0&&(b+=R-T),v.__size=b,v.__cache={},this}function y(v,E){let b={boundary:0,storage:0};return typeof v=="number"||typeof v=="boolean"?(b.boundary=4,b.storage=4):v.isVector2?(b.boundary=8,b.storage=8):v.isVector3||v.isColor?(b.boundary=16,b.storage=12):v.isVector4?(b.boundary=16,b.storage=16):v.isMatrix3?(b.boundary=16,b.storage=48):v.isMatrix4?(b.boundary=16,b.storage=64):v.isTexture?ce("WebGLRenderer: Texture samplers can not be part of an uniforms group."):ArrayBuffer.isView(v)?(b.boundary=16,b.storage=v.byteLength):ce("WebGLRenderer: Unsupported uniform value type.",v),E===!0&&(b.boundary=16,b.storage=Math.ceil(b.storage/16)*16),b}function m(v){let E=v.target;E.removeEventListener("dispose",m),i.deleteBuffer(s[E.id]),delete s[E.id],delete r[E.id]}function g(){for(let v in s)i.deleteBuffer(s[v]);s={},r={}}return{bind:o,update:a,dispose:g}}var A2=new Uint16Array([12469,15057,12620,14925,13266,14620,13807,14376,14323,13990,14545,13625,14713,13328,14840,12882,14931,12528,14996,12233,15039,11829,15066,11525,15080,11295,15085,10976,15082,10705,15073,10495,13880,14564,13898,14542,13977,14430,14158,14124,14393,13732,14556,13410,14702,12996,14814,12596,14891,12291,14937,11834,14957,11489,14958,11194,14943,10803,14921,10506,14893,10278,14858,9960,14484,14039,14487,14025,14499,13941,14524,13740,14574,13468,14654,13106,14743,12678,14818,12344,14867,11893,14889,11509,14893,11180,14881,10751,14852,10428,14812,10128,14765,9754,14712,9466,14764,13480,14764,13475,14766,13440,14766,13347,14769,13070,14786,12713,14816,12387,14844,11957,14860,11549,14868,11215,14855,10751,14825,10403,14782,10044,14729,9651,14666,9352,14599,9029,14967,12835,14966,12831,14963,12804,14954,12723,14936,12564,14917,12347,14900,11958,14886,11569,14878,11247,14859,10765,14828,10401,14784,10011,14727,9600,14660,9289,14586,8893,14508,8533,15111,12234,15110,12234,15104,12216,15092,12156,15067,12010,15028,11776,14981,11500,14942,11205,14902,10752,14861,10393,14812,9991,14752,9570,14682,9252,14603,8808,14519,8445,14431,8145,15209,11449,15208,11451,15202,11451,15190,11438,15163,11384,15117,11274,15055,10979,14994,10648,14932,10343,14871,9936,14803,9532,14729,9218,14645,8742,14556,8381,14461,8020,14365,7603,15273,10603,15272,10607,15267,10619,15256,10631,15231,10614,15182,10535,15118,10389,15042,10167,14963,9787,14883,9447,14800,9115,14710,8665,14615,8318,14514,7911,14411,7507,14279,7198,15314,9675,15313,9683,15309,9712,15298,9759,15277,9797,15229,9773,15166,9668,15084,9487,14995,9274,14898,8910,14800,8539,14697,8234,14590,7790,14479,7409,14367,7067,14178,6621,15337,8619,15337,8631,15333,8677,15325,8769,15305,8871,15264,8940,15202,8909,15119,8775,15022,8565,14916,8328,14804,8009,14688,7614,14569,7287,14448,6888,14321,6483,14088,6171,15350,7402,15350,7419,15347,7480,15340,7613,15322,7804,15287,7973,15229,8057,15148,8012,15046,7846,14933,7611,14810,7357,14682,7069,14552,6656,14421,6316,14251,5948,14007,5528,15356,5942,15356,5977,15353,6119,15348,6294,15332,6551,15302,6824,15249,7044,15171,7122,15070,7050,14949,6861,14818,6611,14679,6349,14538,6067,14398,5651,14189,5311,13935,4958,15359,4123,15359,4153,15356,4296,15353,4646,15338,5160,15311,5508,15263,5829,15188,6042,15088,6094,14966,6001,14826,5796,14678,5543,14527,5287,14377,4985,14133,4586,13869,4257,15360,1563,15360,1642,15358,2076,15354,2636,15341,3350,15317,4019,15273,4429,15203,4732,15105,4911,14981,4932,14836,4818,14679,4621,14517,4386,14359,4156,14083,3795,13808,3437,15360,122,15360,137,15358,285,15355,636,15344,1274,15322,2177,15281,2765,15215,3223,15120,3451,14995,3569,14846,3567,14681,3466,14511,3305,14344,3121,14037,2800,13753,2467,15360,0,15360,1,15359,21,15355,89,15346,253,15325,479,15287,796,15225,1148,15133,1492,15008,1749,14856,1882,14685,1886,14506,1783,14324,1608,13996,1398,13702,1183]),Bs=null;function C2(){return Bs===null&&(Bs=new Da(A2,16,16,Fr,ps),Bs.name="DFG_LUT",Bs.minFilter=wn,Bs.magFilter=wn,Bs.wrapS=Ls,Bs.wrapT=Ls,Bs.generateMipmaps=!1,Bs.needsUpdate=!0),Bs}var Jd=class{constructor(t={}){let{canvas:e=N_(),context:n=null,depth:s=!0,stencil:r=!1,alpha:o=!1,antialias:a=!1,premultipliedAlpha:l=!0,preserveDrawingBuffer:c=!1,powerPreference:h="default",failIfMajorPerformanceCaveat:u=!1,reversedDepthBuffer:d=!1,outputBufferType:f=Di}=t;this.isWebGLRenderer=!0;let p;if(n!==null){if(typeof WebGLRenderingContext<"u"&&n instanceof WebGLRenderingContext)throw new Error("THREE.WebGLRenderer: WebGL 1 is not supported since r163.");p=n.getContextAttributes().alpha}else p=o;let y=f,m=new Set([md,pd,fd]),g=new Set([Di,fs,Ga,bo,ud,dd]),v=new Uint32Array(4),E=new Int32Array(4),b={textures:[],min:[],max:[],resolution:[],intensity:[]},R=null,T=null,x=[],S=[],D=null;this.domElement=e,this.debug={checkShaderErrors:!0,diagnostics:{keywords:!1},onShaderError:null},this.autoClear=!0,this.autoClearColor=!0,this.autoClearDepth=!0,this.autoClearStencil=!0,this.sortObjects=!0,this.clippingPlanes=[],this.localClippingEnabled=!1,this.toneMapping=Us,this.toneMappingExposure=1,this.transmissionResolutionScale=1;let I=this,k=!1,W=null,O=null,G=null,V=null;this._outputColorSpace=li;let Y=0,z=0,st=null,K=-1,tt=null,ht=new nn,ut=new nn,ft=null,Q=new Le(0),xt=0,bt=e.width,Pt=e.height,Mt=1,Vt=null,he=null,Yt=new nn(0,0,bt,Pt),ue=new nn(0,0,bt,Pt),fe=!1,rt=new po,St=new Fu,yt=!1,Bt=!1,Ct=new en,re=new B,Ft=new nn,ye={background:null,fog:null,environment:null,overrideMaterial:null,isScene:!0},me=!1;function be(){return st===null?Mt:1}let U=n;function wt(C,H){return e.getContext(C,H)}let qt,pe,vt,Ge,Zt,ie,P,w,X,ct,ot,Tt,Et,et,it,gt,Gt,F,nt,dt,_t,kt,Nt;try{let C={alpha:!0,depth:s,stencil:r,antialias:a,premultipliedAlpha:l,preserveDrawingBuffer:c,powerPreference:h,failIfMajorPerformanceCaveat:u};if("setAttribute"in e&&e.setAttribute("data-engine",`three.js r${"188"}`),e.addEventListener("webglcontextlost",oe,!1),e.addEventListener("webglcontextrestored",$t,!1),e.addEventListener("webglcontextcreationerror",Lt,!1),U===null){let H="webgl2";if(U=wt(H,C),U===null)throw wt(H)?new Error("THREE.WebGLRenderer: Error creating WebGL context with your selected attributes."):new Error("THREE.WebGLRenderer: Error creating WebGL context.")}te()}catch(C){throw e.removeEventListener("webglcontextlost",oe,!1),e.removeEventListener("webglcontextrestored",$t,!1),e.removeEventListener("webglcontextcreationerror",Lt,!1),le("WebGLRenderer: "+C.message),C}function te(){qt=new BR(U),qt.init(),_t=new b2(U,qt),pe=new CR(U,qt,t,_t),vt=new v2(U,qt),pe.reversedDepthBuffer&&d&&vt.buffers.depth.setReversed(!0),O=U.createFramebuffer(),G=U.createFramebuffer(),V=U.createFramebuffer(),Ge=new GR(U),Zt=new r2,ie=new _2(U,qt,vt,Zt,pe,_t,Ge),P=new FR(I),w=new HE(U),kt=new ER(U,w),X=new zR(U,w,Ge,kt),ct=new WR(U,X,w,kt,Ge),F=new VR(U,pe,ie),it=new RR(Zt),ot=new s2(I,P,qt,pe,kt,it),Tt=new T2(I,Zt),Et=new a2,et=new f2(qt),Gt=new TR(I,P,vt,ct,p,l),gt=new x2(I,ct,pe),Nt=new E2(U,Ge,pe,vt),nt=new AR(U,qt,Ge),dt=new HR(U,qt,Ge),Ge.programs=ot.programs,I.capabilities=pe,I.extensions=qt,I.properties=Zt,I.renderLists=Et,I.shadowMap=gt,I.state=vt,I.info=Ge}y!==Di&&(D=new XR(y,e.width,e.height,a,s,r));let at=new Kg(I,U);this.xr=at,this.getContext=function(){return U},this.getContextAttributes=function(){return U.getContextAttributes()},this.forceContextLoss=function(){let C=qt.get("WEBGL_lose_context");C&&C.loseContext()},this.forceContextRestore=function(){let C=qt.get("WEBGL_lose_context");C&&C.restoreContext()},this.getPixelRatio=function(){return Mt},this.setPixelRatio=function(C){C===void 0||C===Mt||(Mt=C,this.setSize(bt,Pt,!1))},this.getSize=function(C){return C.set(bt,Pt)},this.setSize=function(C,H,J=!0){if(at.isPresenting){ce("WebGLRenderer: Can't change size while VR device is presenting.");return}bt=C,Pt=H,e.width=Math.floor(C*Mt),e.height=Math.floor(H*Mt),J===!0&&(e.style.width=C+"px",e.style.height=H+"px"),D!==null&&D.setSize(e.width,e.height),this.setViewport(0,0,C,H)},this.getDrawingBufferSize=function(C){return C.set(bt*Mt,Pt*Mt).floor()},this.setDrawingBufferSize=function(C,H,J){bt=C,Pt=H,Mt=J,e.width=Math.floor(C*J),e.height=Math.floor(H*J),D!==null&&D.setSize(e.width,e.height),this.setViewport(0,0,C,H)},this.setEffects=function(C){if(y===Di){le("WebGLRenderer: setEffects() requires outputBufferType set to HalfFloatType or FloatType.");return}if(C){for(let H=0;H<C.length;H++)if(C[H].isOutputPass===!0){ce("WebGLRenderer: OutputPass is not needed in setEffects(). Tone mapping and color space conversion are applied automatically.");break}}D.setEffects(C||[])},this.getCurrentViewport=function(C){return C.copy(ht)},this.getViewport=function(C){return C.copy(Yt)},this.setViewport=function(C,H,J,q){C.isVector4?Yt.set(C.x,C.y,C.z,C.w):Yt.set(C,H,J,q),vt.viewport(ht.copy(Yt).multiplyScalar(be()).round())},this.getScissor=function(C){return C.copy(ue)},this.setScissor=function(C,H,J,q){C.isVector4?ue.set(C.x,C.y,C.z,C.w):ue.set(C,H,J,q),vt.scissor(ut.copy(ue).multiplyScalar(be()).round())},this.getScissorTest=function(){return fe},this.setScissorTest=function(C){vt.setScissorTest(fe=C)},this.setOpaqueSort=function(C){Vt=C},this.setTransparentSort=function(C){he=C},this.getClearColor=function(C){return C.copy(Gt.getClearColor())},this.setClearColor=function(){Gt.setClearColor(...arguments)},this.getClearAlpha=function(){return Gt.getClearAlpha()},this.setClearAlpha=function(){Gt.setClearAlpha(...arguments)},this.clear=function(C=!0,H=!0,J=!0){let q=0;if(C){let Z=!1;if(st!==null){let Rt=st.texture.format;Z=m.has(Rt)}if(Z){let Rt=st.texture.type,Dt=g.has(Rt),It=Gt.getClearColor(),Ot=Gt.getClearAlpha(),Jt=It.r,ae=It.g,Ee=It.b;Dt?(v[0]=Jt,v[1]=ae,v[2]=Ee,v[3]=Ot,U.clearBufferuiv(U.COLOR,0,v)):(E[0]=Jt,E[1]=ae,E[2]=Ee,E[3]=Ot,U.clearBufferiv(U.COLOR,0,E))}else q|=U.COLOR_BUFFER_BIT}H&&(q|=U.DEPTH_BUFFER_BIT,this.state.buffers.depth.setMask(!0)),J&&(q|=U.STENCIL_BUFFER_BIT,this.state.buffers.stencil.setMask(4294967295)),q!==0&&U.clear(q)},this.clearColor=function(){this.clear(!0,!1,!1)},this.clearDepth=function(){this.clear(!1,!0,!1)},this.clearStencil=function(){this.clear(!1,!1,!0)},this.setNodesHandler=function(C){C.setRenderer(this),W=C},this.dispose=function(){e.removeEventListener("webglcontextlost",oe,!1),e.removeEventListener("webglcontextrestored",$t,!1),e.removeEventListener("webglcontextcreationerror",Lt,!1),D!==null&&D.dispose(),Gt.dispose(),Et.dispose(),et.dispose(),ie.dispose(),Zt.dispose(),P.dispose(),ct.dispose(),X.dispose(),kt.dispose(),Nt.dispose(),ot.dispose(),at.dispose(),at.removeEventListener("sessionstart",th),at.removeEventListener("sessionend",vs),Ws.stop()};function oe(C){C.preventDefault(),Lg("WebGLRenderer: Context Lost."),k=!0}function $t(){Lg("WebGLRenderer: Context Restored."),k=!1;let C=Ge.autoReset,H=gt.enabled,J=gt.autoUpdate,q=gt.needsUpdate,Z=gt.type;te(),Ge.autoReset=C,gt.enabled=H,gt.autoUpdate=J,gt.needsUpdate=q,gt.type=Z}function Lt(C){le("WebGLRenderer: A WebGL context could not be created. Reason: ",C.statusMessage)}function se(C){let H=C.target;H.removeEventListener("dispose",se),Ke(H)}function Ke(C){Bn(C),Zt.remove(C)}function Bn(C){let H=Zt.get(C).programs;H!==void 0&&(H.forEach(function(J){ot.releaseProgram(J)}),(C.isShaderMaterial||C.isNodeMaterial)&&ot.releaseShaderCache(C))}this.renderBufferDirect=function(C,H,J,q,Z,Rt){H===null&&(H=ye);let Dt=Z.isMesh&&Z.matrixWorld.determinantAffine()<0,It=dl(C,H,J,q,Z);vt.setMaterial(q,Dt);let Ot=J.index,Jt=1;if(q.wireframe===!0){if(Ot=X.getWireframeAttribute(J),Ot===void 0)return;Jt=2}let ae=J.drawRange,Ee=J.attributes.position,Kt=ae.start*Jt,Se=(ae.start+ae.count)*Jt;Rt!==null&&(Kt=Math.max(Kt,Rt.start*Jt),Se=Math.min(Se,(Rt.start+Rt.count)*Jt)),Ot!==null?(Kt=Math.max(Kt,0),Se=Math.min(Se,Ot.count)):Ee!=null&&(Kt=Math.max(Kt,0),Se=Math.min(Se,Ee.count));let sn=Se-Kt;if(sn<0||sn===1/0)return;kt.setup(Z,q,It,J,Ot);let Xe,qe=nt;if(Ot!==null&&(Xe=w.get(Ot),qe=dt,qe.setIndex(Xe)),Z.isMesh)q.wireframe===!0?(vt.setLineWidth(q.wireframeLinewidth*be()),qe.setMode(U.LINES)):qe.setMode(U.TRIANGLES);else if(Z.isLine){let Pn=q.linewidth;Pn===void 0&&(Pn=1),vt.setLineWidth(Pn*be()),Z.isLineSegments?qe.setMode(U.LINES):Z.isLineLoop?qe.setMode(U.LINE_LOOP):qe.setMode(U.LINE_STRIP)}else Z.isPoints?qe.setMode(U.POINTS):Z.isSprite&&qe.setMode(U.TRIANGLES);if(Z.isBatchedMesh)if(qt.get("WEBGL_multi_draw"))qe.renderMultiDraw(Z._multiDrawStarts,Z._multiDrawCounts,Z._multiDrawCount);else{let Pn=Z._multiDrawStarts,Wt=Z._multiDrawCounts,Tn=Z._multiDrawCount,Pe=Ot?w.get(Ot).bytesPerElement:1,Xs=Zt.get(q).currentProgram.getUniforms();for(let En=0;En<Tn;En++)Xs.setValue(U,"_gl_DrawID",En),qe.render(Pn[En]/Pe,Wt[En])}else if(Z.isInstancedMesh)qe.renderInstances(Kt,sn,Z.count);else if(J.isInstancedBufferGeometry){let Pn=J._maxInstanceCount!==void 0?J._maxInstanceCount:1/0,Wt=Math.min(J.instanceCount,Pn);qe.renderInstances(Kt,sn,Wt)}else qe.render(Kt,sn)};function cl(C,H,J,q){W!==null&&C.isNodeMaterial&&W.setObject(q,C),yt===!0&&it.setState(C,J,!1),C.transparent===!0&&C.side===ti&&C.forceSinglePass===!1?(C.side=ui,C.needsUpdate=!0,_s(C,H,q),C.side=Or,C.needsUpdate=!0,_s(C,H,q),C.side=ti):_s(C,H,q)}this.compile=function(C,H,J=null){J===null&&(J=C),W!==null&&W.renderStart(C,H,J),T=et.get(J),T.init(H),S.push(T),J.traverseVisible(function(Z){Z.isLight&&Z.layers.test(H.layers)&&(T.pushLight(Z),Z.castShadow&&T.pushShadow(Z))}),C!==J&&C.traverseVisible(function(Z){Z.isLight&&Z.layers.test(H.layers)&&(T.pushLight(Z),Z.castShadow&&T.pushShadow(Z))}),T.setupLights(),W!==null&&W.updateLights(T.state.lightsArray),Bt=this.localClippingEnabled,yt=it.init(this.clippingPlanes,Bt),yt===!0&&it.setGlobalState(this.clippingPlanes,H),W!==null&&gt.render(T.state.shadowsArray,J,H);let q=new Set;return C.traverse(function(Z){if(!(Z.isMesh||Z.isPoints||Z.isLine||Z.isSprite))return;let Rt=Z.material;if(Rt)if(Array.isArray(Rt))for(let Dt=0;Dt<Rt.length;Dt++){let It=Rt[Dt];cl(It,J,H,Z),q.add(It)}else cl(Rt,J,H,Z),q.add(Rt)}),T=S.pop(),W!==null&&W.renderEnd(),q},this.compileAsync=function(C,H,J=null){let q=this.compile(C,H,J);return new Promise(Z=>{function Rt(){if(q.forEach(function(Dt){let Ot=Zt.get(Dt).currentProgram;(Ot===void 0||Ot.isReady())&&q.delete(Dt)}),q.size===0){Z(C);return}setTimeout(Rt,10)}qt.get("KHR_parallel_shader_compile")!==null?Rt():setTimeout(Rt,10)})};let Do=null;function pp(C){Do&&Do(C)}function th(){Ws.stop()}function vs(){Ws.start()}let Ws=new mb;Ws.setAnimationLoop(pp),typeof self<"u"&&Ws.setContext(self),this.setAnimationLoop=function(C){Do=C,at.setAnimationLoop(C),C===null?Ws.stop():Ws.start()},at.addEventListener("sessionstart",th),at.addEventListener("sessionend",vs),this.render=function(C,H){if(H!==void 0&&H.isCamera!==!0){le("WebGLRenderer.render: camera is not an instance of THREE.Camera.");return}if(k===!0)return;W!==null&&W.renderStart(C,H);let J=at.enabled===!0&&at.isPresenting===!0,q=D!==null&&(st===null||J)&&D.begin(I,st);if(C.matrixWorldAutoUpdate===!0&&C.updateMatrixWorld(),H.parent===null&&H.matrixWorldAutoUpdate===!0&&H.updateMatrixWorld(),at.enabled===!0&&at.isPresenting===!0&&(D===null||D.isCompositing()===!1)&&(at.cameraAutoUpdate===!0&&at.updateCamera(H),H=at.getCamera()),C.isScene===!0&&C.onBeforeRender(I,C,H,st),T=et.get(C,S.length),T.init(H),T.state.textureUnits=ie.getTextureUnits(),S.push(T),Ct.multiplyMatrices(H.projectionMatrix,H.matrixWorldInverse),H.isArrayCamera?St.setFromArrayCamera(H):rt.setFromProjectionMatrix(Ct,qi,H.reversedDepth),Bt=this.localClippingEnabled,yt=it.init(this.clippingPlanes,Bt),R=Et.get(C,x.length),R.init(),x.push(R),this.info.render.frame++,at.enabled===!0&&at.isPresenting===!0){let Dt=I.xr.getDepthSensingMesh();Dt!==null&&$s(Dt,H,-1/0,I.sortObjects)}$s(C,H,0,I.sortObjects),R.finish(),W!==null&&W.updateLights(T.state.lightsArray),I.sortObjects===!0&&R.sort(Vt,he),me=at.enabled===!1||at.isPresenting===!1||at.hasDepthSensing()===!1,me&&Gt.addToRenderList(R,C),this.info.autoReset===!0&&this.info.reset(),yt===!0&&it.beginShadows();let Z=T.state.shadowsArray;if(gt.render(Z,C,H),yt===!0&&it.endShadows(),(q&&D.hasRenderPass())===!1){let Dt=R.opaque,It=R.transmissive;if(T.setupLights(),H.isArrayCamera){let Ot=H.cameras;if(It.length>0)for(let Jt=0,ae=Ot.length;Jt<ae;Jt++){let Ee=Ot[Jt];Zi(Dt,It,C,Ee)}me&&Gt.render(C);for(let Jt=0,ae=Ot.length;Jt<ae;Jt++){let Ee=Ot[Jt];hl(R,C,Ee,Ee.viewport)}}else It.length>0&&Zi(Dt,It,C,H),me&&Gt.render(C),hl(R,C,H)}st!==null&&z===0&&(ie.updateMultisampleRenderTarget(st),ie.updateRenderTargetMipmap(st)),q&&D.end(I),C.isScene===!0&&C.onAfterRender(I,C,H),kt.resetDefaultState(),K=-1,tt=null,S.pop(),S.length>0?(T=S[S.length-1],ie.setTextureUnits(T.state.textureUnits),yt===!0&&it.setGlobalState(I.clippingPlanes,T.state.camera)):T=null,x.pop(),x.length>0?R=x[x.length-1]:R=null,W!==null&&W.renderEnd()};function $s(C,H,J,q){if(C.visible===!1)return;if(C.layers.test(H.layers)){if(C.isGroup)J=C.renderOrder;else if(C.isLOD)C.autoUpdate===!0&&C.update(H);else if(C.isLight)T.pushLight(C),C.castShadow&&T.pushShadow(C);else if(C.isSprite){let Dt=H.isArrayCamera?St:rt;if(!C.frustumCulled||C.intersectsFrustum(Dt)){q&&Ft.setFromMatrixPosition(C.matrixWorld).applyMatrix4(Ct);let It=ct.update(C),Ot=C.material;Ot.visible&&R.push(C,It,Ot,J,Ft.z,null,H)}}else if(C.isMesh||C.isLine||C.isPoints){let Dt=H.isArrayCamera?St:rt;if(!C.frustumCulled||C.intersectsFrustum(Dt)){let It=ct.update(C),Ot=C.material;if(q&&(C.boundingSphere!==void 0?(C.boundingSphere===null&&C.computeBoundingSphere(),Ft.copy(C.boundingSphere.center)):(It.boundingSphere===null&&It.computeBoundingSphere(),Ft.copy(It.boundingSphere.center)),Ft.applyMatrix4(C.matrixWorld).applyMatrix4(Ct)),Array.isArray(Ot)){let Jt=It.groups;for(let ae=0,Ee=Jt.length;ae<Ee;ae++){let Kt=Jt[ae],Se=Ot[Kt.materialIndex];Se&&Se.visible&&R.push(C,It,Se,J,Ft.z,Kt,H)}}else Ot.visible&&R.push(C,It,Ot,J,Ft.z,null,H)}}}let Rt=C.children;for(let Dt=0,It=Rt.length;Dt<It;Dt++)$s(Rt[Dt],H,J,q)}function hl(C,H,J,q){let{opaque:Z,transmissive:Rt,transparent:Dt}=C;T.setupLightsView(J),yt===!0&&it.setGlobalState(I.clippingPlanes,J),q&&vt.viewport(ht.copy(q)),Z.length>0&&gn(Z,H,J),Rt.length>0&&gn(Rt,H,J),Dt.length>0&&gn(Dt,H,J),vt.buffers.depth.setTest(!0),vt.buffers.depth.setMask(!0),vt.buffers.color.setMask(!0),vt.setPolygonOffset(!1)}function Zi(C,H,J,q){if((J.isScene===!0?J.overrideMaterial:null)!==null)return;if(T.state.transmissionRenderTarget[q.id]===void 0){let Kt=qt.has("EXT_color_buffer_half_float")||qt.has("EXT_color_buffer_float");T.state.transmissionRenderTarget[q.id]=new Ii(1,1,{generateMipmaps:!0,type:Kt?ps:Di,minFilter:_o,samples:Math.max(4,pe.samples),stencilBuffer:r,resolveDepthBuffer:!1,resolveStencilBuffer:!1,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,colorSpace:Ae.workingColorSpace})}let Rt=T.state.transmissionRenderTarget[q.id],Dt=q.viewport||ht;Rt.setSize(Dt.z*I.transmissionResolutionScale,Dt.w*I.transmissionResolutionScale);let It=I.getRenderTarget(),Ot=I.getActiveCubeFace(),Jt=I.getActiveMipmapLevel();I.setRenderTarget(Rt),I.getClearColor(Q),xt=I.getClearAlpha(),xt<1&&I.setClearColor(16777215,.5),I.clear(),me&&Gt.render(J);let ae=I.toneMapping;I.toneMapping=Us;let Ee=q.viewport;if(q.viewport!==void 0&&(q.viewport=void 0),T.setupLightsView(q),yt===!0&&it.setGlobalState(I.clippingPlanes,q),gn(C,J,q),ie.updateMultisampleRenderTarget(Rt),ie.updateRenderTargetMipmap(Rt),qt.has("WEBGL_multisampled_render_to_texture")===!1){let Kt=!1;for(let Se=0,sn=H.length;Se<sn;Se++){let Xe=H[Se],{object:qe,geometry:Pn,material:Wt,group:Tn}=Xe;if(Wt.side===ti&&qe.layers.test(q.layers)){let Pe=Wt.side;Wt.side=ui,Wt.needsUpdate=!0,_n(qe,J,q,Pn,Wt,Tn),Wt.side=Pe,Wt.needsUpdate=!0,Kt=!0}}Kt===!0&&(ie.updateMultisampleRenderTarget(Rt),ie.updateRenderTargetMipmap(Rt))}I.setRenderTarget(It,Ot,Jt),I.setClearColor(Q,xt),Ee!==void 0&&(q.viewport=Ee),I.toneMapping=ae}function gn(C,H,J){let q=H.isScene===!0?H.overrideMaterial:null;for(let Z=0,Rt=C.length;Z<Rt;Z++){let Dt=C[Z],{object:It,geometry:Ot,group:Jt}=Dt,ae=Dt.material;ae.allowOverride===!0&&q!==null&&(ae=q),It.layers.test(J.layers)&&_n(It,H,J,Ot,ae,Jt)}}function _n(C,H,J,q,Z,Rt){W!==null&&Z.isNodeMaterial&&W.setObject(C,Z),C.onBeforeRender(I,H,J,q,Z,Rt),C.modelViewMatrix.multiplyMatrices(J.matrixWorldInverse,C.matrixWorld),C.normalMatrix.getNormalMatrix(C.modelViewMatrix),Z.onBeforeRender(I,H,J,q,C,Rt),Z.transparent===!0&&Z.side===ti&&Z.forceSinglePass===!1?(Z.side=ui,Z.needsUpdate=!0,I.renderBufferDirect(J,H,q,Z,C,Rt),Z.side=Or,Z.needsUpdate=!0,I.renderBufferDirect(J,H,q,Z,C,Rt),Z.side=ti):I.renderBufferDirect(J,H,q,Z,C,Rt),C.onAfterRender(I,H,J,q,Z,Rt)}function bn(C){let H=0;for(let J of C)J.texture!==null&&H++;return H}function _s(C,H,J){H.isScene!==!0&&(H=ye);let q=Zt.get(C),Z=T.state.lights,Rt=T.state.shadowsArray,Dt=Z.state.version,It=ot.getParameters(C,Z.state,Rt,H,J,T.state.lightProbeGridArray),Ot=ot.getProgramCacheKey(It),Jt=q.programs;q.environment=C.isMeshStandardMaterial||C.isMeshLambertMaterial||C.isMeshPhongMaterial?H.environment:null,q.fog=H.fog;let ae=C.isMeshStandardMaterial||C.isMeshLambertMaterial&&!C.envMap||C.isMeshPhongMaterial&&!C.envMap;q.envMap=P.get(C.envMap||q.environment,ae),q.envMapRotation=q.environment!==null&&C.envMap===null?H.environmentRotation:C.envMapRotation,Jt===void 0&&(C.addEventListener("dispose",se),Jt=new Map,q.programs=Jt,q.programVariants=new Map);let Ee=Jt.get(Ot);if(Ee!==void 0){if(q.currentProgram===Ee&&q.lightsStateVersion===Dt)return ul(C,It),Ee}else It.uniforms=ot.getUniforms(C),W!==null&&C.isNodeMaterial&&W.build(C,J,It),C.onBeforeCompile(It,I),Ee=ot.acquireProgram(It,Ot),Jt.set(Ot,Ee),q.uniforms=It.uniforms;let Kt=q.uniforms;return(!C.isShaderMaterial&&!C.isRawShaderMaterial||C.clipping===!0)&&(Kt.clippingPlanes=it.uniform),ul(C,It),q.needsLights=pr(C),q.lightsStateVersion=Dt,q.needsLights&&(Kt.ambientLightColor.value=Z.state.ambient,Kt.sunLights.value=Z.state.sun,Kt.sunLightShadows.value=Z.state.sunShadow,Kt.directionalLights.value=Z.state.directional,Kt.directionalLightShadows.value=Z.state.directionalShadow,Kt.spotLights.value=Z.state.spot,Kt.spotLightShadows.value=Z.state.spotShadow,Kt.rectAreaLights.value=Z.state.rectArea,Kt.ltc_1.value=Z.state.rectAreaLTC1,Kt.ltc_2.value=Z.state.rectAreaLTC2,Kt.pointLights.value=Z.state.point,Kt.pointLightShadows.value=Z.state.pointShadow,Kt.hemisphereLights.value=Z.state.hemi,Kt.sunShadowMatrix.value=Z.state.sunShadowMatrix,Kt.sunShadowCascade.value=Z.state.sunShadowCascade,Kt.directionalShadowMatrix.value=Z.state.directionalShadowMatrix,Kt.spotLightMatrix.value=Z.state.spotLightMatrix,Kt.spotLightMap.value=Z.state.spotLightMap,Kt.pointShadowMatrix.value=Z.state.pointShadowMatrix),q.numLightProbeGrids=bn(T.state.lightProbeGridArray),q.currentProgram=Ee,q.uniformsList=null,Ee}function gi(C,H,J,q,Z){let Rt=Zt.get(C),Dt=Rt.currentProgram.id+","+q+","+Z,It=Rt.programVariants.get(Dt);return It===void 0?(It=_s(C,H,J),Rt.programVariants.set(Dt,It)):(Rt.currentProgram=It,Rt.uniformsList=null,Rt.outputColorSpace=q,Rt.toneMapping=Z),It}function fr(C){if(C.uniformsList===null){let H=C.currentProgram.getUniforms();C.uniformsList=Va.seqWithValue(H.seq,C.uniforms)}return C.uniformsList}function ul(C,H){let J=Zt.get(C);J.outputColorSpace=H.outputColorSpace,J.batching=H.batching,J.batchingColor=H.batchingColor,J.instancing=H.instancing,J.instancingColor=H.instancingColor,J.instancingMorph=H.instancingMorph,J.skinning=H.skinning,J.morphTargets=H.morphTargets,J.morphNormals=H.morphNormals,J.morphColors=H.morphColors,J.morphTargetsCount=H.morphTargetsCount,J.numClippingPlanes=H.numClippingPlanes,J.numIntersection=H.numClipIntersection,J.vertexAlphas=H.vertexAlphas,J.vertexTangents=H.vertexTangents,J.toneMapping=H.toneMapping}function dl(C,H,J,q,Z){H.isScene!==!0&&(H=ye),ie.resetTextureUnits();let Rt=H.fog,Dt=q.isMeshStandardMaterial||q.isMeshLambertMaterial||q.isMeshPhongMaterial?H.environment:null,It=st===null?I.outputColorSpace:st.isXRRenderTarget===!0?st.texture.colorSpace:Ae.workingColorSpace,Ot=q.isMeshStandardMaterial||q.isMeshLambertMaterial&&!q.envMap||q.isMeshPhongMaterial&&!q.envMap,Jt=P.get(q.envMap||Dt,Ot),ae=q.vertexColors===!0&&!!J.attributes.color&&J.attributes.color.itemSize===4,Ee=!!J.attributes.tangent&&(!!q.normalMap||q.anisotropy>0),Kt=!!J.morphAttributes.position,Se=!!J.morphAttributes.normal,sn=!!J.morphAttributes.color,Xe=Us;q.toneMapped&&(st===null||st.isXRRenderTarget===!0)&&(Xe=I.toneMapping);let qe=J.morphAttributes.position||J.morphAttributes.normal||J.morphAttributes.color,Pn=qe!==void 0?qe.length:0,Wt=Zt.get(q),Tn=T.state.lights;if(yt===!0&&(Bt===!0||C!==tt)){let Oe=C===tt&&q.id===K;it.setState(q,C,Oe)}let Pe=!1,Xs=!1;q.version===Wt.__version?Wt.needsLights&&Wt.lightsStateVersion!==Tn.state.version||Z.isBatchedMesh&&Wt.batching===!1||!Z.isBatchedMesh&&Wt.batching===!0||Z.isBatchedMesh&&Wt.batchingColor===!0&&Z._colorsTexture===null||Z.isBatchedMesh&&Wt.batchingColor===!1&&Z._colorsTexture!==null||Z.isInstancedMesh&&Wt.instancing===!1||!Z.isInstancedMesh&&Wt.instancing===!0||Z.isSkinnedMesh&&Wt.skinning===!1||!Z.isSkinnedMesh&&Wt.skinning===!0||Z.isInstancedMesh&&Wt.instancingColor===!0&&Z.instanceColor===null||Z.isInstancedMesh&&Wt.instancingColor===!1&&Z.instanceColor!==null||Z.isInstancedMesh&&Wt.instancingMorph===!0&&Z.morphTexture===null||Z.isInstancedMesh&&Wt.instancingMorph===!1&&Z.morphTexture!==null||Wt.envMap!==Jt||q.fog===!0&&Wt.fog!==Rt||Wt.numClippingPlanes!==void 0&&(Wt.numClippingPlanes!==it.numPlanes||Wt.numIntersection!==it.numIntersection)||Wt.vertexAlphas!==ae||Wt.vertexTangents!==Ee||Wt.morphTargets!==Kt||Wt.morphNormals!==Se||Wt.morphColors!==sn||Wt.morphTargetsCount!==Pn||Wt.numLightProbeGrids!==bn(T.state.lightProbeGridArray)?Pe=!0:(Wt.outputColorSpace!==It||Wt.toneMapping!==Xe)&&(Xs=!0):(Pe=!0,Wt.__version=q.version);let En=Wt.currentProgram;(Pe===!0||Xs===!0)&&(En=Xs===!0?gi(q,H,Z,It,Xe):_s(q,H,Z),W&&q.isNodeMaterial&&W.onUpdateProgram(q,En,Wt));let Fo=!1,bs=!1,qs=!1,Me=En.getUniforms(),dn=Wt.uniforms;if(vt.useProgram(En.program)&&(Fo=!0,bs=!0,qs=!0),q.id!==K&&(K=q.id,bs=!0),Fo||tt!==C){vt.buffers.depth.getReversed()&&C.reversedDepth!==!0&&(C._reversedDepth=!0,C.updateProjectionMatrix()),Me.setValue(U,"projectionMatrix",C.projectionMatrix),Me.setValue(U,"viewMatrix",C.matrixWorldInverse);let Sn=Me.map.cameraPosition;Sn!==void 0&&Sn.setValue(U,re.setFromMatrixPosition(C.matrixWorld)),pe.logarithmicDepthBuffer&&Me.setValue(U,"logDepthBufFC",2/(Math.log(C.far+1)/Math.LN2)),(q.isMeshPhongMaterial||q.isMeshToonMaterial||q.isMeshLambertMaterial||q.isMeshBasicMaterial||q.isMeshStandardMaterial||q.isShaderMaterial)&&Me.setValue(U,"isOrthographic",C.isOrthographicCamera===!0),tt!==C&&(tt=C,bs=!0,qs=!0)}if(Wt.needsLights&&(Tn.state.sunShadowMap.length>0&&Me.setValue(U,"sunShadowMap",Tn.state.sunShadowMap,ie),Tn.state.directionalShadowMap.length>0&&Me.setValue(U,"directionalShadowMap",Tn.state.directionalShadowMap,ie),Tn.state.spotShadowMap.length>0&&Me.setValue(U,"spotShadowMap",Tn.state.spotShadowMap,ie),Tn.state.pointShadowMap.length>0&&Me.setValue(U,"pointShadowMap",Tn.state.pointShadowMap,ie)),Z.isSkinnedMesh){Me.setOptional(U,Z,"bindMatrix"),Me.setOptional(U,Z,"bindMatrixInverse");let Oe=Z.skeleton;Oe&&(Oe.boneTexture===null&&Oe.computeBoneTexture(),Me.setValue(U,"boneTexture",Oe.boneTexture,ie))}Z.isBatchedMesh&&(Me.setOptional(U,Z,"batchingTexture"),Me.setValue(U,"batchingTexture",Z._matricesTexture,ie),Me.setOptional(U,Z,"batchingIdTexture"),Me.setValue(U,"batchingIdTexture",Z._indirectTexture,ie),Me.setOptional(U,Z,"batchingColorTexture"),Z._colorsTexture!==null&&Me.setValue(U,"batchingColorTexture",Z._colorsTexture,ie));let ni=J.morphAttributes;if((ni.position!==void 0||ni.normal!==void 0||ni.color!==void 0)&&F.update(Z,J,En),(bs||Wt.receiveShadow!==Z.receiveShadow)&&(Wt.receiveShadow=Z.receiveShadow,Me.setValue(U,"receiveShadow",Z.receiveShadow)),(q.isMeshStandardMaterial||q.isMeshLambertMaterial||q.isMeshPhongMaterial)&&q.envMap===null&&H.environment!==null&&(dn.envMapIntensity.value=H.environmentIntensity),dn.dfgLUT!==void 0&&(dn.dfgLUT.value=C2()),bs){if(Me.setValue(U,"toneMappingExposure",I.toneMappingExposure),Wt.needsLights&&Oo(dn,qs),Rt&&q.fog===!0&&Tt.refreshFogUniforms(dn,Rt),Tt.refreshMaterialUniforms(dn,q,Mt,Pt,T.state.transmissionRenderTarget[C.id]),Wt.needsLights&&Wt.numLightProbeGrids>0){let Oe=b,Sn=0;for(let $n of T.state.lightProbeGridArray)$n.texture!==null&&(Oe.textures[Sn]=$n.texture,Oe.min[Sn]=$n.boundingBox.min,Oe.max[Sn]=$n.boundingBox.max,Oe.resolution[Sn]=$n.resolution,Oe.intensity[Sn]=$n.intensity,Sn++);for(let $n in Oe)Oe[$n].length=Sn;dn.probesSH.value=Oe.textures,dn.probesMin.value=Oe.min,dn.probesMax.value=Oe.max,dn.probesResolution.value=Oe.resolution,dn.probesIntensity.value=Oe.intensity}Va.upload(U,fr(Wt),dn,ie)}if(q.isShaderMaterial&&q.uniformsNeedUpdate===!0&&(Va.upload(U,fr(Wt),dn,ie),q.uniformsNeedUpdate=!1),q.isSpriteMaterial&&Me.setValue(U,"center",Z.center),Me.setValue(U,"modelViewMatrix",Z.modelViewMatrix),Me.setValue(U,"normalMatrix",Z.normalMatrix),Me.setValue(U,"modelMatrix",Z.matrixWorld),q.uniformsGroups!==void 0){let Oe=q.uniformsGroups;for(let Sn=0,$n=Oe.length;Sn<$n;Sn++){let eh=Oe[Sn];Nt.update(eh,En),Nt.bind(eh,En)}}return En}function Oo(C,H){C.ambientLightColor.needsUpdate=H,C.sunLights.needsUpdate=H,C.sunLightShadows.needsUpdate=H,C.directionalLights.needsUpdate=H,C.directionalLightShadows.needsUpdate=H,C.pointLights.needsUpdate=H,C.pointLightShadows.needsUpdate=H,C.spotLights.needsUpdate=H,C.spotLightShadows.needsUpdate=H,C.rectAreaLights.needsUpdate=H,C.hemisphereLights.needsUpdate=H}function pr(C){return C.isMeshLambertMaterial||C.isMeshToonMaterial||C.isMeshPhongMaterial||C.isMeshStandardMaterial||C.isShadowMaterial||C.isShaderMaterial&&C.lights===!0}this.getActiveCubeFace=function(){return Y},this.getActiveMipmapLevel=function(){return z},this.getRenderTarget=function(){return st},this.setRenderTargetTextures=function(C,H,J){let q=Zt.get(C);q.__autoAllocateDepthBuffer=C.resolveDepthBuffer===!1,q.__autoAllocateDepthBuffer===!1&&(q.__useRenderToTexture=!1),Zt.get(C.texture).__webglTexture=H,Zt.get(C.depthTexture).__webglTexture=q.__autoAllocateDepthBuffer?void 0:J,q.__hasExternalTextures=!0},this.setRenderTargetFramebuffer=function(C,H){let J=Zt.get(C);J.__webglFramebuffer=H,J.__useDefaultFramebuffer=H===void 0},this.setRenderTarget=function(C,H=0,J=0){st=C,Y=H,z=J;let q=null,Z=!1,Rt=!1;if(C){let It=Zt.get(C);if(It.__useDefaultFramebuffer!==void 0){vt.bindFramebuffer(U.FRAMEBUFFER,It.__webglFramebuffer),ht.copy(C.viewport),ut.copy(C.scissor),ft=C.scissorTest,vt.viewport(ht),vt.scissor(ut),vt.setScissorTest(ft),K=-1;return}else if(It.__webglFramebuffer===void 0)ie.setupRenderTarget(C);else if(It.__hasExternalTextures)ie.rebindTextures(C,Zt.get(C.texture).__webglTexture,Zt.get(C.depthTexture).__webglTexture);else if(C.depthBuffer){let ae=C.depthTexture;if(It.__boundDepthTexture!==ae){if(ae!==null&&Zt.has(ae)&&(C.width!==ae.image.width||C.height!==ae.image.height))throw new Error("THREE.WebGLRenderer: Attached DepthTexture is initialized to the incorrect size.");ie.setupDepthRenderbuffer(C)}}let Ot=C.texture;(Ot.isData3DTexture||Ot.isDataArrayTexture||Ot.isCompressedArrayTexture)&&(Rt=!0);let Jt=Zt.get(C).__webglFramebuffer;C.isWebGLCubeRenderTarget?(Array.isArray(Jt[H])?q=Jt[H][J]:q=Jt[H],Z=!0):C.samples>0&&ie.useMultisampledRTT(C)===!1?q=Zt.get(C).__webglMultisampledFramebuffer:Array.isArray(Jt)?q=Jt[J]:q=Jt,ht.copy(C.viewport),ut.copy(C.scissor),ft=C.scissorTest}else ht.copy(Yt).multiplyScalar(Mt).round(),ut.copy(ue).multiplyScalar(Mt).round(),ft=fe;if(J!==0&&(q=O),vt.bindFramebuffer(U.FRAMEBUFFER,q)&&vt.drawBuffers(C,q),vt.viewport(ht),vt.scissor(ut),vt.setScissorTest(ft),Z){let It=Zt.get(C.texture);U.framebufferTexture2D(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_CUBE_MAP_POSITIVE_X+H,It.__webglTexture,J)}else if(Rt){let It=H;for(let Ot=0;Ot<C.textures.length;Ot++){let Jt=Zt.get(C.textures[Ot]);U.framebufferTextureLayer(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0+Ot,Jt.__webglTexture,J,It)}}else if(C!==null&&J!==0){let It=Zt.get(C.texture);U.framebufferTexture2D(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,It.__webglTexture,J)}K=-1};function Uo(C){let H=Zt.get(C);return(H.__readFormat!==C.format||H.__readType!==C.type)&&(H.__readFormat=C.format,H.__readType=C.type,H.__formatReadable=pe.textureFormatReadable(C.format),H.__typeReadable=pe.textureTypeReadable(C.type)),H}this.readRenderTargetPixels=function(C,H,J,q,Z,Rt,Dt,It=0){if(!(C&&C.isWebGLRenderTarget)){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");return}let Ot=Zt.get(C).__webglFramebuffer;if(C.isWebGLCubeRenderTarget&&Dt!==void 0&&(Ot=Ot[Dt]),Array.isArray(Ot)&&(Ot=Ot[0]),Ot){let Jt=vt.getBoundFramebuffer(U.READ_FRAMEBUFFER);vt.bindFramebuffer(U.READ_FRAMEBUFFER,Ot);try{let ae=C.textures[It],Ee=ae.format,Kt=ae.type;C.textures.length>1&&U.readBuffer(U.COLOR_ATTACHMENT0+It);let Se=Uo(ae);if(Se.__formatReadable===!1){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not in RGBA or implementation defined format.");return}if(Se.__typeReadable===!1){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not in UnsignedByteType or implementation defined type.");return}H>=0&&H<=C.width-q&&J>=0&&J<=C.height-Z&&U.readPixels(H,J,q,Z,_t.convert(Ee),_t.convert(Kt),Rt)}finally{vt.bindFramebuffer(U.READ_FRAMEBUFFER,Jt)}}},this.readRenderTargetPixelsAsync=async function(C,H,J,q,Z,Rt,Dt,It=0){if(!(C&&C.isWebGLRenderTarget))throw new Error("THREE.WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");let Ot=Zt.get(C).__webglFramebuffer;if(C.isWebGLCubeRenderTarget&&Dt!==void 0&&(Ot=Ot[Dt]),Array.isArray(Ot)&&(Ot=Ot[0]),Ot)if(H>=0&&H<=C.width-q&&J>=0&&J<=C.height-Z){let Jt=vt.getBoundFramebuffer(U.READ_FRAMEBUFFER);vt.bindFramebuffer(U.READ_FRAMEBUFFER,Ot);let ae=C.textures[It],Ee=ae.format,Kt=ae.type;C.textures.length>1&&U.readBuffer(U.COLOR_ATTACHMENT0+It);let Se=Uo(ae);if(Se.__formatReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in RGBA or implementation defined format.");if(Se.__typeReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in UnsignedByteType or implementation defined type.");let sn=U.createBuffer();U.bindBuffer(U.PIXEL_PACK_BUFFER,sn),U.bufferData(U.PIXEL_PACK_BUFFER,Rt.byteLength,U.STREAM_READ),U.readPixels(H,J,q,Z,_t.convert(Ee),_t.convert(Kt),0),U.bindBuffer(U.PIXEL_PACK_BUFFER,null),vt.bindFramebuffer(U.READ_FRAMEBUFFER,Jt);let Xe=U.fenceSync(U.SYNC_GPU_COMMANDS_COMPLETE,0);return U.flush(),await O_(U,Xe,4),U.bindBuffer(U.PIXEL_PACK_BUFFER,sn),U.getBufferSubData(U.PIXEL_PACK_BUFFER,0,Rt),U.bindBuffer(U.PIXEL_PACK_BUFFER,null),U.deleteBuffer(sn),U.deleteSync(Xe),Rt}else throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: requested read bounds are out of range.")},this.copyFramebufferToTexture=function(C,H=null,J=0){let q=Math.pow(2,-J),Z=Math.floor(C.image.width*q),Rt=Math.floor(C.image.height*q),Dt=H!==null?H.x:0,It=H!==null?H.y:0;ie.setTexture2D(C,0),vt.activeTexture(U.TEXTURE0),U.copyTexSubImage2D(U.TEXTURE_2D,J,0,0,Dt,It,Z,Rt),vt.unbindTexture()},this.copyTextureToTexture=function(C,H,J=null,q=null,Z=0,Rt=0){let Dt,It,Ot,Jt,ae,Ee,Kt,Se,sn,Xe=C.isCompressedTexture?C.mipmaps[Rt]:C.image;if(J!==null)Dt=J.max.x-J.min.x,It=J.max.y-J.min.y,Ot=J.isBox3?J.max.z-J.min.z:1,Jt=J.min.x,ae=J.min.y,Ee=J.isBox3?J.min.z:0;else{let Me=Math.pow(2,-Z);Dt=Math.floor(C.width*Me),It=Math.floor(C.height*Me),C.isDataArrayTexture?Ot=Xe.depth:C.isData3DTexture?Ot=Math.floor(Xe.depth*Me):Ot=1,Jt=0,ae=0,Ee=0}q!==null?(Kt=q.x,Se=q.y,sn=q.z):(Kt=0,Se=0,sn=0);let qe=_t.convert(H.format),Pn=_t.convert(H.type),Wt;H.isData3DTexture?(ie.setTexture3D(H,0),Wt=U.TEXTURE_3D):H.isDataArrayTexture||H.isCompressedArrayTexture?(ie.setTexture2DArray(H,0),Wt=U.TEXTURE_2D_ARRAY):(ie.setTexture2D(H,0),Wt=U.TEXTURE_2D),vt.activeTexture(U.TEXTURE0),vt.pixelStorei(U.UNPACK_FLIP_Y_WEBGL,H.flipY),vt.pixelStorei(U.UNPACK_PREMULTIPLY_ALPHA_WEBGL,H.premultiplyAlpha),vt.pixelStorei(U.UNPACK_ALIGNMENT,H.unpackAlignment);let Tn=vt.getParameter(U.UNPACK_ROW_LENGTH),Pe=vt.getParameter(U.UNPACK_IMAGE_HEIGHT),Xs=vt.getParameter(U.UNPACK_SKIP_PIXELS),En=vt.getParameter(U.UNPACK_SKIP_ROWS),Fo=vt.getParameter(U.UNPACK_SKIP_IMAGES);vt.pixelStorei(U.UNPACK_ROW_LENGTH,Xe.width),vt.pixelStorei(U.UNPACK_IMAGE_HEIGHT,Xe.height),vt.pixelStorei(U.UNPACK_SKIP_PIXELS,Jt),vt.pixelStorei(U.UNPACK_SKIP_ROWS,ae),vt.pixelStorei(U.UNPACK_SKIP_IMAGES,Ee);let bs=C.isDataArrayTexture||C.isData3DTexture,qs=H.isDataArrayTexture||H.isData3DTexture;if(C.isDepthTexture){let Me=Zt.get(C),dn=Zt.get(H),ni=Zt.get(Me.__renderTarget),Oe=Zt.get(dn.__renderTarget);vt.bindFramebuffer(U.READ_FRAMEBUFFER,ni.__webglFramebuffer),vt.bindFramebuffer(U.DRAW_FRAMEBUFFER,Oe.__webglFramebuffer);for(let Sn=0;Sn<Ot;Sn++)bs&&(U.framebufferTextureLayer(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,Zt.get(C).__webglTexture,Z,Ee+Sn),U.framebufferTextureLayer(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,Zt.get(H).__webglTexture,Rt,sn+Sn)),U.blitFramebuffer(Jt,ae,Jt+Dt,ae+It,Kt,Se,Kt+Dt,Se+It,U.DEPTH_BUFFER_BIT,U.NEAREST);vt.bindFramebuffer(U.READ_FRAMEBUFFER,null),vt.bindFramebuffer(U.DRAW_FRAMEBUFFER,null)}else if(Z!==0||C.isRenderTargetTexture||Zt.has(C)){let Me=Zt.get(C),dn=Zt.get(H);vt.bindFramebuffer(U.READ_FRAMEBUFFER,G),vt.bindFramebuffer(U.DRAW_FRAMEBUFFER,V);for(let ni=0;ni<Ot;ni++)bs?U.framebufferTextureLayer(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,Me.__webglTexture,Z,Ee+ni):U.framebufferTexture2D(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,Me.__webglTexture,Z),qs?U.framebufferTextureLayer(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,dn.__webglTexture,Rt,sn+ni):U.framebufferTexture2D(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,dn.__webglTexture,Rt),Z!==0?U.blitFramebuffer(Jt,ae,Jt+Dt,ae+It,Kt,Se,Kt+Dt,Se+It,U.COLOR_BUFFER_BIT,U.NEAREST):qs?U.copyTexSubImage3D(Wt,Rt,Kt,Se,sn+ni,Jt,ae,Dt,It):U.copyTexSubImage2D(Wt,Rt,Kt,Se,Jt,ae,Dt,It);vt.bindFramebuffer(U.READ_FRAMEBUFFER,null),vt.bindFramebuffer(U.DRAW_FRAMEBUFFER,null)}else qs?C.isDataTexture||C.isData3DTexture?U.texSubImage3D(Wt,Rt,Kt,Se,sn,Dt,It,Ot,qe,Pn,Xe.data):H.isCompressedArrayTexture?U.compressedTexSubImage3D(Wt,Rt,Kt,Se,sn,Xe.width,Xe.height,Ot,qe,Xe.data):U.texSubImage3D(Wt,Rt,Kt,Se,sn,Dt,It,Ot,qe,Pn,Xe):C.isDataTexture?U.texSubImage2D(U.TEXTURE_2D,Rt,Kt,Se,Dt,It,qe,Pn,Xe.data):C.isCompressedTexture?U.compressedTexSubImage2D(U.TEXTURE_2D,Rt,Kt,Se,Xe.width,Xe.height,qe,Xe.data):U.texSubImage2D(U.TEXTURE_2D,Rt,Kt,Se,Dt,It,qe,Pn,Xe);vt.pixelStorei(U.UNPACK_ROW_LENGTH,Tn),vt.pixelStorei(U.UNPACK_IMAGE_HEIGHT,Pe),vt.pixelStorei(U.UNPACK_SKIP_PIXELS,Xs),vt.pixelStorei(U.UNPACK_SKIP_ROWS,En),vt.pixelStorei(U.UNPACK_SKIP_IMAGES,Fo),Rt===0&&H.generateMipmaps===!0&&H.mipmapsAutoUpdate===!0&&U.generateMipmap(Wt),vt.unbindTexture()},this.initRenderTarget=function(C){Zt.get(C).__webglFramebuffer===void 0&&ie.setupRenderTarget(C)},this.initTexture=function(C){C.isCubeTexture?ie.setTextureCube(C,0):C.isData3DTexture?ie.setTexture3D(C,0):C.isDataArrayTexture||C.isCompressedArrayTexture?ie.setTexture2DArray(C,0):ie.setTexture2D(C,0),vt.unbindTexture()},this.resetState=function(){Y=0,z=0,st=null,vt.reset(),kt.reset()},typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}get coordinateSystem(){return qi}get outputColorSpace(){return this._outputColorSpace}set outputColorSpace(t){this._outputColorSpace=t;let e=this.getContext();e.drawingBufferColorSpace=Ae._getDrawingBufferColorSpace(t),e.unpackColorSpace=Ae._getUnpackColorSpace()}};var Hs=64,Xa=16,Eb=2*Math.PI,Nc=["M0-1 .78.8 0 .42-.78.8Z","M0-1C.2-.6.66-.25.66.25A.66.66 0 0 1-.66.25C-.66-.25-.2-.6 0-1Z","M0-1 .62.05 0 .95-.62.05Z","M0-1 .6-.35.6.8-.6.8-.6-.35Z","M0-1 .24-.25.98.35.98.65.2.4.14.9-.14.9-.2.4-.98.65-.98.35-.24-.25Z"],Dc=["M.8 0A.8.8 0 0 1-.8 0 .8.8 0 0 1 .8 0Z","M.46-.8.92 0 .46.8-.46.8-.92 0-.46-.8Z","M0-.98.98 0 0 .98-.98 0Z","M0-.92.88.68-.88.68Z","M-.3-.9.3-.9.3-.3.9-.3.9.3.3.3.3.9-.3.9-.3.3-.9.3-.9-.3-.3-.3Z"],wo="M-.72-.5A.22.22 0 0 1-.5-.72H.5A.22.22 0 0 1 .72-.5V.5A.22.22 0 0 1 .5.72H-.5A.22.22 0 0 1-.72.5Z",Ab="M0-.92.98.8H-.98Z",Cb="M0-.3V.16M0 .48V.58",jt={plain:-1,down:20,dot:21,shadow:22,place:23,halo:24,point:31,taskOpen:25,taskAwarded:26,taskStarted:27,taskDone:28,taskLost:29,taskCancelled:30,stop:240,wait:241,go:242,prominent:243,origin:244,destination:245,taskLate:246};function To(i,t,e){return i%Nc.length*4+(t?2:0)+(e?1:0)}var ef=.45;function qa(i){return 32+Math.min(i,100)}function Oc(i){return qa(i)+100}var nf=Xa,Rb=null;function Pb(){let i=new mo(Rb??=Lb());return i.colorSpace=Oi,i.premultiplyAlpha=!0,i.flipY=!1,i.minFilter=cd,i.magFilter=wn,i}function Ib(i,t,e){let n=(Rb??=Lb()).getContext("2d").getImageData(i%Xa*Hs,Math.floor(i/Xa)*Hs,Hs,Hs),{data:s}=n;for(let o=0;o<s.length;o+=4)s.set(t.map((a,l)=>s[o]*a+s[o+1]*e[l]),o);let r=document.createElement("canvas");return r.width=r.height=Hs,r.getContext("2d").putImageData(n,0,0),r}function Lb(){let i=document.createElement("canvas");i.width=i.height=Hs*Xa;let t=i.getContext("2d",{willReadFrequently:!0}),e=(l,c)=>{t.save(),t.translate((l%Xa+.5)*Hs,(Math.floor(l/Xa)+.5)*Hs),t.scale(.4*Hs,.4*Hs),t.lineJoin=t.lineCap="round",c(),t.restore()},n=(l,c=!1)=>{t.fillStyle=c?"#0f0":"#f00",t.fill(l)},s=(l,c,h=!1)=>{t.strokeStyle=h?"#0f0":"#f00",t.lineWidth=c,t.stroke(l)};for(let l=0;l<Nc.length;l++)[Dc[l],Nc[l]].forEach((c,h)=>{let u=new Path2D(c);e(To(l,h===1,!0),()=>{s(u,.4,!0),n(u)}),e(To(l,h===1,!1),()=>{s(u,.4,!0),n(u,!0),t.clip(u),s(u,.52)})});let r=new Path2D(Dc[0]),o=new Path2D("M-.36-.36.36.36M.36-.36-.36.36");e(jt.down,()=>{s(r,.5,!0),n(r),s(o,.26,!0)}),e(jt.dot,()=>n(r)),e(jt.halo,()=>s(r,.16)),e(jt.shadow,()=>{let l=t.createRadialGradient(0,0,0,0,0,1);l.addColorStop(0,"#f00"),l.addColorStop(1,"transparent"),t.fillStyle=l,t.fillRect(-1,-1,2,2)}),e(jt.place,()=>{let l=new Path2D("M-.8.75V-.2L0-.85.8-.2V.75Z");s(l,.35,!0),n(l),n(new Path2D("M-.25.75V.1H.25V.75Z"),!0)}),e(jt.point,()=>{s(r,.3),n(new Path2D("M.25 0A.25.25 0 0 1-.25 0 .25.25 0 0 1 .25 0Z"))}),P2(e,n,s),R2(e,n,s);let a=(l,c)=>{t.scale(.1,.1),t.font=`700 ${c}px system-ui, sans-serif`,t.textAlign="center",t.fillText(l>99?"99+":String(l),0,.36*c)};for(let l=1;l<=100;l++)e(qa(l),()=>{s(r,.4,!0),n(r),t.fillStyle="#0f0",a(l,l<10?13:l>99?8:11)}),e(Oc(l),()=>{t.fillStyle="#f00",a(l,l<10?16:l>99?10:14)});return i}function R2(i,t,e){let n=new Path2D(Dc[0]),s=[[jt.stop,"M-.4 0H.4"],[jt.wait,"M0 0V.01"],[jt.go,"M-.32.14 0-.24.32.14"],[jt.prominent,"M-.42 0H.42M0-.42V.42"],[jt.origin,"M0 .42V-.38M-.32-.08 0-.42.32-.08"],[jt.destination,"M0-.42V.38M-.32.08 0 .42.32.08"]];for(let[r,o]of s)i(r,()=>{e(n,.4,!0),t(n),e(new Path2D(o),r===jt.prominent?.3:.22,!0)})}function P2(i,t,e){let n=new Path2D(wo),s=()=>{e(n,.45,!0),t(n,!0),e(n,.2)};i(jt.taskOpen,s),i(jt.taskAwarded,()=>{s(),t(new Path2D("M-.72.6V0H.72V.6Z"))}),i(jt.taskStarted,()=>{s(),t(n)}),i(jt.taskDone,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.38.02-.1.32.4-.3"),.22,!0)}),i(jt.taskLost,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.32-.32.32.32M.32-.32-.32.32"),.22,!0)}),i(jt.taskLate,()=>{let r=new Path2D(Ab);e(r,.4,!0),t(r),e(new Path2D(Cb),.2,!0)}),i(jt.taskCancelled,()=>{s(),e(new Path2D("M-.35 0H.35"),.2)})}var NU=Array.from({length:49},(i,t)=>[Math.cos(t*Eb/48),Math.sin(t*Eb/48)]),I2={"agent-busy":[null,!1,""],"agent-transferring":[null,!1,""],"agent-loading":[null,!1,""],"agent-waiting":[null,!1,""],"agent-idle":[null,!0,""],"agent-up":[null,!1,""],"agent-down":[Dc[0],!1,"M-.36-.36.36.36M.36-.36-.36.36"],"task-open":[wo,!0,""],"task-awarded":[wo,!0,"M-.5.3H.5"],"task-started":[wo,!1,""],"task-done":[wo,!1,"M-.38.02-.1.32.4-.3"],"task-late":[Ab,!1,Cb],"task-dropped":[wo,!0,"M-.35 0H.35"],"task-lost":[wo,!1,"M-.32-.32.32.32M.32-.32-.32.32"]};function jg(i,t){let[e,n,s]=I2[i],r="http://www.w3.org/2000/svg",o=document.createElementNS(r,"svg");o.setAttribute("viewBox","-1 -1 2 2"),o.ariaHidden="true";let a=(l,c)=>{let h=document.createElementNS(r,"path");h.setAttribute("d",l),h.setAttribute("class",c),o.append(h)};return a(e??(t.moves?Nc:Dc)[t.shape%Nc.length],n?"hollow":""),s!==""&&a(s,n?"hollow wide":"detail"),o}function Ro(i){let t=i.match(/[\d.]+/g).slice(0,3).map(Number);return i.startsWith("color")?t:[t[0]/255,t[1]/255,t[2]/255]}function Qg(i,t,e,n){return new fi({glslVersion:Rc,uniforms:{...i,...t},vertexShader:`uniform mat4 matrix; uniform vec2 extent; uniform float pixel; ${e}`,fragmentShader:`out vec4 result; ${n}`,depthTest:!1,depthWrite:!1,transparent:!0,side:ti,blending:od,blendSrc:ad,blendDst:vc})}var Uc=class{constructor(t,e){this.layout=t;this.perItem=e;this.geometry.boundingSphere=new or}layout;perItem;geometry=new Nn;capacity=0;array(t){return this.geometry.getAttribute(t).array}reserve(t){if(t<=this.capacity)return;let e=this.capacity===0?null:this.geometry.attributes;this.geometry.dispose(),this.capacity=Math.ceil(t*1.5)+64;let n=this.capacity*this.perItem;for(let[s,[r,o]]of Object.entries(this.layout)){let a=o?new Uint8Array(n*r):new Float32Array(n*r);e!==null&&a.set(e[s].array);let l=new hi(a,r,o);l.setUsage(Ig),this.geometry.setAttribute(s,l)}if(this.perItem===4){let s=new Uint32Array(this.capacity*6);for(let r=0;r<this.capacity;r++)s.set([4*r,4*r+1,4*r+2,4*r+2,4*r+1,4*r+3],6*r);this.geometry.setIndex(new hi(s,1))}}send(t){this.geometry.setDrawRange(0,this.perItem===4?6*t:t);for(let[e,[n]]of Object.entries(this.layout)){let s=this.geometry.getAttribute(e);s!==void 0&&t>0&&(s.clearUpdateRanges(),s.addUpdateRange(0,t*this.perItem*n),s.needsUpdate=!0)}}},sf=class{object;count=0;buffers=new Uc({position:[3,!1],direction:[3,!1],look:[4,!1],tint:[4,!0]},1);constructor(t,e,n){this.buffers.reserve(64),this.object=new jl(this.buffers.geometry,Qg(t,{glyphs:e,depth:n},`
      in vec3 direction; in vec4 look; in vec4 tint;
      uniform float depth;
      out vec2 turn; out vec2 cell; out vec4 colour; out float pixels;
      void main() {
        vec4 here = matrix * vec4(position, 1.0);
        turn = vec2(0.0, 1.0);
        float reach = length(direction);
        if (reach > 0.0) {
          // The nose points to where the agent will be on the screen, whatever the camera.
          float step = (depth > 0.0 ? 0.01 * here.w : 1.0) / reach;
          vec4 there = here + step * (matrix * vec4(direction, 0.0));
          vec2 way = (there.xy / there.w - here.xy / here.w) * extent;
          turn = length(way) > 1e-5 ? normalize(way) : turn;
        }

        float size = look.y * pixel * (depth > 0.0 ? clamp(depth / here.w, 0.5, 2.0) : 1.0);
        here.xy += here.w * look.zw * pixel / extent;
        gl_Position = here;
        gl_PointSize = pixels = size;
        cell = look.x < 0.0 ? vec2(-1.0) : vec2(mod(look.x, ${nf}.0), floor(look.x / ${nf}.0));
        colour = tint;
      }`,`
      uniform sampler2D glyphs; uniform vec3 paper;
      in vec2 turn; in vec2 cell; in vec4 colour; in float pixels;
      void main() {
        vec2 at = vec2(gl_PointCoord.x - 0.5, 0.5 - gl_PointCoord.y);
        vec2 turned = vec2(at.x * turn.y - at.y * turn.x, -dot(at, turn));
        if (cell.x < 0.0) {
          // A plain triangle, without a texture: twice as fast where there are thousands.
          float outside = max(0.928 * abs(turned.x) - 0.371 * (turned.y + 0.42), turned.y - 0.36);
          result = colour.a * clamp(0.5 - outside * pixels, 0.0, 1.0) * vec4(colour.rgb, 1.0);
          return;
        }

        if (max(abs(turned.x), abs(turned.y)) > 0.49) discard;
        vec4 sign = texture(glyphs, (cell + turned + 0.5) / ${nf}.0);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a=1,l=0,c=0,h,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("direction"),y=this.buffers.array("look"),m=this.buffers.array("tint");f[3*d]=t,f[3*d+1]=e,f[3*d+2]=n,p[3*d]=h?.[u]??0,p[3*d+1]=h?.[u+1]??0,p[3*d+2]=h?.[u+2]??0,y[4*d]=s,y[4*d+1]=r,y[4*d+2]=l,y[4*d+3]=c,m[4*d]=o[0]*255,m[4*d+1]=o[1]*255,m[4*d+2]=o[2]*255,m[4*d+3]=a*255}send(){this.buffers.send(this.count)}},cr=class{object;count=0;buffers=new Uc({position:[3,!1],to:[3,!1],tint:[4,!0],look:[4,!1]},4);constructor(t){this.buffers.reserve(64),this.object=new Dn(this.buffers.geometry,Qg(t,{},`
      in vec3 to; in vec4 tint; in vec4 look;
      out vec4 colour; out vec3 line;
      void main() {
        vec4 a = matrix * vec4(position, 1.0);
        vec4 b = matrix * vec4(to, 1.0);
        const float near = 0.001;
        if (a.w < near && b.w < near) {
          gl_Position = vec4(2.0, 2.0, 2.0, 1.0);
          return;
        }

        if (a.w < near) a = mix(a, b, (near - a.w) / (b.w - a.w));
        if (b.w < near) b = mix(b, a, (near - b.w) / (a.w - b.w));
        vec2 way = (b.xy / b.w - a.xy / a.w) * extent;
        float span = length(way);
        vec2 along = span > 1e-4 ? way / span : vec2(1.0, 0.0);
        bool isEnd = (gl_VertexID & 2) != 0;
        float side = (gl_VertexID & 1) != 0 ? 1.0 : -1.0;
        float reach = 0.5 * look.z * pixel + 1.0;
        vec4 here = isEnd ? b : a;
        here.xy += here.w * (side * reach * vec2(-along.y, along.x)) / extent;
        gl_Position = here;
        colour = vec4(tint.rgb, isEnd ? look.y : look.x);
        line = vec3(side * reach, 0.5 * look.z * pixel, look.w > 0.0 ? (isEnd ? span : 0.0) / (look.w * pixel) : 0.0);
      }`,`
      in vec4 colour; in vec3 line;
      void main() {
        float cover = clamp(line.y + 0.5 - abs(line.x), 0.0, 1.0) * min(1.0, 2.0 * line.y + 0.2);
        if (fract(line.z) > 0.5) discard;
        result = colour.a * cover * vec4(colour.rgb, 1.0);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a,l,c=1,h=c,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("to"),y=this.buffers.array("tint"),m=this.buffers.array("look");for(let g=4*d;g<4*d+4;g++)f[3*g]=t,f[3*g+1]=e,f[3*g+2]=n,p[3*g]=s,p[3*g+1]=r,p[3*g+2]=o,y[4*g]=a[0]*255,y[4*g+1]=a[1]*255,y[4*g+2]=a[2]*255,m[4*g]=c,m[4*g+1]=h,m[4*g+2]=l,m[4*g+3]=u}send(){this.buffers.send(this.count)}},Co=18,Eo=250,Jg=42,Ao=4,Fc='500 11.5px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif',rf=class{object;buffers=new Uc({position:[3,!1],place:[2,!1],tint:[4,!0]},4);canvas=document.createElement("canvas");context=this.canvas.getContext("2d",{willReadFrequently:!0});slots=new Map;widths=new Map;texture;scale=Math.min(devicePixelRatio,2);count=0;constructor(t){this.canvas.width=Eo*Ao*this.scale,this.canvas.height=Co*Jg*this.scale,this.texture=new mo(this.canvas),this.texture.colorSpace=Oi,this.texture.premultiplyAlpha=!0,this.texture.flipY=!1,this.texture.generateMipmaps=!1,this.texture.minFilter=this.texture.magFilter=wn,this.buffers.reserve(64),this.object=new Dn(this.buffers.geometry,Qg(t,{names:{value:this.texture}},`
      in vec2 place; in vec4 tint;
      out vec2 at; out vec4 colour;
      void main() {
        gl_Position = vec4(position.x * pixel / extent.x - 1.0, 1.0 - position.y * pixel / extent.y, 0.0, 1.0);
        at = place;
        colour = tint;
      }`,`
      uniform sampler2D names; uniform vec3 paper;
      in vec2 at; in vec4 colour;
      void main() {
        vec4 sign = texture(names, at);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}measure(t){let e=this.widths.get(t);return e===void 0&&(this.context.font=Fc,e=Math.ceil(Math.min(this.context.measureText(t).width+6,Eo)),this.widths.set(t,e)),e}add(t,e,n,s,r=1){let o=this.measure(t),a=this.slot(t),l=this.count++;this.buffers.reserve(this.count);let c=this.buffers.array("position"),h=this.buffers.array("place"),u=this.buffers.array("tint"),d=Math.round(e*this.scale)/this.scale,f=Math.round(n*this.scale)/this.scale,p=a%Ao,y=Math.floor(a/Ao);for(let m=0;m<4;m++){let g=4*l+m,v=(m&1)*o,E=(m>>1)*Co;c.set([d+v,f+E,0],3*g),h[2*g]=(p*Eo+v)/(Eo*Ao),h[2*g+1]=(y*Co+E)/(Co*Jg),u.set([s[0]*255,s[1]*255,s[2]*255,r*255],4*g)}}send(){this.buffers.send(this.count)}dispose(){this.buffers.geometry.dispose(),this.texture.dispose()}slot(t){let e=this.slots.get(t);if(e!==void 0)return this.slots.delete(t),this.slots.set(t,e),e;let n=this.slots.size;if(n>=Jg*Ao){let[a,l]=this.slots.entries().next().value;this.slots.delete(a),n=l}let{context:s,scale:r}=this;s.setTransform(r,0,0,r,n%Ao*Eo*r,Math.floor(n/Ao)*Co*r),s.clearRect(0,0,Eo,Co),s.font=Fc,s.lineJoin="round",s.lineWidth=3.5,s.strokeStyle="#0f0";let o=t;for(;s.measureText(o).width>Eo-6;)o=`${o.slice(0,-2)}\u2026`;return s.strokeText(o,3,13),s.fillStyle="#f00",s.fillText(o,3,13),this.slots.set(t,n),this.texture.needsUpdate=!0,n}},Br=Co;function hr(i,t,e){let n=i[3*t],s=i[3*t+1],r=i[3*t+2],o=e.matrix.elements,a=o[3]*n+o[7]*s+o[11]*r+o[15];return a>0?{x:(.5+.5*(o[0]*n+o[4]*s+o[8]*r+o[12])/a)*e.width,y:(.5-.5*(o[1]*n+o[5]*s+o[9]*r+o[13])/a)*e.height}:null}function t0(){let i=t=>Ro(ve(t));return{paper:i("--paper"),ink:i("--ink"),faint:i("--faint"),line:i("--line"),busy:i("--accent"),good:i("--good"),warn:i("--orange"),bad:i("--red"),squads:["--accent","--orange","--green","--pink","--sky","--yellow"].map(i),stop:i("--stop"),go:i("--go"),prominent:i("--prominent"),own:Array.from({length:10},(t,e)=>i(`--own-${e+1}`))}}function Ya(i,t,e){return[i[0]+e*(t[0]-i[0]),i[1]+e*(t[1]-i[1]),i[2]+e*(t[2]-i[2])]}function Po(i,t){let e=t/i,n=10**Math.floor(Math.log10(e));return[1,2,5,10].map(s=>s*n).find(s=>s>=e)??10*n}var n0={completed:"answered",failed:"given up",expired:"given up"},kb=4,L2=5,of=8,e0=16;function Db(i,t){let e=n=>i.header.changeKinds[i.column("change.kind")[n]];return i.header.tasks.flatMap((n,s)=>{let r=n0[i.taskAt(s,t)?.kind??""],[o,a]=i.rows("change",s),l=Array.from({length:a-o},(h,u)=>o+u).filter(h=>e(h)==="awarded").map(h=>ne(i,i.column("change.agent")[h])),c=l.length>kb?[...l.slice(0,kb-1),"others"]:l;return r===void 0?[]:[[...c.length===0?["nobody"]:c,r]]})}function Ob(i,t,e){let n=i.reduce((u,d)=>Math.max(u,d.length),0),s=Array.from({length:n},(u,d)=>new Set([...Object.values(n0),...Nb(i.flatMap(f=>f[d]??[])).slice(0,L2).map(([f])=>f)])),r=i.map(u=>u.map((d,f)=>s[f].has(d)?d:"others")),o=s.map((u,d)=>Nb(r.flatMap(f=>f[d]??[]))),a=(e-e0*Math.max(...o.map(u=>u.length)))/r.length,l=o.flatMap((u,d)=>{let f=e0/2;return u.map(([p,y])=>{let m={name:p,step:d,count:y,x:d*t/n,into:f,out:f};return f+=y*a+e0,m})}),c=l.flatMap(({name:u,count:d,x:f,into:p})=>[tn("rect",{x:f,y:p,width:of,height:Math.max(d*a,1),class:Ub(u)}),tn("text",{x:f+of+3,y:p+d*a/2+4},`${Qt(d)} ${u}`)]);return[...l.flatMap(u=>l.filter(({step:d})=>d===u.step+1).flatMap(d=>{let f=r.filter(p=>p[u.step]===u.name&&p[d.step]===d.name).length;return f===0?[]:[k2(u,d,f,f*a)]})),...c]}function k2(i,t,e,n){let[s,r,o]=[i.x+of,(i.x+of+t.x)/2,t.x],a=`M${s} ${i.out}C${r} ${i.out} ${r} ${t.into} ${o} ${t.into}v${n}C${r} ${t.into+n} ${r} ${i.out+n} ${s} ${i.out+n}z`;i.out+=n,t.into+=n;let l=tn("title",{},`${i.name} \u2192 ${t.name}: ${cn(e,"task")}`);return tn("path",{d:a,class:`band ${Ub(t.name)}`},l)}function Ub(i){return Object.values(n0).includes(i)?i.replace(" ","-"):"model"}function Nb(i){let t=new Map;return i.forEach(e=>t.set(e,(t.get(e)??0)+1)),[...t].sort((e,n)=>n[1]-e[1])}var Bb=[{kind:"answered",share:"outcomes.answered.correct.share",price:"outcomes.answered.cost.per.task.usd"},{kind:"hindsight",share:"outcomes.hindsight.correct.share",price:"outcomes.hindsight.cost.per.task.usd"},{kind:"model",share:"outcomes.alone.*.correct.share",price:"outcomes.alone.*.cost.per.task.usd"}],i0=230,af=40,lf={width:90,height:12},N2=200;function r0(i){return i.header.metrics.some(t=>Bb.some(({share:e})=>s0(t,e)))}function s0({name:i,template:t},e){return e===i||e===t}var cf=class{constructor(t){this.session=t;this.element=M("section",{class:"team tall","aria-label":"Team"},this.flows,this.rivals)}session;element;flows=M("figure",{class:"flows"});rivals=M("figure",{class:"rivals"});drawnAt=0;update(t){let{session:e,flows:n,rivals:s}=this,r=Ei(e)?.run;if(r===void 0||e.isPlaying&&t.size===1&&performance.now()<this.drawnAt+N2)return;this.drawnAt=performance.now();let o=Db(r,e.time),a=cn(o.length,"task"),l=D2(r,e.time),c=l[0]?.kind==="answered"?`, ${vn(l[0].share,"1")} of them right`:"";Fb(n,`From model to model${Cs(e)}: ${a} so far${c}`,Ob(o,n.clientWidth,i0)),Fb(s,"Accuracy over cost per task (USD): the team so far, and each model alone on all tasks",O2(l,s.clientWidth))}};function Fb(i,t,e){i.replaceChildren(M("figcaption",{},t),tn("svg",{},...e))}function D2(i,t){let{metrics:e,tick:n,end:s}=i.header,r=i.column("curve.time"),o=(a,l,c)=>[...i.column(e.find(u=>s0(u,a)&&u.part===l)?.column??"").slice(0,Ne(r,0,r.length,c/n)+1)].filter(Number.isFinite).at(-1)??NaN;return Bb.flatMap(({kind:a,share:l,price:c})=>e.filter(h=>s0(h,l)).map(({part:h})=>{let[u,d]=a==="answered"?["team",t]:[h,s];return{name:u,kind:a,share:o(l,h,d),price:o(c,h,d)||0}})).filter(({share:a})=>a>=0).sort((a,l)=>a.kind.localeCompare(l.kind)||l.share-a.share)}function O2(i,t){let e=1.1*Math.max(0,...i.map(({price:c})=>c))||1,n=Math.max(t-2*af,1)/e,s=(c,h)=>({x:af+c*n,y:lf.height+(1-h)*(i0-af)}),r=Po(n,70),o=Array.from({length:Math.floor(e/r)+1},(c,h)=>h*r),a=[],l=({name:c,kind:h,share:u,price:d})=>{let f=s(d,u),p=f.x>t/2,y=E=>a.every(({x:b,y:R})=>Math.abs(b-E.x)>lf.width||Math.abs(R-E.y)>=lf.height),m=[0,-1,1].map(E=>({x:f.x,y:f.y+E*lf.height})).filter(y).slice(0,1),g=m.map(({x:E,y:b})=>tn("text",{x:E+(p?-8:8),y:b+4,class:p?"end":""},c));a.push(...m);let v=tn("title",{},`${c}: ${vn(u,"1")} at ${Qt(d)} USD`);return tn("g",{},v,Qs(f,h==="answered"?6:4,h),...g)};return[...[0,.25,.5,.75,1].flatMap(c=>[$i(s(0,c),s(e,c),"grid"),tn("text",{x:af-4,y:s(0,c).y+4,class:"tick end"},vn(c,"1"))]),...o.map(c=>tn("text",{x:s(c,0).x,y:i0-12,class:"tick middle"},String(Number(c.toPrecision(3))))),...i.map(l)]}var U2={us:1e-6,ms:.001,s:1,min:60,h:3600,d:86400},F2=/(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)\b/,zb=/(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)/g;function uf({path:i,before:t,after:e},n=s=>`${s}s${Sh}`){if(e===null)return`${i} is removed`;if(i.endsWith("[]")){let r=Gb(e);return(i==="faults[]"?B2(r,n):null)??`${r.get("name")??e} is added to the ${i.slice(0,-2)}`}let s=t===null||t===e?"":` instead of ${o0(t)}`;return i==="allocation.strategy"?`tasks are assigned by ${e}${s}`:`${i} is ${o0(e)}${s}`}function B2(i,t){let e=h=>o0(i.get(h)??""),n=Hb(i.get("at")??""),s=n===null?i.get("at"):t(n),r=`from ${s} ${i.has("for")?`for ${e("for")}`:"on"}`,o=`${Qt(100*Number(i.get("factor")))} %`,a=["crash","cut","partition","slow","silence","lie","agents"].find(h=>i.has(h)),l=i.get(a??"")??"",c=hf(l).length>1||l.includes("*")?`each of ${Bc(l)}`:Bc(l);switch(a){case"crash":return`${c} crashes at ${s}${i.get("permanent")==="true"?" and does not come back":i.has("repair")?` and is down for ${e("repair")}`:""}`;case"cut":{let h=Gb(l),u=Bc(h.get("and")??"all others");return`no message passes between ${Bc(h.get("between")??"")} and ${u} ${r}`}case"partition":return`no message passes between ${hf(l).map(Bc).join(" and ")} ${r}`;case"slow":return`${c} goes at ${o} of its speed ${r}`;case"silence":return`${c} sends no messages ${r}`;case"lie":return`${c} bids ${o} of its true cost ${r}`;case"agents":return`${c} fails at random, about every ${e("mtbf")} for ${e("mttr")}`;default:return null}}function o0(i){let t=Hb(i);return t===null?i:ze(t)}function Hb(i){return!F2.test(i)||i.replace(zb,"").trim()!==""?null:[...i.matchAll(zb)].reduce((t,[,e,n])=>t+Number(e)*U2[n],0)}function Bc(i){return hf(i).join(", ")}function Gb(i){return new Map(hf(i).flatMap(t=>{let e=/^["']?(\w+)["']?:\s*(.*)$/s.exec(t);return e===null?[]:[[e[1],a0(e[2])]]}))}function hf(i){if(!/^\s*[[{]/.test(i))return[a0(i)];let t=[""],e=0;for(let[n]of i.trim().slice(1,-1).matchAll(/"(?:\\.|[^"\\])*"|'[^']*'|./gs))e+=n==="["||n==="{"?1:n==="]"||n==="}"?-1:0,n===","&&e===0?t.push(""):t[t.length-1]+=n;return t.map(a0)}function a0(i){return i.trim().replace(/^"([^"]*)"$|^'([^']*)'$/,"$1$2")}var z2=/\d+(?:\.\d+)?(?:s\b\u2063?|%)|[A-Za-z0-9_][\w./#:-]*/g,H2=7;function df(i,t){let e=[t.end,t.end+1].map(s=>Be(t,s)),n=Math.max(7,...e.map(s=>s.length));i.style.setProperty("--times",`${H2*n+4}px`)}function Zn(i,t){return Te(Be(i,t),()=>{i.play(!1),i.seek(t)},{class:"link time",title:"Go to this instant"})}function Wn(i,t,e){let n=i.runs[t],s=n===void 0?null:Mr(n,e);return s===null?document.createTextNode(e):Te(e,()=>i.select({run:t,...s}),{class:`link ${s.kind}`})}function mn(i,t,e,n=""){let s=i.runs[t],r=[],o=0;for(let a of e.matchAll(z2)){let l=a[0],c=s===void 0?null:V2(s,l),h=/^\d.*[s%\u2063]$/.test(l)&&c===null?G2(i,l):c===null||c===n?null:Wn(i,t,c);h!==null&&(r.push(e.slice(o,a.index),h),o=a.index+(c===null?l.length:c.length))}return r.push(e.slice(o)),r}function G2(i,t){let e=t.endsWith(Sh),n=Number(t.slice(0,e?-2:-1));return Number.isNaN(n)?null:t.endsWith("%")?document.createTextNode(`${Qt(n)} %`):e?Zn(i,n):document.createTextNode(ze(n))}function V2(i,t){for(let e=t;e.length>0;e=e.replace(/[./#:-]?[^./#:-]*$/,"")){if(Mr(i,e)!==null)return e;if(!/[./#:]/.test(e))return null}return null}function zr(i,t,e){return M("div",{class:"choice",role:"group","aria-label":"Run"},...i.runs.length<2?[]:i.runs.map((n,s)=>Te(We[s],()=>e(s),{"aria-pressed":String(s===t),title:`Run ${n.header.run.id}`})))}var W2={crash:["crashed"],recovery:["is back","are back"],stop:["left"],return:["taken back"],wait:["still waiting"],loss:["not done"],late:["late"],suspicion:["is wrongly suspected of having failed","are wrongly suspected of having failed"],repetition:["done twice"]},Wb=new Set(["return","wait","loss","late","repetition"]),$2={crash:1e-6,recovery:1e-6,stop:1e-6,late:.02,wait:.02},X2=.001,l0=3,Vb=new WeakMap;function ff(i){return[...new Set(c0(i).values())].map(t=>Za(i,t)).filter(({kind:t})=>t!=="recovery"&&t!=="stop")}function c0(i){let t=Vb.get(i);if(t!==void 0)return t;t=new Map;let e=new Map,n=new Map;for(let s of jn(i)){let{time:r,kind:o,task:a,brief:l}=s,c=o==="late"?o:`${o} ${l}`;if(o==="wait"&&n.get(a)===c)continue;let h=e.get(c),d=h!==void 0&&r-h[0].time<=($2[o]??X2)*i.header.end?h:[];d.push(s),e.set(c,d),t.set(s,d),n.set(a,c)}return Vb.set(i,t),t}function Za(i,t){let{time:e,kind:n,text:s,brief:r}=t[0],o=[...new Set(t.flatMap(({task:h})=>i.header.tasks[h]??[]))],a=[...new Set(t.map(({agent:h})=>ne(i,h)))],l=t.every(h=>h.text===s),c=n==="late"?t.length>1?"":s:l?s:r;return Wb.has(n)?{at:e,kind:n,reason:c,names:o,tasks:[],noun:i.header.run.noun}:{at:e,kind:n,reason:c,names:a,tasks:o}}function h0({kind:i,names:t,reason:e,tasks:n,noun:s="task"},r=!1){if(i==="cut")return["","",e];let o=t.length>2,a=o?`${Qt(t.length)} ${Wb.has(i)?`${s}s`:"agents"}`:t.join(" and ")||"A task",l=o?r?[]:t:n,c=l.length>l0+1?` and ${Qt(l.length-l0)} more`:"",h=l.length===0?"":` (${(c===""?l:l.slice(0,l0)).join(", ")}${c})`,u=W2[i];if(u===void 0)return[t.length>1?`each of ${a}`:a,"",` ${e}${h}`];let d=e===""?"":i==="late"?` by ${e}`:`: ${e}`;return[a,` ${t.length>1&&u[1]||u[0]}`,d+h]}function Hr(i,t=!1){return h0(i,t).join("")}function Ka(i,t){let[e,n]=[ne(i,t.agent),i.header.tasks[t.task]];switch(t.kind){case"award":return`${n??"A task"} is assigned to ${e}`;case"detection":return`${e} is found to have failed`;case"message-lost":return`a message of ${e}${n===void 0?"":` about ${n}`} is lost (${t.text})`;default:return Hr(Za(i,[t]))}}var q2=1e-9,Y2=5e3,u0=class{constructor(t,e){this.session=t;this.failed=e;t.listen(n=>n.has("runs")&&this.load())}session;failed;key="";askedAt=0;load(){let{runs:t,backend:e}=this.session,n=t.map(({header:o})=>o.run.id).join(" "),s=`${n} ${t.map(({header:o})=>o.end+o.run.state).join(" ")}`,r=this.key.startsWith(`${n} `);s===this.key||r&&this.session.isLive&&performance.now()<this.askedAt+Y2||(this.key=s,this.askedAt=performance.now(),r||this.session.setDifference(null),t.length>1&&e.difference(t[0].header.run.id,t[1].header.run.id).then(o=>s===this.key&&this.session.setDifference(o),o=>s===this.key&&this.failed(qn(o))))}},pf=class{constructor(t){this.session=t;new u0(t,e=>{this.messages=e,t.changed("difference")})}session;element=M("section",{class:"difference","aria-label":"Difference"});messages=[];update(t){(t.has("difference")||t.has("runs"))&&this.show()}show(){let{runs:t,difference:e}=this.session;if(t.length<2){this.element.replaceChildren(M("p",{class:"empty"},"Two runs are compared here: fork this one under \u201CWhat if\u201D, or open another beside it from \u201CRuns\u201D."));return}if(e===null){this.element.replaceChildren(M("p",{class:"empty"},this.messages.length>0?this.messages.join(" "):"Comparing the two runs\u2026"));return}this.messages=[];let n=s=>this.element.querySelector(`.${s} details[open]`)!==null;this.element.replaceChildren(M("div",{class:"parting"},...Z2(e),...this.describeChanges(e),...this.describeEvent(e,n("parting"))),this.listMetrics(e.metrics,n("metrics")))}describeChanges({versionWarning:t}){let e=this.session.runs.map(({header:n})=>n.run);return e.flatMap(({id:n,fork:s},r)=>{let o=e[1-r];if(s===null||o.fork?.parent===n)return[];let a=s.parent===o.id?We[1-r]:`run ${s.parent}`;return[M("h3",{},`What was changed in ${We[r]}`),M("ul",{class:"changes"},...s.changes.map(l=>M("li",{title:`${l.path}=${l.after}`},...mn(this.session,r,uf(l))))),M("p",{class:"faint"},s.changes.length===0?"Nothing. ":"","Until ",Zn(this.session,s.at),` it ${t?"has the same scenario":"is the same"} as ${a}.`)]})}describeEvent({event:t},e){if(t===null)return[M("h3",{},"No event differs"),M("p",{},this.session.isLive?"The two runs are alike so far.":"The two runs are alike from start to end.")];let{at:n,first:s,second:r,firstSentence:o,secondSentence:a,areCrashes:l}=t,h=[o,a].map((f,p)=>l[p]?f:this.tellCrashes(p,n)??f).map((f,p)=>M("dd",{class:f===null?"faint":null},...f===null?["this does not happen"]:mn(this.session,p,f))),u=f=>M("dl",{},...f.flatMap((p,y)=>[M("dt",{},We[y]),p])),d=h[0].textContent===h[1].textContent;return[M("h3",{},"First difference, at ",Zn(this.session,n)),u(h),M("details",{open:d||e},M("summary",{},d?"They differ in a detail":"Raw"),u([s,r].map(f=>M("dd",{},M("code",{},f??"\u2013")))))]}tellCrashes(t,e){let{runs:n}=this.session,s=ov(n[t],n[1-t],e);return s.length===0?null:Hr(Za(n[t],s))}listMetrics(t,e){let n=t.filter(d=>zc(d)!==0),s=t.filter(d=>zc(d)===0),r=({first:d,second:f})=>d!==null&&f!==null,{figures:o,metrics:a}=this.session.runs[0].header,l=o.map(({values:d})=>a.find(({column:f})=>f===d)?.name),c=({name:d,better:f,isOfAgent:p})=>p?-1:2*Number(l.includes(d))+ +(f!=null);n.sort((d,f)=>Number(r(f))-Number(r(d))||c(f)-c(d)||Math.abs(zc(f))-Math.abs(zc(d))||d.name.localeCompare(f.name));let h=M("thead",{},M("tr",{},M("th",{scope:"col"},"metric"),...this.session.runs.map(({header:d},f)=>M("th",{scope:"col",title:`Run ${d.run.id}`},We[f])),M("th",{scope:"col"},"change"),M("th",{scope:"col"},""))),u=M("details",{open:e},M("summary",{},cn(s.length,"equal metric")),M("ul",{class:"equal"},...s.map(({name:d,label:f,unit:p,first:y})=>M("li",{title:d},`${f} `,M("span",{},vn(y,p))))));return M("div",{class:"metrics"},...n.length===0?[M("p",{},"All metrics are equal.")]:[M("table",{},h,M("tbody",{},...n.map(j2)))],...s.length===0?[]:[u])}};function Z2({versionWarning:i}){return i?[M("h3",{},"Made by two versions"),M("p",{class:"warning"},i.message),M("p",{},"For a fair comparison, repeat the earlier run, and compare with that: ",M("code",{},i.command),". Add --store if the runs are not in your default store.")]:[]}function zc({first:i,second:t}){if(i===null||t===null)return i===t?0:1/0;let e=t-i;return Math.abs(e)<=q2*Math.max(Math.abs(i),Math.abs(t))?0:i===0?Math.sign(e)*(1/0):e/Math.abs(i)}function K2(i,t){if(i>=2&&t>0)return`\xD7 ${Qt(Number((1+i).toPrecision(2)))}`;let e=Math.abs(i);return`${i>0?"+":"\u2212"}${e<.001?"<0.1":Qt(Math.round(1e3*e)/10)} %`}function j2(i){let{name:t,label:e,unit:n,first:s,second:r,better:o}=i,a=zc(i),l=a>0,c=o==null||s===null||r===null?"":o==="higher"===l?"better":"worse",h=Number.isFinite(a)?K2(a,s??0):s===null?"new":r===null?"gone":"from 0";return M("tr",{class:c},M("th",{scope:"row",title:t},e),M("td",{},vn(s,n)),M("td",{},vn(r,n)),M("td",{},h),M("td",{class:"verdict"},c))}var ja=800,Ja=class{constructor(t){this.session=t}session;element=M("div",{class:"timeline"});entries=[];times=[];label="";from=0;lines=[];current;show(t,e){let n=t===this.label,s=this.element.scrollTop;this.entries=e,this.times=e.map(({at:r})=>r),this.label=t,this.make(this.indexNow()-ja/2),n&&(this.element.scrollTop=s),this.follow(!n)}say(t){this.entries=[],this.times=[],this.lines=[],this.label="",this.element.replaceChildren(M("p",{class:"empty"},t))}follow(t=!1){let e=this.indexNow();e>=0&&(e<this.from||e>=this.from+this.lines.length)&&this.make(e-ja/2);let n=this.lines[e-this.from];if(n===this.current&&!t)return;this.current?.removeAttribute("aria-current"),n?.setAttribute("aria-current","time"),this.current=n;let s=this.element.matches(":hover")||this.element.contains(document.activeElement);if(n!==void 0&&(t||!s)){let{clientHeight:r,scrollTop:o}=this.element,a=n.offsetTop-o;(t||a<0||a>r-60)&&(this.element.scrollTop=n.offsetTop-r/2)}}indexNow(){return Ne(this.times,0,this.times.length,this.session.time+1e-6)}make(t){this.from=Math.max(Math.min(t,this.entries.length-ja),0);let e=Math.min(this.from+ja,this.entries.length);this.lines=this.entries.slice(this.from,e).map(({at:s,kind:r,describe:o})=>M("li",{class:`entry ${r}`},Zn(this.session,s),M("span",{},...o())));let n=(s,r,o)=>s<=0?[]:[Te(`Show ${r} ones (${Qt(s)})`,()=>this.make(o),{class:"link more"})];this.element.replaceChildren(...n(this.from,"earlier",this.from-ja/2),M("ol",{class:"entries","aria-label":this.label},...this.lines),...n(this.entries.length-e,"later",this.from+ja/2))}};var mf=40,J2=250,$b="Events around the cursor",gf=class{constructor(t){this.session=t;this.timeline=new Ja(t),this.element=M("section",{class:"events","aria-label":"Events"},M("div",{class:"bar-of-tools"},M("span",{class:"steps"},M("kbd",{},",")," ",M("kbd",{},".")," step by event"),this.choice,this.raw),this.timeline.element),this.raw.hidden=!t.backend.isServer}session;element;choice=M("div",{});raw=Te("Raw",()=>this.toggleRaw(),{class:"toggle",title:"Show the names and fields of events as they are recorded","aria-pressed":"false"});timeline;events=[];run=0;covered=null;shownFor="";isAsking=!1;timer=0;update(t){if(t.has("runs")){df(this.element,this.session),this.run=Math.min(this.run,Math.max(this.session.runs.length-1,0)),this.choice.replaceChildren(zr(this.session,this.run,s=>{this.run=s,this.update(new Set(["runs"]))}));let e=this.session.runs[this.run]?.header,n=`${e?.run.id} ${e?.run.state}`;n!==this.shownFor&&(this.shownFor=n,this.covered=null)}(t.has("time")||t.has("runs"))&&this.follow()}follow(){let{time:t}=this.session;if(this.covered===null||t<this.covered[0]||t>=this.covered[1]){this.ask();return}this.timeline.follow()}ask(){if(this.isAsking||this.timer!==0||this.session.runs[this.run]===void 0)return;if(!this.session.backend.isServer){this.showMoments();return}this.isAsking=!0;let{time:t}=this.session,{id:e}=this.session.runs[this.run].header.run;Promise.all([this.session.backend.events(e,t+1e-6,-mf),this.session.backend.events(e,t,mf)]).then(([n,s])=>{this.show([...n.filter(({at:r})=>r<=t),...s],n.length<mf,s.length<mf)},n=>{this.covered=[0,1/0],this.timeline.say(qn(n).join(" "))}).finally(()=>{this.isAsking=!1,this.timer=window.setTimeout(()=>{this.timer=0,this.follow()},J2)})}show(t,e,n){let s=this.session.runs[this.run].header,r=s.run.state==="running"?s.end+1e-6:1/0;if(this.covered=[e?0:t[0].at,n?r:t.at(-1).at],this.events=t,t.length===0){this.timeline.say("The run has no events here.");return}this.list()}list(){let t=this.raw.ariaPressed==="true";this.timeline.show($b,this.events.map(({at:e,agent:n,text:s,sentence:r})=>t||r===void 0?{at:e,kind:"event raw",describe:()=>[`${n}  ${s}`]}:{at:e,kind:"event",describe:()=>mn(this.session,this.run,r)})),this.timeline.follow(!0)}toggleRaw(){this.raw.ariaPressed=String(this.raw.ariaPressed!=="true"),this.events.length>0&&this.list()}showMoments(){let t=this.session.runs[this.run],e=Pl(t);if(this.covered=[-1/0,1/0],e.length===0){this.timeline.say("A report keeps assignments, faults and milestones, and this run has none.");return}this.timeline.show($b,e.map(n=>({at:n.time,kind:"event",describe:()=>mn(this.session,this.run,Ka(t,n))})))}};var Xb=16,Q2=72,d0=5,tI=14;function Hc(i){let t=Math.max(0,...i.map(e=>Qe(e).highestPeak));return t>Xb?t:0}function qb(i){let t=(n,s)=>s===n.activities[wh]&&n.hasStrips&&Hc(i)>0,e=i.map(Qe).flatMap(n=>[...n.used.filter(s=>!t(n,s)),...new Set(n.afterwards.filter((s,r)=>Number.isFinite(n.gone[r])))]);return e.filter(({name:n,role:s},r)=>n!==""&&e.findIndex(o=>o.name===n&&o.role===s)===r)}function yf(i,t,e=0){let[n,s]=[i.length>1,Hc(i)>0];return i.map((r,o)=>{let[a,l]=[Qe(r),t[o]],c=l<0?1:a.lanes[l],h=c>Xb||s&&a.hasStrips&&a.peak[l]>0,u=(a.hasStrips?d0:0)+(n?1:0),d=h?n?26:34:c>1||n?Math.min(12,Q2/c):18,f=h?1:c,p=Math.floor(Math.max(d,(e/i.length-u)/f));return{count:c,height:p,isCrowded:h,total:f*p+u}})}var Qa=class{constructor(t,e,n,s){this.context=t;this.scale=e;this.runs=n;this.selected=s;this.fills=new ra(t,n.flatMap(r=>Qe(r).used)),this.crowd=Hc(n)}context;scale;runs;selected;fills;crowd;draw(t,e,n,s){let r=this.runs[t],o=Qe(r),a=this.selected[t],[l,c]=la(o,e,r.ticks(this.scale.from),r.ticks(this.scale.to));s.isCrowded&&this.drawCrowd(r,e,l,c,n,s);let h=new Float64Array(s.count);for(let d=l;d<c;d++){let f=o.lane[d],[p,y]=this.place(r,o,d);if(y<this.scale.left)continue;let m=o.activities[o.activity[d]],g=a===null?null:o.task[d]===a;m.role==="closed"?(this.context.globalCompositeOperation="destination-over",this.fill(m,p,y,n-2,s.total+4),this.context.globalCompositeOperation="source-over"):f===aa?(this.context.clearRect(p,n,s.isCrowded?0:y-p,s.total-1),this.fill(m,p,Math.max(y,p+3),n,s.total-1)):f===Ch?this.fill(m,p,y,n+s.total-d0,d0-1):s.isCrowded&&g?this.drawBar(r,o,d,p,y,n+s.height-9,8,!0):!s.isCrowded&&(y>h[f]||g)&&(h[f]=Math.ceil(y),this.drawBar(r,o,d,p,y,n+f*s.height,s.height-1,g))}let u=this.scale.x(r.seconds(o.gone[e]));u<this.end&&this.fill(o.afterwards[e],Math.max(u,this.scale.left),this.end,n,s.total-1)}fill(t,e,n,s,r){this.context.fillStyle=this.fills.of(t).fill,this.context.fillRect(e,s,Math.max(n-e,.75),r)}get end(){return this.scale.left+this.scale.width}place(t,e,n){let s=Math.max(this.scale.x(t.seconds(e.from[n])),this.scale.left-4);return[s,Math.max(Math.min(this.scale.x(t.seconds(e.to[n])),this.end+8),s)]}drawBar(t,e,n,s,r,o,a,l){let{context:c}=this,h=t.header.tasks[e.task[n]],u=e.activities[e.activity[n]],d=Math.max(r-s-(h!==void 0&&r-s>4?1:0),.75);c.globalAlpha=l===!1?.22:1,this.fill(u,s,s+d,o,a),c.globalAlpha=1,l&&(c.strokeStyle=ve("--ink"),c.lineWidth=1.5,c.strokeRect(s,o,Math.max(d,2),a));let f=Math.max(s,this.scale.left)+3,p=a>=10&&r-f>=tI;l!==!1&&h!==void 0&&p&&(c.fillStyle=this.fills.of(u).ink,c.fillText(eI(h,r-f-2),f,o+a/2+.5))}drawCrowd(t,e,n,s,r,o){let a=Qe(t),{context:l,scale:c}=this,h=new Float64Array(Math.ceil(c.width)+2),u=y=>Math.min(Math.max(Math.round(y-c.left),0),h.length-1);for(let y=n;y<s;y++)if(a.lane[y]<Ch){let[m,g]=this.place(t,a,y);h[u(m)]+=1,h[u(g)]-=1}let d=r+o.height-1,f=0;l.beginPath(),l.moveTo(c.left,d),h.forEach((y,m)=>{f+=y,l.lineTo(c.left+m,d-f/this.crowd*(o.height-2))}),l.lineTo(this.end,d),l.fillStyle=l.strokeStyle=ve("--accent"),l.globalAlpha=.35,l.fill(),l.globalAlpha=1,l.lineWidth=1,l.stroke();let p=`up to ${Qt(a.peak[e])}`;l.fillStyle=ve("--faint"),l.fillText(p,this.end-l.measureText(p).width-4,r+6)}};function eI(i,t){let e=Math.floor(t/6.3);if(i.length<=e)return i;let n=/[-_./ ]([^-_./ ].*)$/.exec(i.slice(-e-1))?.[1];return n!==void 0&&n.length>1?n:e<4?"":`\u2026${i.slice(1-e)}`}var[Yb,Gc]=[14,10];function xf(i){let t=(s,r)=>{let o=M("canvas",{"aria-hidden":"true"}),a=io(o,Yb,Gc);return r(a),Th(a),M("li",{},o,s)},e=qb(i).map(s=>t(s.name,r=>{r.fillStyle=new ra(r).of(s).fill,r.fillRect(0,0,Yb,Gc)})),n=Hc(i);return n===0?e:[t(`tasks at once, 0 to ${Qt(n)} in each row`,s=>{s.fillStyle=ve("--accent"),s.globalAlpha=.6,s.fill(new Path2D(`M0 ${Gc}l5-${Gc}l4 6l5-3V${Gc}z`))}),...e]}var nI=2e4,f0={number:"scenario",name:"name",load:"load",failure:"first failure",parting:"first difference"};function vf(i){let[t,e]=i,n=(o,a)=>{let{first:l}=Qe(o);return!o.isEnvironment(a)&&(o.agentCount<=nI||l[a+1]>l[a])},s=[],r=new Set;for(let o=0;o<t.agentCount;o++){let a=e===void 0?-1:oa(e,t,{kind:"agent",index:o});(n(t,o)||a>=0&&n(e,a))&&(r.add(a),s.push({name:ne(t,o),agents:e===void 0?[o]:[o,a],parting:1/0}))}for(let o=0;o<(e?.agentCount??0);o++)!r.has(o)&&n(e,o)&&s.push({name:ne(e,o),agents:[-1,o],parting:1/0});return p0(s,i),s}function p0(i,[t,e]){if(t!==void 0&&e!==void 0)for(let n of i){let[s,r]=n.agents;n.parting=s<0||r<0?1/0:uv(t,s,e,r)}}function Zb(i,t,e){let n=e.map(Qe),s=({agents:o},a)=>Math.min(...o.map((l,c)=>l<0?1/0:a(n[c],l))),r={load:o=>s(o,({load:a},l)=>-a[l]),failure:o=>s(o,({failure:a},l)=>a[l]),parting:({parting:o})=>o};if(t==="name"){let o=new Intl.Collator("en",{numeric:!0});i.sort((a,l)=>o.compare(a.name,l.name))}else if(t!=="number"){let o=new Map(i.map(a=>[a,r[t](a)]));i.sort((a,l)=>o.get(a)===o.get(l)?0:o.get(a)-o.get(l))}}var iI=300,sI="11px system-ui, sans-serif",_f=class{constructor(t){this.session=t;this.element=M("section",{class:"gantt","aria-label":"Gantt chart"},M("div",{class:"chart-head"},this.axis,M("label",{},M("span",{},"Sort by"),this.order),this.legend),M("div",{class:"gantt-chart"},this.scroller,this.cursor,this.empty,this.tip)),this.order.addEventListener("change",()=>this.arrange(!0)),this.scroller.addEventListener("scroll",()=>this.queue()),Rh(this.canvas,t,{scale:()=>this.scale,tap:e=>this.click(e),hover:e=>e===null?this.tip.hidden=!0:this.showTip(e),scroll:e=>this.scroller.scrollTop-=e}),this.names.addEventListener("keydown",e=>this.moveByKey(e))}session;element;axis=M("canvas",{class:"time-axis","aria-hidden":"true"});canvas=M("canvas",{class:"gantt-bars","aria-hidden":"true"});names=M("div",{class:"gantt-names",role:"group","aria-label":"Agents"});sheet=M("div",{class:"gantt-sheet"},this.canvas,this.names);scroller=M("div",{class:"gantt-scroll",tabindex:"-1"},this.sheet);cursor=M("div",{class:"now","aria-hidden":"true"});tip=M("div",{class:"tip",hidden:!0});empty=M("p",{class:"empty",hidden:!0});legend=M("ul",{class:"gantt-legend","aria-label":"Legend",tabindex:"-1"});order=M("select",{"aria-label":"Sort agents by"});rows=[];tops=new Float64Array(1);arrangedFor="";named=null;leastRow=0;scale=new Vi(0,1,0,1);isQueued=!1;update(t){if(t.has("runs")||t.has("layout")){this.legend.replaceChildren(...xf(this.session.runs));let e=parseFloat(getComputedStyle(this.element).getPropertyValue("--least-row"))||0;(t.has("runs")||e!==this.leastRow)&&(this.leastRow=e,this.arrange(!1))}t.has("selection")&&this.reveal(),["runs","selection","layout","span","difference"].some(e=>t.has(e))&&this.draw(),this.moveCursor()}arrange(t){let{runs:e}=this.session,n=e.map(s=>`${s.header.run.id} ${s.agentCount} ${s.header.run.state}`).join();if(e.length===0||n===this.arrangedFor&&!t){p0(this.rows,e),this.measureRows();return}n!==this.arrangedFor&&this.offerOrders(),this.arrangedFor=n,this.rows=vf(e),Zb(this.rows,this.order.value,e),this.measureRows(),this.draw()}offerOrders(){let{runs:t}=this.session,e=this.order.value,n=Object.keys(f0).filter(s=>s!=="parting"||t.length>1);this.order.replaceChildren(...n.map(s=>M("option",{value:s},f0[s]))),this.order.value=n.includes(e)?e:"number"}measureRows(){let{runs:t}=this.session,e=new Float64Array(this.rows.length+1);this.rows.forEach((s,r)=>{e[r+1]=e[r]+4+this.lanesIn(s).reduce((o,{total:a})=>o+a,0)}),this.tops=e,this.sheet.style.height=`${e[this.rows.length]}px`;let n=t.some(s=>Qe(s).from.length>0);this.empty.hidden=n||t.length===0,this.empty.textContent=this.session.isLive?"No work has begun yet.":"No agent of this run works on tasks or fails: there is nothing to chart.",this.scroller.hidden=!n}lanesIn({agents:t}){return yf(this.session.runs,t,this.leastRow)}queue(){this.isQueued||(this.isQueued=!0,requestAnimationFrame(()=>{this.isQueued=!1,this.draw(),this.moveCursor()}))}draw(){let{clientWidth:t,clientHeight:e,scrollTop:n}=this.scroller;if(t===0||e===0)return;this.scale=Mh(this.element,this.session.view);let s=io(this.axis,t,Wi),r=br(s,this.scale,Wi,this.session.clock),o=io(this.canvas,t,e);this.canvas.style.marginBottom=`${-e}px`;let a=Math.max(this.rowAt(n),0),l=Math.min(this.rowAt(n+e)+1,this.rows.length);o.font=sI,o.textBaseline="middle",this.drawLetters(o,a,l),o.save(),o.beginPath(),o.rect(this.scale.left,0,this.scale.width,e),o.clip(),o.textAlign="left";let c=new Qa(o,this.scale,this.session.runs,this.selectedTasks());for(let h=a;h<l;h++)this.drawRow(o,c,this.rows[h],this.tops[h]-n);this.drawParting(o,e),o.restore(),o.globalCompositeOperation="destination-over",this.drawGrid(o,r,a,l,e),o.globalCompositeOperation="source-over",this.showNames(a,l)}drawGrid(t,e,n,s,r){let{scrollTop:o,clientWidth:a}=this.scroller;t.strokeStyle=ve("--line"),t.lineWidth=1,t.beginPath();for(let c of e)t.moveTo(c+.5,0),t.lineTo(c+.5,r);let{selection:l}=this.session;for(let c=n;c<s;c++){let h=Math.round(this.tops[c+1]-o)-.5;l?.kind==="agent"&&this.rows[c].agents[l.run]===l.index&&(t.fillStyle=ve("--raised"),t.fillRect(0,this.tops[c]-o,a,this.tops[c+1]-this.tops[c])),t.moveTo(0,h),t.lineTo(a,h)}t.globalAlpha=.6,t.stroke(),t.globalAlpha=1}drawLetters(t,e,n){if(!(this.session.runs.length<2)){t.fillStyle=ve("--faint"),t.textAlign="right";for(let s=e;s<n;s++){let r=this.tops[s]-this.scroller.scrollTop+2;this.lanesIn(this.rows[s]).forEach(({total:o},a)=>{t.fillText(We[a],this.scale.left-5,r+o/2),r+=o})}}}selectedTasks(){let t=Mn(this.session);return this.session.runs.map(e=>t?.selection.kind==="task"?oa(e,t.run,t.selection):null)}drawRow(t,e,n,s){let r=s+2;if(this.lanesIn(n).forEach((o,a)=>{n.agents[a]>=0&&e.draw(a,n.agents[a],r,o),r+=o.total}),n.parting<1/0){let o=this.scale.x(n.parting);t.fillStyle=ve("--ink"),t.beginPath(),t.moveTo(o-4,s),t.lineTo(o+4,s),t.lineTo(o,s+5),t.fill()}}drawParting(t,e){let n=this.session.runs.length>1?this.session.difference?.event?.at:void 0;if(n!==void 0){let s=Math.round(this.scale.x(n))+.5;t.strokeStyle=ve("--ink"),t.lineWidth=1,t.setLineDash([4,3]),t.beginPath(),t.moveTo(s,0),t.lineTo(s,e),t.stroke(),t.setLineDash([])}}showNames(t,e){let n=this.rows.length<=iI,[s,r]=n?[0,this.rows.length]:[t,e],{selection:o}=this.session,a=[s,r,o?.kind,o?.run,o?.index].join();if(this.named?.key===a&&this.named.tops===this.tops)return;this.named={key:a,tops:this.tops};let l=Number(document.activeElement?.dataset.row??-1);for(;this.names.childElementCount>r-s;)this.names.lastElementChild.remove();for(;this.names.childElementCount<r-s;)this.names.append(Te("",c=>this.choose(c.currentTarget)));[...this.names.children].forEach((c,h)=>{let u=c,d=s+h,{name:f,agents:p}=this.rows[d],y=o?.kind==="agent"&&p[o.run]===o.index,m=this.tops[d];u.dataset.row=String(d),u.textContent=u.title=f,u.ariaPressed=String(y),u.tabIndex=h===0||y?0:-1,u.style.transform=`translateY(${m}px)`,u.style.height=`${this.tops[d+1]-m-1}px`}),l>=s&&l<r&&this.names.children[l-s].focus({preventScroll:!0})}choose(t){let e=this.rows[Number(t.dataset.row)],n=e.agents.findIndex(s=>s>=0);this.session.select({run:n,kind:"agent",index:e.agents[n]})}moveByKey(t){let e={ArrowUp:-1,ArrowDown:1,PageUp:-10,PageDown:10}[t.key],n=Number(t.target.dataset.row);if(e===void 0||Number.isNaN(n))return;t.preventDefault(),t.stopPropagation();let s=Math.min(Math.max(n+e,0),this.rows.length-1);this.scrollTo(s),this.draw(),this.names.querySelector(`[data-row='${s}']`)?.focus({preventScroll:!0})}scrollTo(t){let{scrollTop:e,clientHeight:n}=this.scroller,[s,r]=[this.tops[t],this.tops[t+1]];(s<e||r>e+n)&&(this.scroller.scrollTop=s<e?s:r-n)}reveal(){let t=Mn(this.session);if(t===null||this.scroller.contains(document.activeElement))return;let{run:e,selection:{kind:n,index:s,run:r}}=t,o=n==="agent"?s:e.taskAt(s,this.session.time)?.agent??-1,a=this.rows.findIndex(({agents:l})=>l[r]===o);o>=0&&a>=0&&this.scrollTo(a)}moveCursor(){this.scale.place(this.cursor,this.scroller.hidden?NaN:this.session.time)}rowAt(t){let e=0,n=this.rows.length;for(;e<n;){let s=e+n>>1;this.tops[s+1]<=t?e=s+1:n=s}return e}hit(t){let e=this.scroller.getBoundingClientRect(),n=t.clientX-e.left,s=t.clientY-e.top+this.scroller.scrollTop,r=this.rowAt(s),o=this.rows[r];if(o===void 0||n<this.scale.left)return null;let a=this.tops[r]+2,l=this.lanesIn(o),c=0;for(;c<l.length-1&&s>=a+l[c].total;c++)a+=l[c].total;let h=this.scale.time(n);return{row:o,run:c,time:h,bar:this.barAt(o.agents[c],c,h,s-a,l[c])}}barAt(t,e,n,s,r){if(t<0)return-1;let o=this.session.runs[e],a=Qe(o),l=Math.floor(s/r.height),c=2*((this.scale.to-this.scale.from)/this.scale.width),[h,u]=la(a,t,o.ticks(n-c),o.ticks(n+c)),d=-1;for(let f=u-1;f>=h;f--)(a.lane[f]===l&&!r.isCrowded||a.lane[f]===aa)&&o.seconds(a.to[f])>=n-c&&(d<0||a.task[d]<0)&&(d=d<0||a.task[f]>=0?f:d);return d}click(t){let e=this.hit(t);if(e===null)return;let{row:n,run:s,bar:r,time:o}=e,a=r<0?-1:Qe(this.session.runs[s]).task[r];a>=0?this.session.select({run:s,kind:"task",index:a}):n.agents[s]>=0&&this.session.select({run:s,kind:"agent",index:n.agents[s]}),this.session.seek(o)}showTip(t){let e=this.hit(t);if(this.canvas.classList.toggle("on-bar",e!==null&&e.bar>=0),e===null||e.bar<0){this.tip.hidden=!0;return}let n=this.session.runs[e.run],s=Qe(n),[r,o]=[n.seconds(s.from[e.bar]),Math.min(n.seconds(s.to[e.bar]),n.header.end)],a=f=>Gi(f,(o-r)/20,this.session.clock);this.tip.replaceChildren(M("strong",{},n.header.tasks[s.task[e.bar]]??e.row.name),` ${s.activities[s.activity[e.bar]].name||"work"} \xB7 ${e.row.name}`,M("br"),`${a(r)} to ${a(o)}, ${ze(o-r)}`),this.tip.hidden=!1;let l=this.element.getBoundingClientRect(),c=this.tip.offsetParent.getBoundingClientRect(),h=Math.min(t.clientX-c.left+12,l.width-this.tip.offsetWidth-8),u=t.clientY-c.top+16,d=u+this.tip.offsetHeight<c.height?u:u-this.tip.offsetHeight-28;this.tip.style.transform=`translate(${Math.round(h)}px, ${Math.round(d)}px)`}};var rI=24,bf=class{constructor(t,e){this.session=t;this.inspector=e;e.views.beliefs=this.element}session;inspector;element=M("section",{class:"beliefs","aria-label":"Beliefs"});update(){let t=Ei(this.session);t!==null&&ro(this.element,this.content(t.run,t.number))}content(t,e){let{session:n,inspector:s}=this,r=Mn(n);if(r?.selection.kind!=="agent"){let v=Kn(t).slice(0,rI).map(E=>Wn(n,e,ne(t,E)));return[ss("Select an agent to see what it believes, beside what is so."),M("nav",{},...v)]}let o=M("h2",{},`What ${r.name} believes${Cs(n)}`),a=s.look(t);if(a===null)return[o,ss(s.lack)];let{time:l,since:c,leaders:h,contacts:u,tasks:d}=a,f=r.selection.index;if(!Ti(t,f,l))return[o,ss("It is down.")];let y=[...oI(t,f,h,l),...u.map(v=>aI(t,v,l)),...d.map(v=>lI(t,v))].sort((v,E)=>Number(E.isWrong)-Number(v.isWrong)).map(({about:v,believed:E,truth:b,isWrong:R})=>M("tr",{class:R&&"wrong"},M("th",{scope:"row"},Wn(n,e,v)),M("td",{},E),M("td",{},...mn(n,e,b)))),m=M("tr",{},...["about","it believes","in fact"].map(v=>M("th",{},v))),g=c===0?"":` since ${Be(n,c)}`;return[o,M("table",{},M("thead",{},m),M("tbody",{},...y)),ss(`This follows from its messages and its own decisions${g}. What it senses is not shown.`)]}};function oI(i,t,e,n){let s=ha(i,n).filter(({of:h})=>!h),r=ai(i).leads.filter(({of:h})=>!h),a=s.find(({role:h,holder:u,isInterim:d})=>t===(d?u:h))?.holder??e[t]??-1,l=r.find(({holder:h})=>h===a)?.role,c=s.filter(h=>h.role===(l??h.role)).map(({holder:h})=>h);return r.length===0?[]:[{about:"leader",believed:a<0?"has heard of none":ne(i,a),truth:is(i,c),isWrong:a>=0&&c.join()!==String(a)}]}function aI(i,t,e){let{agent:n,heard:s,isSuspected:r}=t,o=ns(i,n,e),a=Ti(i,n,e)?"up":"down",l=s===null?"never heard":`heard ${ze(e-s)} ago`;return{about:ne(i,n),believed:`${r?"failed":"up"}; ${l}`,truth:o===n?a:`succeeded by ${ne(i,o)}`,isWrong:Gh(i,t,e)}}function lI(i,{task:t,holder:e,isDone:n,holders:s,doneBy:r,isWrong:o}){let a=r.length===0?[]:[`done by ${is(i,r)}`],l=s.length===0&&r.length>0?[]:[`held by ${is(i,s)}`];return{about:t,believed:`${n?"done":"held"} by ${ne(i,e)}`,truth:[...a,...l].join("; "),isWrong:o}}function Sf(i){return i.header.placements??[]}function m0(i,t){return Sf(i).filter(({from:e})=>e<=t+es).pop()}function Kb(i,t,e){return m0(i,e)?.nodes.find(({agents:n})=>n.includes(t))?.node}var g0=30,wf=class{constructor(t,e){this.session=t;this.inspector=e;e.views.network=this.element}session;inspector;element=M("section",{class:"network","aria-label":"Network"});update(){let{session:t,inspector:e}=this,n=Ei(t);if(n===null)return;let{run:s,number:r}=n,o=e.look(s),a=o?.time??t.time,l=(f,...p)=>M("li",{},...p,...mn(t,r,f)),c=[...ha(s,a).map(f=>jb(s,f,a,o?.leaders)),...zh(s,a).map(f=>y0(s,f))],h=(t.isPlaying?[]:o?.flying??[]).map(f=>`${Wh(s,f)}: ${f.text}${f.kind==="lost"?"; lost":""}`),u=hI(s),d=Math.max(u.filter(({at:f})=>f<=a).length-g0/2,0);ro(this.element,[Mf(`Now${Cs(t)}`,c,l,"Nobody leads, and no link is cut."),Mf("Cuts and changes of leader",u.slice(d),({at:f,text:p})=>l(p,Zn(t,f)," "),"This run has none."),Mf("In flight",h,l,o===null?e.lack:"No message. Pause at one, or step to it under \u201CMessages\u201D."),...Sf(s).length===0?[]:[this.nodes(s,a,l)]])}nodes(t,e,n){let s=Mf("Nodes of the cluster",m0(t,e)?.nodes??[],o=>n(cI(t,o)),"They were not recorded for this time."),r=Sf(t).find(({from:o})=>o>e+es);return r!==void 0&&s.append(M("p",{},"Agents change nodes at ",Zn(this.session,r.from),".")),s}};function Mf(i,t,e,n){let s=t.length>g0?[M("li",{},"\u2026")]:[],r=M("ul",{"aria-label":i},...t.slice(0,g0).map(o=>e(o)),...s);return M("div",{},M("h3",{},i),t.length===0?ss(n):r)}function cI(i,{node:t,count:e,agents:n}){return`${t} runs ${cn(e,"agent")}${n.length===0?"":`: ${is(i,n)}`}.`}function jb(i,t,e,n){let{role:s,holder:r,term:o,isInterim:a,of:l}=t;if(l)return`${ne(i,r)} leads ${l}.`;let c=[...(n??[]).keys()].filter(d=>d!==r&&n[d]===r&&Ti(i,d,e)),h=c.length===0?"":` ${is(i,c)}`,u=a?", as an interim leader":`, in the role of ${ne(i,s)}`;return`${ne(i,r)} leads${h} in term ${o}${s===r?"":u}.`}function y0(i,t,e=!1){let[n,s]=[is(i,t.side),is(i,Hh(i,t))],[r,o]=e?["Messages pass again",", and back"]:["No message passes",", or back"];return`${r} from ${n} to ${s}${t.isOneWay?"":o}.`}function hI(i){let{cuts:t,leads:e,crashes:n}=ai(i),s=r=>r.isInterim?`${ne(i,r.holder)} is elected for term ${r.term}, since its side gets no answer from ${ne(i,r.role)}. It cannot reach the journal to take over, so it leads only its own side.`:jb(i,r,r.from);return[...t.map(r=>({at:r.from,text:y0(i,r)})),...t.map(r=>({at:r.until??1/0,text:y0(i,r,!0)})),...n.filter(({agent:r,at:o})=>e.some(a=>a.holder===r&&a.from<=o&&o<=(a.until??o))).map(({agent:r,at:o})=>({at:o,text:`The leader ${ne(i,r)} crashes.`})),...e.filter(({term:r,of:o})=>r>1||o).map(r=>({at:r.from,text:s(r)}))].filter(({at:r})=>r<=i.header.end).sort((r,o)=>r.at-o.at)}var x0=150,dI=200,fI={call:"call for",refusal:"no bid for",award:"award of",rejection:"rejection for"},pI=new Set(["crash","recovery","stop","detection","suspicion","lead"]),mI=new Set(["return","wait","loss","repetition"]),gI=new Set(["detection","suspicion"]);function Jb(i,t,e){let n=(h,u)=>i.column(`message.${h}`)[u],s=t?.kind==="task"?["task"]:["from","to"],r=[...i.column("message.sent").keys()].filter(h=>Math.min(n("from",h),n("to",h))>=0&&(t===null||s.some(u=>n(u,h)===t.index))),o=r.map(h=>i.seconds(n("sent",h))),a=Math.max(Ne(o,0,o.length,e)-x0,0),l=r.slice(a,a+2*x0).map(h=>{let u=i.header.messageRoles[n("kind",h)],d=u===null?i.header.messageKinds[n("kind",h)]:fI[u],f=n("bid",h),y=`${Number.isFinite(f)?`bid of ${Qt(f)} for`:d} ${i.header.tasks[n("task",h)]??""}`.trim(),m={at:i.seconds(n("sent",h)),from:n("from",h),to:n("to",h)},g=i.fateOf(h),v=g===2?`${y}; still on its way at the end`:y;return g===1?{...m,text:`${y}; lost`,kind:"lost"}:{...m,text:v,kind:u==="award"?"award":"message"}}),c=o[a+2*x0]??null;return{from:a===0?0:o[a],until:c,lines:l,folded:0,foldedLost:0}}function Qb(i,t,{from:e,until:n,lines:s}){let r=t?.kind==="task",o=s.filter(({kind:h})=>!r||h!=="message"),a=new Set(o.flatMap(h=>[h.from,h.to])),[l,c]=r?[s[0]?.at??e,s.at(-1)?.at??e]:[e,n??1/0];return Pl(i).filter(({time:h,kind:u,agent:d,task:f})=>mI.has(u)?e<=h&&h<=(n??1/0)&&(t===null||t.index===(r?f:d)):l<=h&&h<=c&&(u==="cut"||pI.has(u)&&a.has(d))).slice(0,dI).map(h=>{let u={at:h.time,from:h.agent,to:h.agent},d=Ka(i,h);return gI.has(h.kind)?{...u,text:`timeout: ${d}`,kind:"timeout"}:{...u,text:d,kind:"note"}})}var v0=8,Tf=class{constructor(t,e){this.session=t;let n=M("div",{class:"tools"},Te("Previous",()=>this.goTo(this.current-1)),Te("Next",()=>this.goTo(this.current+1)),...t.backend.isServer?[this.heartbeats]:[],this.about);this.element=M("section",{class:"sequence tall","aria-label":"Messages"},n,this.scroller),e.views.messages=this.element}session;element;question=new ua("messages",()=>this.session.changed("time"));heartbeats=Te("Heartbeats",()=>this.toggleHeartbeats(),{class:"toggle","aria-pressed":"false"});about=M("span",{class:"about"});head=M("div",{class:"lanes"});rows=M("ol");scroller=M("div",{class:"diagram"},M("header",{},this.head),this.rows);stored=null;shown=null;lines=[];lanes=[];current=-1;update(t){let{session:e,question:n}=this,s=Ei(e);if(s===null)return;let{time:r,selection:o}=e,a=({from:h,until:u})=>(h===0||h<r)&&r<(u??1/0),l=Mn(e);if(e.backend.isServer){let h=l===null?{}:{[l.selection.kind]:l.name};n.ask(s.run,{...h,heartbeats:this.heartbeats.ariaPressed},r,a)}(this.stored===null||t.has("runs")||t.has("selection")||!a(this.stored))&&(this.stored=Jb(s.run,o,r));let c=n.answer??this.stored;c!==this.shown&&this.show(s.run,s.number,c),di(this.about,`${l?.name??"All agents"}${Cs(e)}: ${this.describe(c)}`),this.lines[this.current]?.at!==r&&this.mark(Ne(this.lines.map(({at:h})=>h),0,this.lines.length,r+es))}describe({lines:t,from:e,until:n,folded:s,foldedLost:r}){let{answer:o,problem:a}=this.question;if(o===null)return this.session.backend.isServer?`the stored messages only. ${a||"Simulating the run again for the others\u2026"}`:"a report has only some messages of the negotiation; \u201Ctaskswarm view\u201D shows all.";if(t.length===0&&this.session.selection?.kind==="task")return"no message names this task; select its agent.";let l=cn(t.filter(({kind:h})=>h!=="timeout").length,"message"),c=r===0?"":`, ${Qt(r)} of them lost`;return l+(e===0&&n===null?"":" around the cursor")+(s===0?"":`; ${cn(s,"heartbeat")} and repetitions folded away${c}`)}show(t,e,n){let{selection:s}=this.session,r=JSON.stringify(this.lines[this.current]);this.shown=n,this.lines=[...Qb(t,s,n),...n.lines].sort((c,h)=>c.at-h.at);let o=[...n.lines.filter(({kind:c})=>c==="award"),...n.lines].flatMap(({from:c,to:h})=>[c,h]),a=[...new Set(s?.kind==="agent"?[s.index,...o]:o)],l=a.length>v0;this.lanes=a.slice(0,l?v0-1:v0).sort((c,h)=>c-h),this.head.replaceChildren(...this.lanes.map(c=>ne(t,c)).map(c=>M("span",{title:c},Wn(this.session,e,c))),...l?[M("span",{},"others")]:[]),this.scroller.style.setProperty("--lanes",String(Math.max(this.head.children.length,1))),this.rows.replaceChildren(...this.lines.map((c,h)=>this.makeRow(t,c,h))),this.current=-1,this.scroller.scrollTop=0,this.mark(this.lines.findIndex(c=>JSON.stringify(c)===r))}makeRow(t,e,n){let{at:s,from:r,to:o,text:a,kind:l}=e,c=p=>[...this.lanes,p].indexOf(p),[h,u]=[c(r),c(o)],d=M("i",{class:["left","self","right"][Math.sign(u-h)+1]});d.style.setProperty("--first",String(Math.min(h,u))),d.style.setProperty("--span",String(Math.abs(u-h)));let f=r===o?"":`${Wh(t,e)} `;return M("li",{class:l,click:()=>this.goTo(n)},M("time",{},Gi(s+t.header.tick,.001,this.session.clock)),M("div",{class:"lanes"},...h<this.head.children.length?[d]:[]),M("p",{},M("span",{},f),a))}goTo(t){let e=this.lines[t];e!==void 0&&(this.mark(t),this.session.play(!1),this.session.seek(e.at))}mark(t){if(t===this.current)return;this.rows.children[this.current]?.removeAttribute("aria-current"),this.current=t;let e=this.rows.children[t];e?.setAttribute("aria-current","true"),this.scroller.scrollTop=(e?.offsetTop??0)-this.scroller.clientHeight/2}toggleHeartbeats(){this.heartbeats.ariaPressed=String(this.heartbeats.ariaPressed!=="true"),this.session.changed("time")}};function Vc(i){return i.header.failures??[]}function _0({decisions:i}){return i[0].directive==="escalate"}function Ef(i,t,e=-1){let n=Vc(i).filter(({at:s})=>s<=t+i.header.tick+es);return n.filter(s=>s.agent===e||s.struck.includes(e)).at(-1)??n.at(-1)}function Io(i,t){let{decisions:e}=t;return e.flatMap(({squad:n,directive:s},r)=>{let o=e.at(r+1),a=e.filter(h=>h.squad===n&&h.limit!=="").map(({limit:h})=>h),l=a.length===0?"":`its limit of ${a.join(", and of ")} is reached`,c=yI(i,t,e[r],o);return o?.squad===n?[]:[{squad:n,directive:s,text:c,reason:l}]})}function yI(i,{agent:t,at:e,until:n},s,r){let{squads:o}=i.header,a=s.isForSquad?`all of ${o[s.squad]}`:`only ${ne(i,t)}`;switch(s.directive){case"restart":return`restarts ${a}${n===null?"":` after ${ze(Number((n-e).toPrecision(3)))}`}`;case"stop":return`stops ${a} for good`;default:return r===void 0?"escalates, with nobody above it":`escalates to ${o[r.squad]}`}}var Gr={future:"not announced yet",open:"waiting",awarded:"assigned",started:"in progress",done:"done",lost:"not done",cancelled:"cancelled",dropped:"dropped"},Vr=["idle","busy","down","gone","transferring","loading","waiting"],xI={awarded:"awarded",started:"started",completed:"done",failed:"lost",expired:"lost",cancelled:"cancelled",dropped:"dropped"};function Wc(i){return xI[i]??"open"}function tS(i){return Gr[Wc(i)]}var b0=30,eS=6,vI={restart:"restarts a member that fails",stop:"stops a member that fails",escalate:"escalates a failure",restartThenEscalate:"restarts a member up to a limit, then escalates",decider:"asks the program about each failure"},_I={restart:"restarts the whole squad",stop:"stops the whole squad",escalate:"goes to its parent",restartThenEscalate:"restarts the whole squad up to a limit, then goes to its parent",decider:"is decided by the program"},bI=["escalate","restartThenEscalate","decider"],SI={restart:"",stop:"; stopped",escalate:"; escalated"},Af=class{constructor(t,e){this.session=t;e.views.supervisors=this.element}session;element=M("section",{class:"supervisors tall","aria-label":"Supervisors"});failure;update(){let t=Ei(this.session);if(t===null)return;let{run:e,number:n}=t,s=Mn(this.session)?.selection;this.failure=Ef(e,this.session.time,s?.kind==="agent"?s.index:-1),ro(this.element,e.header.agents.length===0?[ss("This run has too many agents to list.")]:[Rs("ul","tree",...this.squadsBelow(e,n,null)),s?.kind==="agent"?this.details(e,n,s.index):this.decisions(e,n)])}decisions(t,e){let{session:n,failure:s}=this,r=Vc(t),o=ss("Select an agent to see its failures, and where its tasks went."),a=r.slice(0,s===void 0?0:r.indexOf(s)+1).slice(-eS).reverse(),l=u=>M("li",{"aria-current":String(u===s)},Zn(n,u.at)," ",Wn(n,e,ne(t,u.agent)),` fails${u.cause&&` (${u.cause})`}.`,...Io(t,u).flatMap(({squad:d,text:f,reason:p})=>[` The supervisor of ${t.header.squads[d]} `,M("b",{},f),`${p&&`: ${p}`}.`]));if(r.length===0)return Rs("div","details",...ai(t).crashes.length>0?[ss("No supervisor has had to decide: the scenario says how each failure ends.")]:[],o);let c=r.find(({at:u})=>u>(s?.at??-1)),h=c===void 0?[]:[M("p",{},"Next failure: ",Zn(n,c.at))];return Rs("div","details",M("h3",{},"Decisions so far"),Rs("ul","decisions",...a.map(l)),...h,o)}squadsBelow(t,e,n){let{squads:s,crashes:r}=ai(t),{failure:o}=this,a=o===void 0?[]:Io(t,o),l=new Set([...r,...sS(t)].map(({agent:c})=>c));return s.flatMap(({parent:c,directive:h,onEscalation:u},d)=>{if(c!==n)return[];let f=t.header.squads[d],p=Kn(t).filter(x=>t.column("squad")[x]===d).sort((x,S)=>Number(l.has(S))-Number(l.has(x))),y=a.findIndex(x=>x.squad===d);y===0&&p.indexOf(o.agent)>=b0&&p.unshift(...p.splice(p.indexOf(o.agent),1));let m=this.squadsBelow(t,e,f),g=h===null||u===null?[]:[...p.length>0?[vI[h]]:[],...bI.includes(h)||m.length>0?[`an escalation ${_I[u]}`]:[]],v=p.length-b0,E=Rs("li",y===0?"members climbed":"members",...p.slice(0,b0).map(x=>this.member(t,e,x)),...v>0?[M("span",{},cn(v,"further member"))]:[]),b=M("div",{class:"supervisor"},M("b",{},`Supervisor of ${f}${Cs(this.session)}`),...y<0?g.map(x=>M("span",{},x)):[nS(y+2,a[y].text),M("span",{},a[y].reason)]),R=[...p.length>0?[E]:[],...m],T=a[y]?.directive==="escalate"?"squad climbed":"squad";return R.length===0?[]:[Rs("li",T,b,Rs("ul","children",...R))]})}member(t,e,n){let{session:s}=this,r=ns(t,n,s.time),{status:o}=t.statusAt(n,s.time),a=Vr[o],l=Xo(o)?"busy":a,c=iS(t,n,s.time).length,h=Kb(t,n,s.time),u=[r===n?a:`role held by ${ne(t,r)}`,...c>0?[cn(c,"failure")]:[],...h===void 0?[]:[`on ${h}`]],d=s.selection?.kind==="agent"&&s.selection.index===n;return M("div",{class:`member ${r===n?l:"gone"}`,"aria-current":String(d)},Wn(s,e,ne(t,n)),M("span",{},u.join(", ")),...this.failure?.agent===n?[nS(1,`fails at ${Be(s,this.failure.at)}`)]:[])}details(t,e,n){let{session:s}=this,{time:r}=s,o=iS(t,n,r),a=({until:d})=>d!==null&&d<=r,l=[[t.statusAt(n,r).held,`open ${t.header.run.noun}`],[o.filter(d=>a(d)&&d.successor===null).length,"restart"],[o.filter(({directive:d})=>d==="escalate").length,"escalation"]],c=({successor:d})=>d===null?"restarted":`succeeded by ${ne(t,d)}`,h=d=>M("li",{},Zn(s,d.at),` crashed${d.cause&&`: ${d.cause}`}${SI[d.directive]}`,...a(d)?[`; ${c(d)} at `,Zn(s,d.until)]:[]),u=l.filter(([d])=>d>0).map(d=>cn(...d)).join(", ");return Rs("div","details",M("p",{},M("b",{},ne(t,n)),u&&`: ${u}`),Rs("ul","failures",...o.slice(-eS).map(h),...MI(t,n,r).map(d=>M("li",{},...mn(s,e,d)))))}};function nS(i,t){return M("span",{class:"decision"},M("i",{},String(i)),t)}function iS(i,t,e){return ai(i).crashes.filter(n=>n.agent===t&&n.at<=e)}function sS(i){return jn(i).filter(({kind:t,task:e})=>e>=0&&(t==="return"||t==="loss"))}function MI(i,t,e){let n=new Map;for(let{task:s,time:r}of sS(i).filter(o=>o.agent===t&&o.time<=e)){let o=wI(i,s,r,e),a=o===t?"came back to it":`went to ${ne(i,o)}`,l=o<0?"found no other holder":a;n.set(l,(n.get(l)??new Set).add(i.header.tasks[s]))}return[...n].map(([s,r])=>`${Nl([...r])} ${s}`)}function wI(i,t,e,n){let[s,r]=i.rows("change",t);for(let o=s;o<r;o++){let a=i.seconds(i.column("change.time")[o]);if(e<=a&&a<=n&&i.header.changeKinds[i.column("change.kind")[o]]==="awarded")return i.column("change.agent")[o]}return-1}var rS=200,Cf=class{constructor(t){this.session=t;let n=M("tr",{},...["run","scenario","kind","strategy","seed","state","started",""].map(s=>M("th",{scope:"col"},s)));this.element=M("section",{class:"runs","aria-label":"Runs"},this.search,M("div",{class:"runs-table"},M("table",{},M("thead",{},n),this.rows),this.note)),this.search.addEventListener("input",()=>this.show())}session;element;search=M("input",{type:"search",placeholder:"Name, kind, strategy, id\u2026","aria-label":"Search runs",autofocus:!0});rows=M("tbody");note=M("p",{class:"empty"});entries=[];askedAt=-1/0;update(t){t.has("layout")&&performance.now()>this.askedAt+1e3?(this.askedAt=performance.now(),this.session.backend.runs().then(e=>{this.entries=e,this.show()},e=>this.note.textContent=qn(e).join(" "))):t.has("runs")&&this.show()}show(){let t=this.search.value.toLowerCase().split(/\s+/),e=this.entries.filter(s=>{let r=[s.id,s.name,s.kind,s.strategy,s.state,`seed ${s.seed}`].join(" ").toLowerCase();return t.every(o=>r.includes(o))});this.rows.replaceChildren(...e.slice(0,rS).map(s=>this.makeRow(s)));let n=e.length-rS;this.note.textContent=n>0?`${n} older runs are left out: search for them.`:e.length===0?"No stored run is like that.":""}makeRow(t){let e=this.session.runs.map(({header:o})=>o.run.id),n=o=>{this.session.open(o),this.element.closest("dialog")?.close()},s=e[0],r=M("td",{class:"actions"},Te("Open",()=>n([t.id]),{"aria-label":`Open ${t.id}`,disabled:e.length===1&&s===t.id}));return s!==void 0&&r.append(Te("Beside",()=>n([s,t.id]),{"aria-label":`Open ${t.id} beside ${s}`,disabled:e.includes(t.id),title:`Show it beside ${s}`})),M("tr",{"aria-current":e.includes(t.id)?"true":null},M("th",{scope:"row"},t.id),M("td",{},t.name),M("td",{},t.kind),M("td",{},t.strategy),M("td",{},t.seed),M("td",{class:t.state},t.state),M("td",{},TI(t.started)),r)}};function TI(i){let t=new Date(i),e=t.toDateString()===new Date().toDateString(),n=t.toLocaleTimeString("en-GB",{hour:"2-digit",minute:"2-digit"});return e?`today ${n}`:`${t.toLocaleDateString("en-GB",{day:"numeric",month:"short"})} ${n}`}var oS=new WeakMap;function Rf(i,t,e){let n=t+e+es,s=i.filter(({at:o})=>o<=n).length,r=(i.at(s)?.former?.until??1/0)<=n;return s===0||r&&i[s-1].award!==null?s:s-1}function aS(i){let t=oS.get(i);return t===void 0&&(t=i.header.tasks.flatMap((e,n)=>EI(i,n)).sort((e,n)=>e.at-n.at),oS.set(i,t)),t}function EI(i,t){let e=i.header.changeKinds.indexOf("awarded"),[n,s]=i.rows("change",t),r=[],o=-1;for(let a=n;a<s;a++)if(i.column("change.kind")[a]===e){let l=i.column("change.agent")[a];o>=0&&o!==l&&r.push({at:i.seconds(i.column("change.time")[a]),task:t,from:o,to:l}),o=l}return r}var lS=392,AI=860,S0=8,M0={won:"winner",joined:"joins",outbid:"",uncounted:"not counted",refused:"no bid",silent:"no answer"};function Pf({runs:i}){return document.getElementById("world").clientWidth/i.length>=AI}function If(i,t,e,n,s){let r=n[s],o=(v,E,b)=>Te(v,()=>{i.play(!1),i.seek(b.at)},{class:"icon",title:E,"aria-label":E,disabled:b===void 0}),a=n.length<2?[]:[M("nav",{},o("\u2039","Previous call",n[s-1]),`${s+1} of ${n.length}`,o("\u203A","Next call",n[s+1]))],l=M("section",{class:"card call","aria-label":`Call for ${e}`},M("header",{},M("b",{},e),...a),...II(n,s)),c=(v,E,b)=>l.append(M("p",{class:v},M("strong",{},E),...mn(i,t,b&&`: ${b}`,e))),{answers:h,at:u,award:d,former:f,caller:p}=r,y=v=>l.append(M("p",{class:"when"},`${v} at `,Zn(i,u))),m=h.length>0,g=!m&&f?.why==="";if(m||y(d===null?`${p} has nobody to call`:`Assigned by ${p} without a call`),f!==null&&c("former",CI(f.agent,d?.winner),g?d?.why??"":f.why),m&&y(`Call for bids by ${p}`),!g){let v=m?"wins":"gets it";d===null?c("outcome vain",`Nobody ${v}`,""):c("outcome",`\u2605 ${d.winner} ${v}`,d.why)}return m&&l.append(...RI(i,t,r)),l}function cS(i,t,e){let n=i.runs[t],s=ne(n,e.agent),r=Io(n,e).map(({squad:a,directive:l,text:c,reason:h},u,d)=>M("li",{class:l},M("i",{},String(u+2)),`Supervisor of ${n.header.squads[a]} `,M("strong",{},c),h&&`: ${h}`,...u<d.length-1||e.struck.length===0?[]:[M("span",{},`This also takes down ${is(n,e.struck)}.`)])),o=M("li",{class:"crash"},M("i",{},"1"),Wn(i,t,s)," ",M("strong",{},"fails"),e.cause&&`: ${e.cause}`);return M("section",{class:"card failure","aria-label":`Failure of ${s}`},M("header",{},M("b",{},`Failure of ${s}`),"at ",Zn(i,e.at)),M("ol",{},o,...r))}function CI(i,t){return t===void 0?`Taken back from ${i}`:t===i?`${i} gets it again`:`${t} takes over from ${i}`}function RI(i,t,{answers:e,highestWins:n,leftOut:s}){let r=n?"score (the highest is best)":"bid (the lowest is best)",o=M("tr",{},M("th",{},"agent"),M("th",{colspan:2},r));return[M("table",{},M("thead",{},o),M("tbody",{},...PI(i,t,e))),...s===""?[]:[M("p",{class:"rest"},`and ${s}`)]]}function PI(i,t,e){let n=new Map;for(let s of e){let r=s.bid===""?`${s.outcome} ${s.note}`:s.agent;n.set(r,[...n.get(r)??[],s])}return[...n.values()].map(s=>{let{outcome:r,bid:o,note:a}=s[0],l=M0[r],c=M("td",{class:"note"},...l===""?[]:[M("b",{},l),a&&": "],...mn(i,t,a));c.title=ca(c.textContent);let h=Wn(i,t,Nl(s.map(({agent:u})=>u)));return M("tr",{class:r},...o===""?[M("td",{colspan:3},h,`: ${l}`,...mn(i,t,a&&` (${a})`))]:[M("th",{scope:"row"},h),M("td",{class:"bid"},o),c])})}function II(i,t){let e=i.filter(({award:o,former:a})=>o!==null&&o.winner!==a?.agent),n=e.filter(({at:o})=>o<=i[t].at).length-1,s=Math.max(Math.min(n-2,e.length-S0),0),r=e.slice(s,s+S0).flatMap(({award:o},a)=>[a>0?" \u2192 ":"",M(s+a===n?"b":"span",{},o.winner)]);return e.length<2?[]:[M("p",{class:"holders"},"Holders in turn: ",s>0?"\u2026 \u2192 ":"",...r,s+S0<e.length?" \u2192 \u2026":"")]}var LI=1e-4;function $c(i){return i.taskCount>0||i.column("status.value").includes(1)}var Lf=class{constructor(t,e){this.run=t;let{header:n}=t,s=Math.max(t.column("path.first").length-1,0);this.middle=e.middle.toArray(),this.size=e.size.toArray(),this.positions=new Float32Array(3*t.agentCount),this.directions=new Float32Array(3*t.agentCount),this.status=new Uint8Array(s),this.held=new Uint16Array(s),this.lights=new Uint32Array(t.hasLights?s:0),this.isWork=$c(t),this.moves=Array.from({length:s},(r,o)=>{let[a,l]=t.rows("path",o);return t.space!=="graph"&&l-a>1}),this.taskPositions=this.placeTasks(),this.placedTasks=n.tasks.map((r,o)=>o).filter(r=>!Number.isNaN(this.taskPositions[3*r])),this.journeys=this.placedTasks.filter(r=>t.column("task.placed")[r]===2).map(r=>({task:r,from:this.firstStopOf(r),to:this.placeOf("task",r,"to")})),this.taskStates=n.tasks.map(()=>"future"),this.taskAgents=new Int32Array(t.taskCount),this.changeStates=n.changeKinds.map(Wc),this.wrecked=Ah(t)}run;time=0;positions;directions;status;held;lights;taskPositions;placedTasks;taskStates;taskAgents;isWork;moves;middle;size;wrecked;changeStates;journeys;moveTo(t){this.time=t;let{run:e,positions:n,middle:s,status:r}=this;e.positionsAt(t,n,this.directions),e.statusesAt(t,r,this.held),this.lights.forEach((c,h)=>{this.lights[h]=e.lightAt(h,t)});for(let c=0;c<r.length;c++){for(let h=0;h<3;h++)n[3*c+h]-=s[h];r[c]===3&&e.isAbsent(c,t)?n.fill(NaN,3*c,3*c+3):r[c]===3&&t>=this.wrecked[c]&&(r[c]=2)}let o=e.column("change.time"),a=e.column("change.kind"),l=e.column("change.agent");for(let c=0;c<this.taskStates.length;c++){let[h,u]=e.rows("change",c),d=Ne(o,h,u,t/e.header.tick);this.taskStates[c]=d<h?"future":this.changeStates[a[d]],this.taskAgents[c]=d<h?-1:l[d]}for(let{task:c,from:h,to:u}of this.journeys){let d=this.taskStates[c];this.taskPositions.set(d==="started"||d==="done"?u:h,3*c)}t>=e.header.end&&e.header.run?.state==="completed"&&e.column("task.undone").forEach(c=>{this.taskStates[c]="lost"})}isLate(t){return this.taskStates[t]==="done"&&(this.run.column("task.late")[t]??0)>0}lift(t){for(let e=1;e<this.positions.length;e+=3)this.positions[e]+=t}placeOf(t,e,n="from"){return(n==="to"?["toX","toY","toZ"]:["x","y","z"]).map((s,r)=>{let o=this.run.column(`${t}.${s}`);return o.length===0?0:this.run.place(o[e],r)-this.middle[r]})}linesOf(t){let{run:e,middle:n}=this,{min:s}=e.header.box,[r,o]=[e.column(`${t}.x`),e.column(`${t}.y`)];return Array.from({length:e.column(`${t}.first`).length-1},(a,l)=>{let[c,h]=e.rows(t,l);return Array.from({length:h-c},(u,d)=>[s[0]+r[c+d]-n[0],s[1]+o[c+d]-n[1]])})}firstStopOf(t){let{run:e,middle:n,size:s}=this,r=this.placeOf("task",t),o=LI*Math.max(...s);return e.header.marks.some(({kind:l,at:c})=>l==="depot"&&Math.hypot(c[0]-n[0]-r[0],c[1]-n[1]-r[1])<=o)?this.placeOf("task",t,"to"):r}placeTasks(){let t=new Float32Array(3*this.run.taskCount).fill(NaN);return this.run.column("task.placed").forEach((e,n)=>{e>0&&t.set(this.placeOf("task",n),3*n)}),t}};function hS(i,t,{parent:e,lines:n}){let s=n.map(({depth:r,task:o,state:a,values:l})=>{let c=M("li",{"aria-level":r+1},...o?[Wn(i,t,o)," "]:[],...mn(i,t,a),M("code",{},l));return c.style.setProperty("--depth",String(r)),c});return M("section",{class:"task-tree","aria-label":"Tree of parts"},...e?[M("p",{},"A part of ",Wn(i,t,e))]:[],M("ul",{},...s))}function uS(i,t,e,n){let s=new Map(e.parts.map(({use:l,label:c})=>[l,c])),r=(l,c,h,u)=>{let d=M("i",{class:l,title:u}),f=e.until-e.from||1;return d.style.left=`${100*(c-e.from)/f}%`,d.style.width=`${100*(h-c)/f}%`,d},o=e.spans.map(({name:l,step:c,remark:h,intervals:u,critical:d})=>{let f=Mr(i.runs[t],l),p=[c,h].filter(Boolean).join(": "),y=f===null?c:Te(c,()=>i.select({run:t,...f}),{class:"link task"}),m=u.map(({use:v,from:E,until:b})=>r(v,E,b,`${p}; ${s.get(v)??v} ${ze(b-E)}`)),g=u.reduce((v,{from:E,until:b})=>v+b-E,0);return M("tr",{"aria-current":l===n&&"true"},M("th",{scope:"row",title:p},y),M("td",{class:"bars"},...m,...d?[r("critical",...d,"critical path")]:[]),M("td",{},ze(g)))}),a=e.parts.map(({use:l,label:c,seconds:h})=>M("li",{},M("i",{class:l}),`${c} ${ze(h)}`));return M("section",{class:"waterfall","aria-label":"Steps of the session"},M("p",{},...mn(i,t,`${e.outcome}.`)),M("ul",{},M("li",{},M("i",{class:"critical"}),"critical path:"),...a),M("table",{},M("tbody",{},...o)),...e.leftOut>0?[M("p",{class:"faint"},`and ${cn(e.leftOut,"shorter step")}`)]:[])}var w0=12,dS=new Set(["call","bid","refusal","defeat"]),kI={done:"done",late:"late","not-done":"not done",unknown:"unknown",agent:""},kf=class{constructor(t){this.session=t;this.timeline=new Ja(t),this.element=M("section",{class:"story","aria-label":"Story"},M("div",{class:"bar-of-tools"},this.search),this.found,this.head,this.state,this.card,this.top,this.timeline.element),this.search.addEventListener("input",()=>this.find()),this.search.addEventListener("keydown",({key:e})=>e==="Enter"&&this.found.querySelector("button")?.click())}session;element;search=M("input",{type:"search",placeholder:"Find by name","aria-label":"Find by name"});found=M("ul",{class:"found","aria-label":"Found"});head=M("header",{class:"story-head"});state=M("p",{class:"story-state"});card=M("div",{class:"story-card"});top=M("div",{class:"story-top"});brief=Te("Bids",()=>this.toggleBids(),{class:"toggle",title:"Show calls, bids and refusals","aria-pressed":"true"});timeline;key="";asked=null;call;story=null;isBrief=!1;update(t){t.has("runs")&&df(this.element,this.session),(t.has("selection")||t.has("runs"))&&this.load(),(t.has("time")||t.has("selection")||t.has("runs"))&&(this.showState(),this.timeline.follow()),this.showCall()}showCall(){let{session:t,story:e}=this,n=e===null||Pf(t)?void 0:t.runs.at(e.run),s=n===void 0?[]:e.story.calls??[],r=Rf(s,t.time,n?.header.tick??0);s.at(r)!==this.call&&(this.call=s.at(r),this.card.replaceChildren(...this.call===void 0?[]:[If(t,e.run,e.story.subject,s,r)]))}find(){let t=this.search.value.trim().toLowerCase(),e=this.session.runs[0],n=t===""||e===void 0?[]:[...Kn(e).map(r=>ne(e,r)),...e.header.tasks].filter(r=>r.toLowerCase().includes(t));n.sort((r,o)=>Number(o.toLowerCase().startsWith(t))-Number(r.toLowerCase().startsWith(t)));let s=n.length>w0?`and ${Qt(n.length-w0)} more`:t!==""&&n.length===0?"Nothing has this name.":null;this.found.replaceChildren(...n.slice(0,w0).map(r=>M("li",{},Wn(this.session,0,r))),...s===null?[]:[M("li",{class:"faint"},s)])}load(){let t=Mn(this.session);if(t===null){this.key="",this.asked=null,this.head.replaceChildren(),this.showTroubles();return}let{run:e,selection:{kind:n,run:s},name:r}=t,o=`${e.header.run.id} ${n} ${r} ${this.session.runs.length}`,a=o===this.key,l=this.session.stories.ask(e,t.selection);a&&l===this.asked||(this.key=o,this.asked=l,this.head.replaceChildren(M("h2",{},r),M("span",{class:"faint"},n),this.choice(s),this.brief,Te("Close",()=>this.session.select(null),{class:"link quiet"})),a||(this.search.value="",this.find(),this.say("Reading the history\u2026")),l.then(c=>{l===this.asked&&(this.story={story:c,run:s},this.show(),this.showCall())},c=>l===this.asked&&this.say(qn(c).join(" "))))}say(t){this.story=null,this.brief.hidden=!0,this.top.replaceChildren(),this.timeline.say(t)}toggleBids(){this.isBrief=!this.isBrief,this.brief.ariaPressed=String(!this.isBrief),this.show()}choice(t){return zr(this.session,t,e=>{let n=Mn(this.session),s=this.session.runs[e];if(n!==null&&s!==void 0){let r=oa(s,n.run,n.selection);r>=0&&this.session.select({run:e,kind:n.selection.kind,index:r})}})}show(){if(this.story===null)return;let{run:t,story:{subject:e,lines:n,outcome:s,conclusion:r,parts:o=[],tree:a,job:l}}=this.story,c=f=>mn(this.session,t,f,e),u=s==="done"&&DI(this.session.runs[t],e)?"done in time":kI[s]??s;this.top.replaceChildren(M("p",{class:`conclusion ${s}`},...u===""?[]:[M("strong",{},u)],M("span",{},...c(r)))),o.length>0&&this.top.append(M("table",{class:"parts","aria-label":"Where the time went"},M("tbody",{},...o.map(({use:f,seconds:p})=>M("tr",{},M("th",{scope:"row"},f),M("td",{},ze(p))))))),a&&this.top.append(hS(this.session,t,a)),l&&this.top.append(uS(this.session,t,l,e));let d=n.filter(({kind:f})=>!this.isBrief||!dS.has(f));this.timeline.show(`History of ${e}`,d.map(({at:f,kind:p,text:y})=>({at:f,kind:p,describe:()=>c(y)}))),this.brief.hidden=!n.some(({kind:f})=>dS.has(f))}showState(){let t=Mn(this.session);if(this.state.hidden=t===null,t===null)return;let{run:e,selection:{kind:n,index:s}}=t,r=n==="agent"?OI(e,s,this.session.time):UI(e,s,this.session);this.state.textContent!==r&&(this.state.textContent=r)}showTroubles(){let{runs:t}=this.session,e=NI(t),n=t.flatMap(({header:r},o)=>r.run.findings.map(a=>M("li",{},t.length>1?`${We[o]}: ${a}`:a))),s="What went wrong";this.story=null,this.top.replaceChildren(...n.length===0?[]:[M("h3",{},"What the audit found"),M("ul",{class:"findings",tabindex:0},...n)],M("p",{class:"empty"},"Select anything in the world or the chart to read its story."),...e.length===0?[]:[M("h3",{},s)]),this.timeline.show(s,e.map(r=>({at:r.at,kind:r.kind,describe:()=>this.describeTrouble(r)})))}describeTrouble(t){let[e,n,s]=h0(t),r=a=>mn(this.session,t.run,a),o=t.names.length===1?[Wn(this.session,t.run,e)]:r(e);return[t.isShared?"":`${We[t.run]}: `,...o,M("strong",{},n),...r(s)]}};function NI(i){let t=new Map;return i.forEach((e,n)=>{for(let s of ff(e)){let r=[s.at.toFixed(3),s.kind,s.reason,...s.names].join(),o=t.get(r);t.set(r,{...s,run:o?.run??n,isShared:o!==void 0||i.length===1})}}),[...t.values()].sort((e,n)=>e.at-n.at)}function DI(i,t){let e=i?.column("task.due")[i.header.tasks.indexOf(t)];return e!==void 0&&Number.isFinite(i.seconds(e))}function OI(i,t,e){let{status:n,held:s}=i.statusAt(t,e);return`now ${i.isAbsent(t,e)?"not in the world":n===0&&!$c(i)?"up":Vr[n]}${s===0?"":`, with ${cn(s,i.header.run.noun)}`}`}function UI(i,t,e){let n=i.taskAt(t,e.time);if(n===null)return Gr.future;let s=n.agent<0?"":` (${ne(i,n.agent)})`;return`now ${tS(n.kind)}${s}, since ${Be(e,n.since)}`}var FI=["failures","kernel","negotiation","network"],Nf=class{constructor(t){this.session=t}session;element=M("section",{class:"summary","aria-label":"Summary",tabindex:0});update(t){if(t.has("runs")){let{runs:e}=this.session;this.element.replaceChildren(...e.map((n,s)=>M("div",{},zI(n,e.length>1?`${We[s]}: `:""),...HI(n))))}}};function BI(i,{begin:t,end:e}){return`${Xx(i,t)} to ${Be({clock:i},e)}`}function zI(i,t){let{header:e}=i,{run:n,end:s}=e,r=[["run",n.id],["kind",n.kind],["strategy",n.strategy],["seed",n.seed],...e.clock===void 0?[]:[["local time",BI(e.clock,e)]],["simulated",`${ze(s)} of ${ze(e.planned)}`],[n.state==="completed"&&n.shortfall!==""?"ended":n.state,n.endReason||"so far"],["agents",Qt(e.agentCount-i.column("environment").filter(Boolean).length)]];return M("div",{class:"facts"},M("h3",{},t+n.name),...n.shortfall===""?[]:[M("p",{class:"shortfall"},M("strong",{},n.shortfall)),M("ul",{},...Ph(n).map(o=>M("li",{},o)))],M("dl",{},...r.flatMap(([o,a])=>[M("dt",{},o),M("dd",{},a)])),...n.reproduce===""?[]:[M("p",{class:"faint"},"The command that repeats it:"),M("code",{},n.reproduce)])}function HI(i){let t=new Map;for(let n of i.header.metrics)t.set(n.group,[...t.get(n.group)??[],n]);let e=n=>n==="tasks"?-2:FI.indexOf(n);return[...t].sort(([n],[s])=>e(n)-e(s)||n.localeCompare(s)).map(([n,s])=>M("table",{},M("caption",{},n),M("tbody",{},...s.map(({name:r,label:o,unit:a,column:l})=>M("tr",{},M("th",{scope:"row",title:r},o),M("td",{},vn(i.column(l).at(-1),a)))))))}var GI=52;function Xc(i,{header:{run:t}},e){tv(i,/^[-.]/.test(e)?`${t.name}-${t.id}${e}`:e)}function fS(i,t,e){let n=M("div",{id:"saving",popover:!0,click:()=>n.hidePopover()}),s=(r,o,a=n)=>a.append(Te(r,async()=>{try{await(i.runs[0]&&o(i.runs[0]))}catch(l){e(qn(l).join(" "))}}));if(s("Save picture",r=>VI(i,t).toBlob(o=>o&&Xc(o,r,".png"))),i.backend.isServer){s("Save report",async l=>{e("Writing the report\u2026"),Xc(await i.backend.report(i.runs.map(({header:c})=>c.run.id)),l,".html"),e("The report is saved.")});let r=M("div"),o=async(l,c)=>{let h=`api/runs/${l.header.run.id}`,u=r.appendChild(M("div"));for(let{title:d,ending:f}of await Es(`${h}/downloads`)){let p=async()=>(await xl(`${h}/download?ending=${f}`)).blob();s(`Save ${d}${c}`,async()=>Xc(await p(),l,f),u)}},a=()=>{r.replaceChildren(),i.runs.forEach((l,c,{length:h})=>o(l,h>1?` (${We[c]})`:"").catch(u=>e(qn(u).join(" "))))};n.append(r),i.listen(l=>l.has("runs")&&!i.isLive&&a())}return s("Print",()=>print()),M("div",{class:"save"},M("button",{type:"button",popovertarget:"saving"},"Save"),n)}function VI(i,t){let{runs:e,time:n}=i,s=t.copy(),r=s.width/t.element.clientWidth,o=M("canvas",{width:s.width,height:s.height+Math.round(GI*r)}),a=o.getContext("2d");a.fillStyle=ve("--paper"),a.fillRect(0,0,o.width,o.height),a.drawImage(s,0,o.height-s.height),a.scale(r,r);let l=t.element.clientWidth/e.length;return e.forEach((c,h)=>{let u=e[0].header.figures.flatMap(p=>Il(c,p)??[]).map(p=>({figure:p,value:Js(c,p,n)})).filter(({value:p})=>!Number.isNaN(p)).map(({figure:p,value:y})=>`${vn(y,p.unit)} ${so(p,y)}`),{name:d,id:f}=c.header.run;a.fillStyle=ve("--ink"),a.font="600 14px system-ui, sans-serif",a.fillText(`${d} (${f}) at ${Be(i,n)}`,h*l+12,22,l-24),a.fillStyle=ve("--faint"),a.font="13px system-ui, sans-serif",a.fillText(u.join(" \xB7 "),h*l+12,42,l-24)}),o}function pS(i){let[t,e,n]=[i.column("change.time"),i.column("change.kind"),i.column("task.due")],s=new Map(jn(i).filter(({kind:o})=>o==="loss").map(({task:o,text:a})=>[o,a])),r=i.header.tasks.map((o,a)=>{let[l,c]=i.rows("change",a),h=Array.from(e.subarray(l,c),g=>i.header.changeKinds[g]),u=g=>g<0?null:i.seconds(t[l+g]),d=i.taskAt(a,1/0),f=d?.kind==="completed"?d.since:null,p=Number.isFinite(i.seconds(n[a]))?i.seconds(n[a]):null,y=Number(i.column("task.late")[a].toPrecision(7))||null,m=Wc(d?.kind??"announced");return[o,y===null?Gr[m]:"late",d===null||d.agent<0?null:ne(i,d.agent),u(h.indexOf("announced")),u(h.lastIndexOf("started")),f,p,y,h.filter(g=>g==="reannounced").length,m==="lost"?s.get(a)??null:null]});return{columns:[{title:"task",label:i.header.run.noun,type:"text"},{title:"state",type:"text"},{title:"agent",type:"text"},{title:"announced",type:"instant"},{title:"started",type:"instant"},{title:"done",type:"instant"},{title:"due",type:"instant"},{title:"late by",type:"span"},{title:"taken back",type:"count"},{title:"reason",type:"text"}],rows:r,numbers:[...r.keys()]}}function mS(i){let{agents:t,squads:e,end:n}=i.header,s=new Uint32Array(t.length);i.header.tasks.forEach((a,l)=>{let c=i.taskAt(l,1/0);c?.kind==="completed"&&c.agent>=0&&c.agent<t.length&&s[c.agent]++});let r=Qe(i),o=Kn(i).map(a=>{let[l,c,h,u]=[0,0,0,0];for(let f=r.first[a];f<r.first[a+1];f++){let[p,y]=[i.seconds(r.from[f]),Math.min(i.seconds(r.to[f]),n)];r.kind[f]===Rl?[c,h]=[c+y-p,h+1]:pm(r,f)&&(l+=Math.max(y-Math.max(p,u),0),u=Math.max(u,y))}let d=e[i.column("squad")[a]]??null;return[t[a],d,s[a],l,n>0?l/n:0,h,c]});return{columns:[{title:"agent",type:"text"},{title:"squad",type:"text"},{title:"tasks done",label:`${i.header.run.noun}s done`,type:"count"},{title:"busy",type:"span"},{title:"busy share",type:"share"},{title:"faults",label:"failures",type:"count"},{title:"down",type:"span"}],rows:o,numbers:Kn(i)}}function gS(i,t){let e=s=>{if(typeof s!="string")return s===null?"":String(Number(s.toPrecision(9)));let r=/^[=+\-@\t\r]/.test(s)?`'${s}`:s;return/[",;\n\r]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[i.map(({title:s,type:r})=>r==="span"||r==="instant"?`${s} (s)`:s),...t].map(s=>`${s.map(e).join(",")}\r
`).join("")}var T0=500,WI={task:pS,agent:mS},$I={count:"",share:"1",span:"s"},XI=new Intl.Collator("en",{numeric:!0}),Df=class{constructor(t){this.session=t;this.element=M("section",{class:"sheet","aria-label":"Table"},M("div",{class:"bar-of-tools"},this.kinds,this.choice,this.filter,Te("Save CSV",()=>this.save())),M("div",{class:"rows",tabindex:0},this.table,this.note))}session;element;kinds=M("div",{class:"choice",role:"group","aria-label":"Rows"});choice=M("div");filter=M("input",{type:"search",placeholder:"Filter: late, van-2","aria-label":"Filter rows",input:()=>this.show()});table=M("table");note=M("p",{class:"empty"});chosen=null;run=0;sheet={columns:[],rows:[],numbers:[]};order={column:-1,sign:1};update(t){t.has("runs")&&this.read()}get kind(){return this.chosen??(this.session.runs[this.run].taskCount>0?"task":"agent")}read(){let{runs:t}=this.session;this.run=Math.max(Math.min(this.run,t.length-1),0),t.length!==0&&(this.kinds.replaceChildren(...["task","agent"].map(e=>Te(e==="task"?ca(`${t[this.run].header.run.noun}s`):"Agents",()=>{[this.chosen,this.order]=[e,{column:-1,sign:1}],this.read()},{"aria-pressed":String(e===this.kind)}))),this.choice.replaceChildren(zr(this.session,this.run,e=>{this.run=e,this.read()})),this.sheet=WI[this.kind](t[this.run]),this.show())}select(){let{rows:t}=this.sheet,e=this.filter.value.toLowerCase().split(/[\s,]+/),n=[...t.keys()].filter(o=>{let a=t[o].filter(l=>typeof l=="string").join(`
`).toLowerCase();return e.every(l=>a.includes(l))}),{column:s,sign:r}=this.order;return s<0?n:n.sort((o,a)=>{let[l,c]=[t[o][s]??null,t[a][s]??null];return l===null||c===null?+(l===null)-+(c===null):r*(typeof l=="string"?XI.compare(l,c):l-c)})}show(){let{columns:t,rows:e,numbers:n}=this.sheet,s=this.select(),r=[...t.keys()].filter(a=>e.some(l=>l[a]!==null));this.table.replaceChildren(M("thead",{},M("tr",{},...r.map(a=>this.makeTitle(a)))),M("tbody",{},...s.slice(0,T0).map(a=>M("tr",{},M("th",{scope:"row"},Te(String(e[a][0]),()=>this.session.select({run:this.run,kind:this.kind,index:n[a]}),{class:"link"})),...r.slice(1).map(l=>M("td",{class:t[l].type},this.format(e[a][l]??null,l)))))));let o=this.kind==="task"?this.session.runs[this.run]?.header.run.noun:this.kind;this.note.textContent=s.length===0?`No ${o} ${e.length===0?"to list":"matches"}.`:s.length<=T0?"":`${Qt(s.length-T0)} more rows: filter, sort or save them.`}makeTitle(t){let{title:e,label:n,type:s}=this.sheet.columns[t],r=this.order.column===t,o=()=>{this.order={column:t,sign:r?-this.order.sign:s==="text"||s==="instant"?1:-1},this.show(),this.table.querySelector("[aria-sort] button")?.focus()};return M("th",{scope:"col",class:s,"aria-sort":r&&(this.order.sign>0?"ascending":"descending")},Te(n??e,o,{class:"link quiet"}))}format(t,e){let{type:n}=this.sheet.columns[e];return typeof t!="number"||n==="text"?String(t??""):n==="instant"?Be(this.session,t):vn(t,$I[n])}save(){let{columns:t,rows:e}=this.sheet,n=gS(t,this.select().map(s=>e[s]));Xc(new Blob(["\uFEFF",n],{type:"text/csv"}),this.session.runs[this.run],`-${this.kind}s.csv`)}};var qI=new Set(["taskswarm","kind","name","description","seed"]);function yS(i){let t=[],e=(n,s)=>{if(!(t.length>=2e4))if(Array.isArray(n)&&n.some(r=>typeof r=="object"))n.forEach((r,o)=>e(r,`${s}[${o}]`));else if(typeof n=="object"&&n!==null&&!Array.isArray(n))for(let[r,o]of Object.entries(n))e(o,s===""?r:`${s}.${r}`);else qI.has(s)||t.push({path:s,value:gs(n)})};return e(i,""),t}function xS(i,t){let e=new Set(t.header.agents),n=t.header.tasks,s=new Set(n),r=[];for(let[o,a]of Object.entries(i??{})){if(!Array.isArray(a)||a.some(u=>typeof u!="object"||u===null))continue;let l=a,c=l.map(({name:u})=>u).filter(u=>typeof u=="string"),h=c.filter(u=>s.has(u)||n.some(d=>d.startsWith(u)));h.length>0&&!c.some(u=>e.has(u))&&!vS(i,o,new Set(h))&&r.push({path:o,entries:l,share:h.length/l.length})}return r.sort((o,a)=>a.share-o.share)}function vS(i,t,e){return typeof i=="object"&&i!==null&&Object.entries(i).some(([n,s])=>typeof s=="string"?t===`${n}s`&&e.has(s):vS(s,t,e))}function gs(i){return Array.isArray(i)?`[${i.map(gs).join(", ")}]`:typeof i=="object"&&i!==null?`{ ${Object.entries(i).map(([e,n])=>`${gs(e)}: ${gs(n)}`).join(", ")} }`:typeof i!="string"?String(i):!/^([-+]?[\d.]+(e[-+]?\d+)?|true|false|null|yes|no|~)$|^- |\s$/i.test(i)&&/^[\w./+-][\w ./+*?%^-]*$/.test(i)?i:JSON.stringify(i)}function E0(i,t){let[,e,n]=/^(.*?)(\d*)$/.exec(i),s=n===""?`${e}-`:e;for(let r=Math.max(Number(n)+1,2);;r++){let o=`${s}${String(r).padStart(n.length,"0")}`;if(!t.has(o))return o}}function Of(i){let t=[[3600,"h"],[60,"min"],[1,"s"],[.001,"ms"],[1e-6,"us"]],[e,n]=t.find(([o])=>i>=1.5*o)??[1e-6,"us"],s=i/e,r=s>=30?10:s>=10?5:1;return`${Math.max(Math.round(s/r)*r,1)}${n}`}function A0(i){return`${Number(i.toFixed(6))}s`}var Lo=class extends Error{},bS=[{title:"Crash",make:YI,isPossible:({agentCount:i})=>i>0},{title:"Cut link",make:ZI,isPossible:({agentCount:i})=>i>1},{title:"Slow down",make:KI,isPossible:({agentCount:i})=>i>0},{title:"Add work",make:jI,isPossible:({tasks:i})=>i.length>0},{title:"Strategy",make:JI,isPossible:({strategies:i})=>i.length>1},{title:"Setting",make:QI,isPossible:({settings:i})=>i.length>0}];function YI(i){let t=R0(i,"Agent that crashes"),e=Wr("For how long",Of(i.span)),n=M("input",{type:"checkbox",change:()=>e.disabled=n.checked});return{title:"Crash",element:tl(t,"for",e,M("label",{},n," for good")),summary:()=>`${t.value} crashes ${n.checked?"for good":`for ${e.value}`}`,lines:s=>[C0(s,`crash: ${gs(SS(t,i,s))}, ${n.checked?"permanent: true":`repair: ${$r(e)}`}`)]}}function ZI(i){let t=R0(i,"Agent on one side"),e=Wr("Agent on the other side; empty: everyone","","everyone");e.setAttribute("list","agent-names");let n=Wr("For how long",Of(i.span));return{title:"Cut link",element:tl("between",t,"and",e,"for",n),summary:()=>`nothing passes between ${t.value} and ${e.value||"everyone"} for ${n.value}`,lines:s=>[C0(s,`cut: { between: [${gs($r(t))}]${e.value.trim()===""?"":`, and: [${gs(e.value.trim())}]`} }, for: ${$r(n)}`)]}}function KI(i){let t=R0(i,"Agent that slows down"),e=Wr("Share of its speed","50%"),n=Wr("For how long",Of(i.span)),s=()=>e.value.trim().endsWith("%")?Number.parseFloat(e.value)/100:Number(e.value);return{title:"Slow down",element:tl(t,"to",e,"of its speed for",n),summary:()=>`${t.value} goes at ${e.value} of its speed for ${n.value}`,lines:r=>{if(!(s()>0))throw new Lo("Write a share of the speed, such as 50%.");let o=gs(SS(t,i,r)),a=Number(s().toFixed(6));return[C0(r,`slow: ${o}, factor: ${a}, for: ${$r(n)}`)]}}}function jI(i){let t=i.tasks.flatMap(c=>c.entries.map(h=>({list:c,entry:h}))),e=({path:c})=>i.tasks.length>1?`${c}: `:"",n=M("select",{"aria-label":"Task to copy"},...t.map(({list:c,entry:h},u)=>M("option",{value:u},e(c)+String(h.name)))),s=M("input",{type:"number",min:1,max:100,value:1,"aria-label":"Number of tasks"}),r=M("textarea",{rows:5,spellcheck:"false","aria-label":"The new task"}),o=()=>t[Number(n.value)],a=()=>{let{entry:c}=o(),h=typeof c.name=="string"?{name:E0(c.name,i.taskNames)}:{};r.value=gs({...c,...h,..."count"in c?{count:1}:{}})},l=t.findIndex(({entry:c})=>c.name===i.task);return n.value=String(Math.max(l,0)),n.addEventListener("change",a),a(),{title:"Add work",element:tl(s,"like",n,r),summary:()=>`${s.value} more in ${o().list.path}, like ${String(o().entry.name)}`,lines:()=>{let c=Math.min(Math.max(Math.floor(Number(s.value)),1),100),h=$r(r),u=new Set(i.taskNames),d=/\bname: ("[^"]*"|[^,{}]+?)(?=\s*[,}])/.exec(h);return Array.from({length:c},(f,p)=>{let y=d?.[1]===void 0?"":d[1].replaceAll('"',""),m=p===0||y===""?y:E0(y,u);return u.add(m),`${o().list.path}[]=${d===null?h:h.replace(d[0],`name: ${gs(m)}`)}`})}}}function JI({strategies:i,settings:t}){let e=t.find(({path:s})=>s==="allocation.strategy")?.value,n=M("select",{"aria-label":"Strategy"},...i.map(s=>M("option",{value:s,disabled:s===e},s===e?`${s} (now)`:s)));return n.value=i.find(s=>s!==e)??"",{title:"Strategy",element:tl("allocate by",n),summary:()=>`tasks are allocated by ${n.value}${e===void 0?"":` instead of ${e}`}`,lines:()=>[`allocation.strategy=${n.value}`]}}function QI({settings:i}){let t=Wr("Setting","","search, such as network.loss");t.classList.add("wide"),t.type="search";let e=Wr("New value","","new value"),n=M("span",{class:"faint"}),s=M("ul",{class:"found","aria-label":"Settings"}),r=()=>{let o=t.value.toLowerCase().split(/\s+/),a=i.find(c=>c.path===t.value);n.textContent=a===void 0?"":`now ${a.value}`;let l=a!==void 0?[]:i.filter(c=>o.every(h=>`${c.path} ${c.value}`.toLowerCase().includes(h))).sort((c,h)=>_S(c.path)-_S(h.path));s.replaceChildren(...l.slice(0,8).map(c=>M("li",{},M("button",{type:"button",class:"link",click:()=>{t.value=c.path,e.value=c.value,r(),e.select(),e.focus()}},c.path," ",M("span",{class:"value"},c.value)))))};return t.addEventListener("input",r),r(),{title:"Setting",element:tl(t,s,"=",e,n),summary:()=>t.value===""?"a setting changes":`${t.value} becomes ${e.value||"\u2026"}`,lines:()=>[`${$r(t)}=${$r(e)}`]}}function C0(i,t){return`faults[]={ at: ${A0(i)}, ${t} }`}function R0({agent:i},t){let e=Wr(t,i);return e.setAttribute("list","agent-names"),e.dataset.agent="",e}function Wr(i,t,e=""){return M("input",{type:"text",value:t,placeholder:e,"aria-label":i,spellcheck:"false",autocomplete:"off"})}function $r(i){let t=i.value.trim();if(t==="")throw new Lo(`Fill in: ${i.ariaLabel??"this field"}.`);return t}function SS(i,t,e){let n=$r(i);if(t.isDown(n,e))throw new Lo(`${n} is already down then. Choose another agent or an earlier time.`);return n}function tl(...i){return M("div",{class:"fields"},...i.map(t=>typeof t=="string"?M("span",{},t):t))}function _S(i){return i.split(/[.[]/).length}function MS(i,t,e){let n=r=>/^[\w.=/%:-]+$/.test(r)?r:`'${r.replaceAll("'","'\\''")}'`,s=[`--at ${A0(t)}`,...e.map(r=>`--set ${n(r)}`)];return[`taskswarm fork ${i}`,...s].join(` \\
  `)}var tL=2e3,eL="Add what is to change here. The run is then simulated anew from this instant, beside this one.",Uf=class{constructor(t){this.session=t;this.element=M("section",{class:"what-if","aria-label":"What if"},M("header",{},this.title,this.choice),this.timing,this.adders,this.list,this.summary,this.problem,this.simulate,this.details,this.names),this.element.addEventListener("input",()=>this.showCommand())}session;element;title=M("h2");choice=M("div");when=M("input",{type:"text",class:"wide","aria-label":"Clock time of the change",placeholder:"another time, such as 11:00",change:()=>this.goToTime()});timing=M("div",{class:"fields"});names=M("datalist",{id:"agent-names"});adders=M("div",{class:"adders",role:"group","aria-label":"Add a change"});list=M("ol",{class:"edits","aria-label":"Changes"});problem=M("p",{class:"problem",role:"alert"});simulate=Te("Simulate",()=>{this.fork()},{class:"primary"});summary=M("p",{class:"summary"});command=M("code");details=M("details",{toggle:()=>this.showCommand()},M("summary",{},"As a command"),this.command);items=[];run=0;readFor="";at=0;instant="";seen=null;scenario={settings:[],tasks:[],strategies:[]};update(t){t===kl&&this.session.play(!1),this.at=this.session.isPlaying?this.at:this.session.time;let e=Be(this.session,this.at);this.instant!==e&&(this.instant=e,this.title.textContent=`What if, at ${e}`,this.showSummary()),t.has("runs")&&this.read(),t.has("selection")&&this.takeSelection(),this.details.open&&t.has("time")&&this.showCommand()}get parent(){return this.session.runs[Math.min(this.run,this.session.runs.length-1)]}goToTime(){let{session:t,when:e}=this,n=$x(t.clock,e.value,t.time,t.end);this.problem.textContent=n!==null||e.value===""?"":`Write a clock time from ${Be(t,t.begin)} to ${Be(t,t.end)}.`,n!==null&&(e.value="",this.at=n,t.play(!1),t.seek(n))}read(){let t=this.parent,e=this.session.runs.map(({header:n})=>n.run.id).join(" ")+this.run;t===void 0||e===this.readFor||(this.readFor=e,this.timing.replaceChildren(...this.session.clock===void 0?[]:[this.when]),this.choice.replaceChildren(zr(this.session,this.run,n=>{this.run=n,this.read()})),this.session.backend.scenario(t.header.run.id).then(({document:n,strategies:s})=>{this.scenario={settings:yS(n),tasks:xS(n,t),strategies:s},this.offer()},n=>{this.problem.textContent=qn(n).join(`
`),this.offer()}))}offer(){let t=this.choices(),e=bS.filter(({isPossible:n})=>n(t));this.adders.replaceChildren(...e.map(({title:n,make:s})=>Te(n,()=>this.add(s(this.choices())),{"aria-label":`Add: ${n}`}))),this.showCommand()}choices(){let t=this.parent,e=Mn(this.session),s=e?.selection.kind==="agent"&&!P0(t,e.name,this.at)?e.name:nL(t,this.at),r=Kn(t).slice(0,tL).map(o=>t.header.agents[o]).filter(o=>!P0(t,o,this.at));return this.names.replaceChildren(...r.map(o=>M("option",{value:o}))),{...this.scenario,agentCount:t.agentCount,agent:s,span:t.header.planned/40,taskNames:new Set(t.header.tasks),task:e?.selection.kind==="task"?e.name:null,isDown:(o,a)=>P0(this.parent,o,a)}}add(t){let e=M("p",{class:"problem",role:"alert"}),n={edit:t,error:e,element:M("li",{},M("strong",{},t.title),Te("\xD7",()=>this.remove(n),{class:"link quiet","aria-label":`Remove: ${t.title}`}),t.element,e)};this.items.push(n),this.list.append(n.element),t.element.querySelector("input, select")?.focus(),this.showCommand()}remove(t){this.items=this.items.filter(e=>e!==t),t.element.remove(),this.showCommand()}takeSelection(){let t=Mn(this.session);if(this.session.selection===this.seen)return;this.seen=this.session.selection;let e=this.items.at(-1)?.element.querySelector("[data-agent]");t?.selection.kind==="agent"&&e&&(e.value=t.name,this.showCommand())}showCommand(){if(this.simulate.disabled=this.items.length===0,this.details.hidden=this.items.length===0,this.showSummary(),this.parent!==void 0&&this.details.open){let t=this.items.flatMap(({edit:e})=>{try{return e.lines(this.at)}catch{return[]}});this.command.textContent=MS(this.parent.header.run.id,this.at,t)}}showSummary(){let t=this.items.map(({edit:e})=>e.summary()).join(", and ");this.summary.textContent=t===""?eL:`At ${this.instant}, ${t}.`}async fork(){let t=this.parent,{at:e}=this,n=this.collect(e);if(!(t===void 0||n===null)){this.simulate.disabled=!0,this.simulate.textContent="Starting\u2026";try{let s=await this.session.backend.fork(t.header.run.id,e,n.flat());this.run=0,this.session.open([t.header.run.id,s]),this.session.seek(e),this.session.play(!0)}catch(s){this.showProblems(qn(s),n)}finally{this.simulate.disabled=!1,this.simulate.textContent="Simulate"}}}collect(t){this.problem.textContent="";let e=!0,n=this.items.map(({edit:s,error:r})=>{r.textContent="";try{return s.lines(t)}catch(o){if(!(o instanceof Lo))throw o;return r.textContent=o.message,e=!1,[]}});return e?n:null}showProblems(t,e){let n=[];for(let s of t){let r=h=>e.findIndex(u=>u.some(d=>s.includes(h(d)))),o=r(h=>h),a=o>=0?o:r(h=>h.slice(0,h.indexOf("=")).replace("[]","[")),l=e.length===1?0:a,c=this.items[l];if(c===void 0)n.push(s);else{let h=e[l].reduce((u,d)=>u.replace(`--set ${d}: `,""),s);c.error.textContent=[c.error.textContent,h].filter(Boolean).join(`
`)}}this.problem.textContent=n.join(`
`)}};function P0(i,t,e){let n=i.header.agents.indexOf(t);return n>=0&&!Ti(i,n,e)&&!i.isAbsent(n,e)}function nL(i,t){let{load:e}=Qe(i),n=r=>Ti(i,r,t)?i.statusAt(r,t).held:-1,[s]=Kn(i).sort((r,o)=>n(o)-n(r)||e[o]-e[r]);return i.header.agents[s??0]??""}function wS(i,t){let e=[{id:"story",title:"Story",place:"side",panel:new kf(i)},{id:"events",title:"Events",place:"side",panel:new gf(i)},{id:"beliefs",title:"Beliefs",place:"side",panel:new bf(i,t)},{id:"gantt",title:"Gantt chart",place:"below",panel:new _f(i)},{id:"curves",title:"Curves",place:"below",panel:new Lh(i)},{id:"team",title:"Team",place:"below",panel:new cf(i)},{id:"messages",title:"Messages",place:"below",panel:new Tf(i,t)},{id:"network",title:"Network",place:"below",panel:new wf(i,t)},{id:"supervisors",title:"Supervisors",place:"below",panel:new Af(i,t)},{id:"table",title:"Table",place:"below",panel:new Df(i)},{id:"summary",title:"Summary",place:"below",panel:new Nf(i)},{id:"difference",title:"Difference",place:"below",panel:new pf(i)}],{isServer:n,initial:s}=i.backend;return n?[...e,{id:"what-if",title:"What if",place:"side",panel:new Uf(i)},{id:"runs",title:"Runs",place:"dialog",panel:new Cf(i)}]:e.filter(({id:r})=>r!=="difference"||s.length>1)}var iL=12,Ff=2;function TS({runs:i,begin:t,end:e,clock:n},s,r){if(i.every(v=>Qe(v).from.length===0))return[];let o=vf(i).map(v=>{let E=yf(i,v.agents);return{...v,lanes:E,height:E.reduce((b,{total:R})=>b+R,4)}}),a=o.reduce((v,{height:E})=>v+E,0),l=Math.min((r-Wi)/a,1),c=Wi+a*l,h=M("canvas",{width:Ff*s,height:Math.ceil(Ff*c),role:"img","aria-label":"Gantt chart of the whole run"}),u=h.getContext("2d",{willReadFrequently:!0});u.scale(Ff,Ff);let d=12+6.5*Math.min(o.reduce((v,{name:E})=>Math.max(v,E.length),6),24),f=new Vi(t,Math.max(e,1e-6),d,s-d),p=br(u,f,Wi,n);u.fillStyle=ve("--line"),p.forEach(v=>u.fillRect(v,Wi,.5,c));let y=new Qa(u,f,i,i.map(()=>null)),[m,g]=[Wi,0];for(let{name:v,agents:E,lanes:b,height:R}of o){let T=m+R*l/2;T>=g+iL&&(g=T,u.fillStyle=ve("--ink"),u.fillText(v,0,T,d-6)),u.save(),u.beginPath(),u.rect(d,0,s,c),u.clip(),u.translate(0,m),u.scale(1,l),b.reduce((x,S,D)=>(E[D]>=0&&y.draw(D,E[D],x,S),x+S.total),2),u.restore(),m+=R*l}return Th(u),[M("ul",{class:"gantt-legend","aria-label":"Legend"},...xf(i)),h]}var ES=760,sL=500,rL=860,oL=28,I0=40;function AS(i,t){let e=document.getElementById("paper");addEventListener("beforeprint",()=>{i.runs.length>0&&(jx(()=>e.replaceChildren(...aL(i,t))),i.changed("layout"))}),addEventListener("afterprint",()=>e.replaceChildren())}function aL(i,t){let{runs:e}=i,{name:n,description:s}=e[0].header.run,r=_m(e)??{sentence:"The run is still going on.",tone:"mixed"},o=Uh(e);o.show(1/0);let l=!i.isPlaying&&i.time>i.begin&&i.time<i.end?i.time:cL(e[0]),c=TS(i,ES,rL),h=(u,...d)=>M("section",{},M("h2",{},u),...d);return[M("h1",{},n),M("p",{class:"description"},s),M("p",{class:`verdict ${r.tone}`},r.sentence),o.element,...e.map((u,d)=>M("p",{class:"facts"},lL(i,u,d))),h(`At ${Be(i,l)}${e.length>1?": A left, B right":""}`,t.copy({width:ES,height:sL,time:l})),...c.length===0?[]:[h(`Who did what${e.length>1?": A above B":""}`,...c)],...e.map((u,d)=>h(`What went wrong${e.length>1?` in ${We[d]}`:""}`,...hL(i,u)))]}function lL(i,t,e){let{run:{id:n,strategy:s,seed:r,fork:o},end:a}=t.header,l=u=>Be(i,u),c=o===null?"":`; changed at ${l(o.at)}: ${o.changes.map(u=>uf(u,l)).join(", ")}`,h=`Run ${n}, ${s}, seed ${r}, ${ze(a)} simulated${c}.`;return i.runs.length>1?`${We[e]}: ${Ih(t)?.sentence??""} ${h}`:h}function cL(i){let[t,e]=[new Uint8Array(i.header.agents.length),new Uint16Array(i.header.agents.length)],n={time:0,score:-1/0};for(let s=1;s<I0;s++){let r=i.header.begin+(i.header.end-i.header.begin)*s/I0;i.statusesAt(r,t,e);let o=t.filter(a=>a===1).length-Math.abs(s/I0-.5);n=o>n.score?{time:r,score:o}:n}return n.time}function hL(i,t){let{findings:e,undone:n,shortfall:s}=t.header.run,r=ff(t),o=oL/i.runs.length,a=n.slice(0,o/2).map(({reason:u,count:d})=>`${Qt(d)} not done: ${u}`),l=e.slice(0,o/2),c=r.slice(0,o-a.length-l.length),h=r.length-c.length;return r.length===0&&s===""?[M("p",{},"No fault, and nothing late or taken back.")]:[M("p",{},M("strong",{},s)),M("ul",{},...l.map(u=>M("li",{},M("time",{},"audit"),u)),...a.map(u=>M("li",{},M("time",{},"at the end"),u)),...c.map(u=>M("li",{},M("time",{},Be(i,u.at)),Hr(u)))),M("p",{class:"facts"},h>0?`and ${Qt(h)} more`:"")]}async function CS(i){let t=Mn(i);if(t===null)return[];let{run:e,selection:n}=t,[s]=await Promise.allSettled([i.stories.ask(e,n)]);if(s.status==="fulfilled")return s.value.lines.map(({at:a})=>a);let r=n.kind==="task"?"change":"status",o=e.column(`${r}.time`).subarray(...e.rows(r,n.index));return Array.from(o,a=>e.seconds(a))}function RS(i){let t=Mn(i);if(t===null)return[];let{run:e,selection:{kind:n,index:s}}=t;return jn(e).filter(r=>n==="agent"?r.agent===s:uL(e,r,s))}function uL(i,t,e){let n=t.kind==="crash"?i.taskAt(e,t.time):null;return t.task===e||n?.agent===t.agent&&n.kind!=="completed"}var Gs=15,ur=24,PS=15,dL=4,fL={crash:"--red",cut:"--red",recovery:"--green"},qc=[1e-4,2e-4,5e-4,.001,.002,.005,.01,.02,.05,.1,.2,.5,1,2,5,10,20,30,...[1,2,5,10,20,30].map(i=>60*i),...[1,2,4,8,12,24,48,120,240,720].map(i=>3600*i)],Bf=class{constructor(t){this.session=t;let e=(s,r,o)=>{let a=document.createElement("button");return a.type="button",a.className="icon",a.ariaLabel=a.title=r,a.innerHTML=`<svg><use href="#icon-${s}"/></svg>`,a.addEventListener("click",o),a};this.playButton=e("play","Play",()=>this.toggle()),this.liveButton=document.createElement("button"),this.liveButton.type="button",this.liveButton.className="live",this.liveButton.textContent="Live",this.liveButton.title="Stay at the end of the run while it goes on",this.liveButton.addEventListener("click",()=>t.follow()),this.speeds.ariaLabel="Speed",this.speeds.title="Simulated time for each second",this.speeds.addEventListener("change",()=>t.setSpeed(Number(this.speeds.value))),this.clock.className="clock",this.track.className="track",this.track.tabIndex=0,this.track.role="slider",this.track.ariaLabel="Time",this.cursor.className="cursor",this.hint.className="hint",this.hint.hidden=!0,this.track.append(this.canvas,this.cursor,this.hint);let n=M("div",{class:"player"},e("back","Previous event (,)",()=>{this.step(-1)}),this.playButton,e("next","Next event (.)",()=>{this.step(1)}),this.speeds,this.clock,this.liveButton);this.element.append(n,this.track),this.listen(),new ResizeObserver(()=>t.changed("layout")).observe(this.track)}session;element=document.getElementById("timebar");track=document.createElement("div");canvas=document.createElement("canvas");cursor=document.createElement("div");hint=document.createElement("div");clock=document.createElement("span");playButton;liveButton;speeds=document.createElement("select");isFollowed=!0;width=0;update(t){let{session:e}=this;e.isPlaying&&this.keepInView(t.has("span")),(t.has("runs")||t.has("layout"))&&(this.width=this.track.clientWidth),(t.has("runs")||t.has("layout")||t.has("span")||t.has("difference"))&&this.draw(),this.placeCursor();let n=e.isPlaying?"pause":"play";this.playButton.ariaLabel!==(e.isPlaying?"Pause":"Play")&&(this.playButton.querySelector("use").setAttribute("href",`#icon-${n}`),this.playButton.ariaLabel=e.isPlaying?"Pause":"Play",this.playButton.title=`${this.playButton.ariaLabel} (space)`),this.liveButton.hidden=!e.isLive,this.liveButton.ariaPressed=String(e.isFollowing),this.showSpeed()}toggle(){let{session:t}=this;!t.isPlaying&&t.time>=t.end&&!t.isLive&&t.seek(t.begin),t.play(!t.isPlaying)}get sensibleSpeed(){let t=(this.whole-this.session.begin)/60,e=n=>Math.abs(Math.log(n/t));return qc.reduce((n,s)=>e(s)<e(n)?s:n)}changeSpeed(t){let e=qc.findIndex(n=>n>=this.session.speed*.999);this.session.setSpeed(qc[Math.min(Math.max(e+t,0),qc.length-1)])}async step(t){let{session:e}=this;e.play(!1);let n=await CS(e);if(n.length>0){this.goToNeighbour(n,t);return}let r=e.runs.map(o=>pL(o,"event.time",e.time,t)).filter(o=>o!==null);if(r.length>0)e.seek(t>0?Math.min(...r):Math.max(...r));else if(e.runs[0]?.column("event.time").length===0){let[o]=await e.backend.events(e.wanted[0],e.time,t).catch(()=>[]);e.seek(o?.at??e.time)}}stepMark(t){let{session:e}=this,n=RS(e),s=n.length>0?n:e.runs.flatMap(r=>jn(r));this.goToNeighbour(s.map(({time:r})=>r),t)}goToNeighbour(t,e){let{session:n}=this,s=t.filter(r=>(r-n.time)*e>2*n.runs[0].header.tick);s.length>0&&(n.play(!1),n.seek(s.reduce((r,o)=>(o-r)*e<0?o:r)))}get from(){return this.session.view[0]}get to(){return this.session.view[1]}get whole(){return this.session.length}timeAt(t){let e=this.track.getBoundingClientRect();return this.from+(t-e.left)/Math.max(e.width,1)*(this.to-this.from)}xOf(t){return(t-this.from)/Math.max(this.to-this.from,1e-9)*this.width}listen(){let{track:t,session:e}=this,n=!1;t.addEventListener("pointerdown",s=>{s.button===0&&(t.setPointerCapture(s.pointerId),n=e.isPlaying,e.play(!1),e.seek(this.markAt(s.clientX)[0]?.time??this.timeAt(s.clientX)))}),t.addEventListener("pointermove",s=>{t.hasPointerCapture(s.pointerId)&&e.seek(Math.max(this.timeAt(s.clientX),e.span===null?e.begin:0)),this.showHint(s.clientX)}),t.addEventListener("pointerup",()=>n&&e.play(!0)),t.addEventListener("pointercancel",()=>n&&e.play(!0)),t.addEventListener("pointerleave",()=>{this.hint.hidden=!0}),t.addEventListener("dblclick",()=>e.resetZoom()),t.addEventListener("wheel",s=>{if(s.preventDefault(),Math.abs(s.deltaX)>Math.abs(s.deltaY)||s.shiftKey){let r=(s.deltaX||s.deltaY)/this.width*(this.to-this.from);e.zoom(this.from+r,this.to+r)}else this.zoom(this.timeAt(s.clientX),1.0015**s.deltaY)},{passive:!1})}zoom(t,e){let n=Math.max(this.whole*1e-6,1e-6),s=Math.min(Math.max((this.to-this.from)*e,n),this.whole),r=(t-this.from)/Math.max(this.to-this.from,1e-12);this.session.zoom(t-r*s,t+(1-r)*s)}keepInView(t){let{time:e}=this.session,n=this.to-this.from,s=e>=this.from&&e<=this.to;!s&&this.isFollowed&&!t?this.session.zoom(e-.05*n,e+.95*n):this.isFollowed=s}placeCursor(){let{session:t,track:e}=this;new Vi(this.from,this.to,0,this.width).place(this.cursor,t.time);let n=this.whole/5e3,s=t.isPlaying||n<1?Gi(t.time,n,t.clock):Be(t,t.time),r=Be(t,t.end);(this.clock.textContent!==s||this.clock.dataset.end!==r)&&(this.clock.dataset.end=r,this.clock.textContent=s,e.ariaValueMin="0",e.ariaValueMax=t.end.toPrecision(6),e.ariaValueNow=t.time.toPrecision(6),e.ariaValueText=s)}showSpeed(){let{speed:t}=this.session;if(Number(this.speeds.value)!==t){let e=qc.filter(s=>s>=this.whole/6e3&&s<=this.whole/2),n=[...new Set([...e,t])].sort((s,r)=>s-r);this.speeds.replaceChildren(...n.map(s=>{let r=new Option(s<60?`${s}\xD7`:`${ze(s)}/s`,String(s));return r.selected=s===t,r}))}}markAt(t){let e=t-this.track.getBoundingClientRect().left,n=[null],s=dL+.01;for(let r of this.session.runs)for(let o of jn(r)){let a=Math.abs(this.xOf(o.time)-e);a<s&&(n=[o,r],s=a)}return n}showHint(t){let[e,n]=this.markAt(t),s=e?.time??this.timeAt(t);this.hint.hidden=s<0||s>this.whole,this.hint.textContent=Gi(s,(this.to-this.from)/1e3,this.session.clock)+(e===null?"":` \xB7 ${Ka(n,e)}`);let r=t-this.track.getBoundingClientRect().left,o=Math.min(Math.max(r-this.hint.offsetWidth/2,0),this.width-this.hint.offsetWidth);this.hint.style.transform=`translateX(${Math.round(o)}px)`}draw(){let{canvas:t,session:e,width:n}=this,s=Gs+ur+PS,r=devicePixelRatio;(t.width!==Math.round(n*r)||t.height!==Math.round(s*r))&&(t.width=Math.round(n*r),t.height=Math.round(s*r));let o=t.getContext("2d");if(o.setTransform(r,0,0,r,0,0),o.clearRect(0,0,n,s),n===0||e.runs.length===0)return;o.fillStyle=ve("--line"),o.fillRect(0,Gs+ur,n,1),this.drawTimes(o,n),e.runs.forEach((u,d)=>this.drawAwards(o,u,d,n));let a=(u,d,f)=>{if(u!=null){let p=this.xOf(u);o.fillStyle=ve(d),o.fillRect(p-.75,0,1.5,Gs+ur),o.strokeStyle=ve("--panel"),o.lineWidth=4,o.lineJoin="round",o.strokeText(f,p+5,Gs+9),o.fillText(f,p+5,Gs+9),o.lineWidth=1}};o.textAlign="left";let l=e.runs[1]?.header.run.fork?.at,c=e.difference?.event?.at,h=l!==void 0&&c!==void 0&&Math.abs(this.xOf(c)-this.xOf(l))<30;if(a(l,"--pink",h?"":"fork"),a(c,"--ink",h?"fork, first difference":"first difference"),e.runs.forEach(u=>this.drawMarks(o,u)),e.span!==null&&this.to-this.from<.999*this.whole&&(o.fillStyle=ve("--faint"),o.fillRect(n*this.from/this.whole,s-2,Math.max(n*(this.to-this.from)/this.whole,8),2)),e.isLive){let u=this.xOf(e.end);o.globalAlpha=.6,o.fillStyle=ve("--panel"),o.fillRect(u,0,n-u,Gs+ur),o.globalAlpha=1}}drawTimes(t,e){t.translate(0,Gs+ur+2);let n=br(t,new Vi(this.from,this.to,0,e),PS,this.session.clock);t.fillStyle=ve("--line"),n.forEach(s=>t.fillRect(s,-2,1,4)),t.translate(0,-Gs-ur-2)}drawAwards(t,e,n,s){let r=new Float32Array(Math.ceil(s/3)),o=e.column("change.time"),a=e.column("change.kind"),l=e.header.changeKinds.indexOf("awarded");for(let h=0;h<o.length;h++){let u=this.xOf(o[h]*e.header.tick)/3;a[h]===l&&u>=0&&u<r.length&&r[Math.floor(u)]++}let c=Math.max(...r,3);t.fillStyle=t.strokeStyle=ve(n===0?"--accent":"--pink"),t.globalAlpha=n===0?.55:1,t.beginPath(),r.forEach((h,u)=>{let d=Gs+ur-Math.sqrt(h/c)*(ur-2);n===0?t.fillRect(3*u,d,2,Gs+ur-d):t.lineTo(3*u+1,d)}),t.stroke(),t.globalAlpha=1}drawMarks(t,e){let n="";for(let{time:s,kind:r}of jn(e)){let o=this.xOf(s),a=r+Math.round(o);o<-5||o>this.width+5||a===n||(n=a,t.fillStyle=ve(fL[r]??"--orange"),t.beginPath(),r==="crash"?(t.moveTo(o-4.5,2),t.lineTo(o+4.5,2),t.lineTo(o,11)):r==="recovery"?(t.moveTo(o-4,11),t.lineTo(o+4,11),t.lineTo(o,3)):t.rect(o-1,4,2,7),t.fill())}}};function pL(i,t,e,n){let s=i.column(t),r=e/i.header.tick,o=Ne(s,0,s.length,r+.5*n)+(n>0?1:0);return o<0||o>=s.length?null:i.seconds(s[o])}var mL={running:"running",completed:"completed",failed:"failed",interrupted:"interrupted"};function gL({state:i,shortfall:t}){return i==="completed"&&t!==""?{kind:"short",text:t}:{kind:i,text:mL[i]}}function IS(i){let t=document.getElementById("runs"),e=i.runs[0]?.header.run.name;document.title=e===void 0?"TaskSwarm":`${e} - TaskSwarm`,document.getElementById("title").textContent=e??"TaskSwarm",t.replaceChildren(...i.runs.map(({header:n},s)=>{let{run:r}=n,o=document.createElement("span");o.className="run";let a=document.createElement("span"),l=gL(r);a.className=`state ${l.kind}`,a.textContent=l.text,a.title=[r.endReason,...Ph(r)].join(`
`);let c=r.fork===null?"":` \xB7 fork of ${r.fork.parent} at ${Be(i,r.fork.at)}`,h=document.createElement("span");h.className="facts",h.textContent=`${r.strategy} \xB7 seed ${r.seed}${c}`;let u=(r.fork?.changes??[]).map(({path:d,before:f,after:p})=>`${d}: ${f??"none"} \u2192 ${p??"none"}`);if(h.title=[`Run ${r.id}`,r.reproduce,...u].join(`
`),o.append(a,h),i.runs.length>1){let d=document.createElement("b");d.textContent="AB"[s],o.prepend(d);let f=document.createElement("button");f.type="button",f.className="icon small",f.ariaLabel=f.title=`Close run ${"AB"[s]}`,f.innerHTML='<svg><use href="#icon-close"/></svg>',f.addEventListener("click",()=>i.open(i.wanted.filter((p,y)=>y!==s))),o.append(f)}return o}))}var LS={type:"change"},k0={type:"start"},NS={type:"end"},zf=new fo,kS=new Ri,yL=Math.cos(70*Xd.DEG2RAD),Fn=new B,mi=2*Math.PI,He={NONE:-1,ROTATE:0,DOLLY:1,PAN:2,TOUCH_ROTATE:3,TOUCH_PAN:4,TOUCH_DOLLY_PAN:5,TOUCH_DOLLY_ROTATE:6},L0=1e-6,Hf=class extends yc{constructor(t,e=null){super(t,e),this.state=He.NONE,this.target=new B,this.cursor=new B,this.minDistance=0,this.maxDistance=1/0,this.minZoom=0,this.maxZoom=1/0,this.minTargetRadius=0,this.maxTargetRadius=1/0,this.minPolarAngle=0,this.maxPolarAngle=Math.PI,this.minAzimuthAngle=-1/0,this.maxAzimuthAngle=1/0,this.enableDamping=!1,this.dampingFactor=.05,this.enableZoom=!0,this.zoomSpeed=1,this.enableRotate=!0,this.rotateSpeed=1,this.keyRotateSpeed=1,this.enablePan=!0,this.panSpeed=1,this.screenSpacePanning=!0,this.keyPanSpeed=7,this.zoomToCursor=!1,this.autoRotate=!1,this.autoRotateSpeed=2,this.keys={LEFT:"ArrowLeft",UP:"ArrowUp",RIGHT:"ArrowRight",BOTTOM:"ArrowDown"},this.mouseButtons={LEFT:Ni.ROTATE,MIDDLE:Ni.DOLLY,RIGHT:Ni.PAN},this.touches={ONE:Yi.ROTATE,TWO:Yi.DOLLY_PAN},this.target0=this.target.clone(),this.position0=this.object.position.clone(),this.zoom0=this.object.zoom,this._cursorStyle="",this._domElementKeyEvents=null,this._lastPosition=new B,this._lastQuaternion=new Pi,this._lastTargetPosition=new B,this._quat=new Pi().setFromUnitVectors(t.up,new B(0,1,0)),this._quatInverse=this._quat.clone().invert(),this._spherical=new Ba,this._sphericalDelta=new Ba,this._scale=1,this._panOffset=new B,this._rotateStart=new mt,this._rotateEnd=new mt,this._rotateDelta=new mt,this._panStart=new mt,this._panEnd=new mt,this._panDelta=new mt,this._dollyStart=new mt,this._dollyEnd=new mt,this._dollyDelta=new mt,this._dollyDirection=new B,this._mouse=new mt,this._performCursorZoom=!1,this._pointers=[],this._pointerPositions={},this._controlActive=!1,this._onPointerMove=vL.bind(this),this._onPointerDown=xL.bind(this),this._onPointerUp=_L.bind(this),this._onContextMenu=AL.bind(this),this._onMouseWheel=ML.bind(this),this._onKeyDown=wL.bind(this),this._onTouchStart=TL.bind(this),this._onTouchMove=EL.bind(this),this._onMouseDown=bL.bind(this),this._onMouseMove=SL.bind(this),this._interceptControlDown=CL.bind(this),this._interceptControlUp=RL.bind(this),this.domElement!==null&&this.connect(this.domElement),this.update()}set cursorStyle(t){this._cursorStyle=t,t==="grab"?this.domElement.style.cursor="grab":this.domElement.style.cursor=""}get cursorStyle(){return this._cursorStyle}connect(t){super.connect(t),this.domElement.addEventListener("pointerdown",this._onPointerDown),this.domElement.addEventListener("pointercancel",this._onPointerUp),this.domElement.addEventListener("contextmenu",this._onContextMenu),this.domElement.addEventListener("wheel",this._onMouseWheel,{passive:!1}),this.domElement.ownerDocument.addEventListener("keydown",this._interceptControlDown,{passive:!0,capture:!0}),this.domElement.style.touchAction="none"}disconnect(){this.state=He.NONE,this.domElement.removeEventListener("pointerdown",this._onPointerDown),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.domElement.removeEventListener("pointercancel",this._onPointerUp),this.domElement.removeEventListener("wheel",this._onMouseWheel),this.domElement.removeEventListener("contextmenu",this._onContextMenu),this.stopListenToKeyEvents(),this.domElement.ownerDocument.removeEventListener("keydown",this._interceptControlDown,{capture:!0}),this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{capture:!0}),this._controlActive=!1,this._pointers.length=0,this._pointerPositions={},this.domElement.style.touchAction="",this._cursorStyle==="grab"&&(this.domElement.style.cursor="")}dispose(){this.disconnect()}getPolarAngle(){return this._spherical.phi}getAzimuthalAngle(){return this._spherical.theta}getDistance(){return this.object.position.distanceTo(this.target)}listenToKeyEvents(t){t.addEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=t}stopListenToKeyEvents(){this._domElementKeyEvents!==null&&(this._domElementKeyEvents.removeEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=null)}saveState(){this.target0.copy(this.target),this.position0.copy(this.object.position),this.zoom0=this.object.zoom}reset(){this.target.copy(this.target0),this.object.position.copy(this.position0),this.object.zoom=this.zoom0,this._sphericalDelta.set(0,0,0),this._panOffset.set(0,0,0),this.object.updateProjectionMatrix(),this.dispatchEvent(LS),this.update(),this.state=He.NONE}pan(t,e){this._pan(t,e),this.update()}dollyIn(t){this._dollyIn(t),this.update()}dollyOut(t){this._dollyOut(t),this.update()}rotateLeft(t){this._rotateLeft(t),this.update()}rotateUp(t){this._rotateUp(t),this.update()}update(t=null){let e=this.object.position;Fn.copy(e).sub(this.target),Fn.applyQuaternion(this._quat),this._spherical.setFromVector3(Fn),this.autoRotate&&this.state===He.NONE&&this._rotateLeft(this._getAutoRotationAngle(t)),this.enableDamping?(this._spherical.theta+=this._sphericalDelta.theta*this.dampingFactor,this._spherical.phi+=this._sphericalDelta.phi*this.dampingFactor):(this._spherical.theta+=this._sphericalDelta.theta,this._spherical.phi+=this._sphericalDelta.phi);let n=this.minAzimuthAngle,s=this.maxAzimuthAngle;isFinite(n)&&isFinite(s)&&(n<-Math.PI?n+=mi:n>Math.PI&&(n-=mi),s<-Math.PI?s+=mi:s>Math.PI&&(s-=mi),n<=s?this._spherical.theta=Math.max(n,Math.min(s,this._spherical.theta)):this._spherical.theta=this._spherical.theta>(n+s)/2?Math.max(n,this._spherical.theta):Math.min(s,this._spherical.theta)),this._spherical.phi=Math.max(this.minPolarAngle,Math.min(this.maxPolarAngle,this._spherical.phi)),this._spherical.makeSafe(),this.enableDamping===!0?this.target.addScaledVector(this._panOffset,this.dampingFactor):this.target.add(this._panOffset),this.target.sub(this.cursor),this.target.clampLength(this.minTargetRadius,this.maxTargetRadius),this.target.add(this.cursor);let r=!1;if(this.zoomToCursor&&this._performCursorZoom||this.object.isOrthographicCamera)this._spherical.radius=this._clampDistance(this._spherical.radius);else{let o=this._spherical.radius;this._spherical.radius=this._clampDistance(this._spherical.radius*this._scale),r=o!=this._spherical.radius}if(Fn.setFromSpherical(this._spherical),Fn.applyQuaternion(this._quatInverse),e.copy(this.target).add(Fn),this.object.lookAt(this.target),this.enableDamping===!0?(this._sphericalDelta.theta*=1-this.dampingFactor,this._sphericalDelta.phi*=1-this.dampingFactor,this._panOffset.multiplyScalar(1-this.dampingFactor)):(this._sphericalDelta.set(0,0,0),this._panOffset.set(0,0,0)),this.zoomToCursor&&this._performCursorZoom){let o=null;if(this.object.isPerspectiveCamera){let a=Fn.length();o=this._clampDistance(a*this._scale);let l=a-o;this.object.position.addScaledVector(this._dollyDirection,l),this.object.updateMatrixWorld(),r=!!l}else if(this.object.isOrthographicCamera){let a=new B(this._mouse.x,this._mouse.y,0);a.unproject(this.object);let l=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),this.object.updateProjectionMatrix(),r=l!==this.object.zoom;let c=new B(this._mouse.x,this._mouse.y,0);c.unproject(this.object),this.object.position.sub(c).add(a),this.object.updateMatrixWorld(),o=Fn.length()}else console.warn("WARNING: OrbitControls.js encountered an unknown camera type - zoom to cursor disabled."),this.zoomToCursor=!1;o!==null&&(this.screenSpacePanning?this.target.set(0,0,-1).transformDirection(this.object.matrix).multiplyScalar(o).add(this.object.position):(zf.origin.copy(this.object.position),zf.direction.set(0,0,-1).transformDirection(this.object.matrix),Math.abs(this.object.up.dot(zf.direction))<yL?this.object.lookAt(this.target):(kS.setFromNormalAndCoplanarPoint(this.object.up,this.target),zf.intersectPlane(kS,this.target))))}else if(this.object.isOrthographicCamera){let o=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),o!==this.object.zoom&&(this.object.updateProjectionMatrix(),r=!0)}return this._scale=1,this._performCursorZoom=!1,r||this._lastPosition.distanceToSquared(this.object.position)>L0||8*(1-this._lastQuaternion.dot(this.object.quaternion))>L0||this._lastTargetPosition.distanceToSquared(this.target)>L0?(this.dispatchEvent(LS),this._lastPosition.copy(this.object.position),this._lastQuaternion.copy(this.object.quaternion),this._lastTargetPosition.copy(this.target),!0):!1}_getAutoRotationAngle(t){return t!==null?mi/60*this.autoRotateSpeed*t:mi/60/60*this.autoRotateSpeed}_getZoomScale(t){let e=Math.abs(t*.01);return Math.pow(.95,this.zoomSpeed*e)}_rotateLeft(t){this._sphericalDelta.theta-=t}_rotateUp(t){this._sphericalDelta.phi-=t}_panLeft(t,e){Fn.setFromMatrixColumn(e,0),Fn.multiplyScalar(-t),this._panOffset.add(Fn)}_panUp(t,e){this.screenSpacePanning===!0?Fn.setFromMatrixColumn(e,1):(Fn.setFromMatrixColumn(e,0),Fn.crossVectors(this.object.up,Fn)),Fn.multiplyScalar(t),this._panOffset.add(Fn)}_pan(t,e){let n=this.domElement;if(this.object.isPerspectiveCamera){let s=this.object.position;Fn.copy(s).sub(this.target);let r=Fn.length();r*=Math.tan(this.object.fov/2*Math.PI/180),this._panLeft(2*t*r/n.clientHeight,this.object.matrix),this._panUp(2*e*r/n.clientHeight,this.object.matrix)}else this.object.isOrthographicCamera?(this._panLeft(t*(this.object.right-this.object.left)/this.object.zoom/n.clientWidth,this.object.matrix),this._panUp(e*(this.object.top-this.object.bottom)/this.object.zoom/n.clientHeight,this.object.matrix)):(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - pan disabled."),this.enablePan=!1)}_dollyOut(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale/=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_dollyIn(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale*=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_updateZoomParameters(t,e){if(!this.zoomToCursor)return;this._performCursorZoom=!0;let n=this.domElement.getBoundingClientRect(),s=t-n.left,r=e-n.top,o=n.width,a=n.height;this._mouse.x=s/o*2-1,this._mouse.y=-(r/a)*2+1,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()}_clampDistance(t){return Math.max(this.minDistance,Math.min(this.maxDistance,t))}_handleMouseDownRotate(t){this._rotateStart.set(t.clientX,t.clientY)}_handleMouseDownDolly(t){this._updateZoomParameters(t.clientX,t.clientY),this._dollyStart.set(t.clientX,t.clientY)}_handleMouseDownPan(t){this._panStart.set(t.clientX,t.clientY)}_handleMouseMoveRotate(t){this._rotateEnd.set(t.clientX,t.clientY),this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(mi*this._rotateDelta.x/e.clientHeight),this._rotateUp(mi*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd),this.update()}_handleMouseMoveDolly(t){this._dollyEnd.set(t.clientX,t.clientY),this._dollyDelta.subVectors(this._dollyEnd,this._dollyStart),this._dollyDelta.y>0?this._dollyOut(this._getZoomScale(this._dollyDelta.y)):this._dollyDelta.y<0&&this._dollyIn(this._getZoomScale(this._dollyDelta.y)),this._dollyStart.copy(this._dollyEnd),this.zoomToCursor&&(this._performCursorZoom=!0,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()),this.update()}_handleMouseMovePan(t){this._panEnd.set(t.clientX,t.clientY),this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd),this.update()}_handleMouseWheel(t){this._updateZoomParameters(t.clientX,t.clientY),t.deltaY<0?this._dollyIn(this._getZoomScale(t.deltaY)):t.deltaY>0&&this._dollyOut(this._getZoomScale(t.deltaY)),this.update()}_handleKeyDown(t){let e=!1;switch(t.code){case this.keys.UP:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(mi*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,this.keyPanSpeed),e=!0;break;case this.keys.BOTTOM:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(-mi*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,-this.keyPanSpeed),e=!0;break;case this.keys.LEFT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(mi*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(this.keyPanSpeed,0),e=!0;break;case this.keys.RIGHT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(-mi*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(-this.keyPanSpeed,0),e=!0;break}e&&(t.preventDefault(),this.update())}_handleTouchStartRotate(t){if(this._pointers.length===1)this._rotateStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._rotateStart.set(n,s)}}_handleTouchStartPan(t){if(this._pointers.length===1)this._panStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panStart.set(n,s)}}_handleTouchStartDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyStart.set(0,r)}_handleTouchStartDollyPan(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enablePan&&this._handleTouchStartPan(t)}_handleTouchStartDollyRotate(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enableRotate&&this._handleTouchStartRotate(t)}_handleTouchMoveRotate(t){if(this._pointers.length==1)this._rotateEnd.set(t.pageX,t.pageY);else{let n=this._getSecondPointerPosition(t),s=.5*(t.pageX+n.x),r=.5*(t.pageY+n.y);this._rotateEnd.set(s,r)}this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(mi*this._rotateDelta.x/e.clientHeight),this._rotateUp(mi*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd)}_handleTouchMovePan(t){if(this._pointers.length===1)this._panEnd.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panEnd.set(n,s)}this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd)}_handleTouchMoveDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyEnd.set(0,r),this._dollyDelta.set(0,Math.pow(this._dollyEnd.y/this._dollyStart.y,this.zoomSpeed)),this._dollyOut(this._dollyDelta.y),this._dollyStart.copy(this._dollyEnd);let o=(t.pageX+e.x)*.5,a=(t.pageY+e.y)*.5;this._updateZoomParameters(o,a)}_handleTouchMoveDollyPan(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enablePan&&this._handleTouchMovePan(t)}_handleTouchMoveDollyRotate(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enableRotate&&this._handleTouchMoveRotate(t)}_addPointer(t){this._pointers.push(t.pointerId)}_removePointer(t){delete this._pointerPositions[t.pointerId];for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId){this._pointers.splice(e,1);return}}_isTrackingPointer(t){for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId)return!0;return!1}_trackPointer(t){let e=this._pointerPositions[t.pointerId];e===void 0&&(e=new mt,this._pointerPositions[t.pointerId]=e),e.set(t.pageX,t.pageY)}_getSecondPointerPosition(t){let e=t.pointerId===this._pointers[0]?this._pointers[1]:this._pointers[0];return this._pointerPositions[e]}_customWheelEvent(t){let e=t.deltaMode,n={clientX:t.clientX,clientY:t.clientY,deltaY:t.deltaY};switch(e){case 1:n.deltaY*=16;break;case 2:n.deltaY*=100;break}return t.ctrlKey&&!this._controlActive&&(n.deltaY*=10),n}};function xL(i){this.enabled!==!1&&(this._pointers.length===0&&(this.domElement.setPointerCapture(i.pointerId),this.domElement.ownerDocument.addEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.addEventListener("pointerup",this._onPointerUp)),!this._isTrackingPointer(i)&&(this._addPointer(i),i.pointerType==="touch"?this._onTouchStart(i):this._onMouseDown(i),this._cursorStyle==="grab"&&(this.domElement.style.cursor="grabbing")))}function vL(i){this.enabled!==!1&&(i.pointerType==="touch"?this._onTouchMove(i):this._onMouseMove(i))}function _L(i){switch(this._removePointer(i),this._pointers.length){case 0:this.domElement.releasePointerCapture(i.pointerId),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.dispatchEvent(NS),this.state=He.NONE,this._cursorStyle==="grab"&&(this.domElement.style.cursor="grab");break;case 1:let t=this._pointers[0],e=this._pointerPositions[t];this._onTouchStart({pointerId:t,pageX:e.x,pageY:e.y});break}}function bL(i){let t;switch(i.button){case 0:t=this.mouseButtons.LEFT;break;case 1:t=this.mouseButtons.MIDDLE;break;case 2:t=this.mouseButtons.RIGHT;break;default:t=-1}switch(t){case Ni.DOLLY:if(this.enableZoom===!1)return;this._handleMouseDownDolly(i),this.state=He.DOLLY;break;case Ni.ROTATE:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=He.PAN}else{if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=He.ROTATE}break;case Ni.PAN:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=He.ROTATE}else{if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=He.PAN}break;default:this.state=He.NONE}this.state!==He.NONE&&this.dispatchEvent(k0)}function SL(i){switch(this.state){case He.ROTATE:if(this.enableRotate===!1)return;this._handleMouseMoveRotate(i);break;case He.DOLLY:if(this.enableZoom===!1)return;this._handleMouseMoveDolly(i);break;case He.PAN:if(this.enablePan===!1)return;this._handleMouseMovePan(i);break}}function ML(i){this.enabled===!1||this.enableZoom===!1||this.state!==He.NONE||(i.preventDefault(),this.dispatchEvent(k0),this._handleMouseWheel(this._customWheelEvent(i)),this.dispatchEvent(NS))}function wL(i){this.enabled!==!1&&this._handleKeyDown(i)}function TL(i){switch(this._trackPointer(i),this._pointers.length){case 1:switch(this.touches.ONE){case Yi.ROTATE:if(this.enableRotate===!1){this.state=He.NONE;break}this._handleTouchStartRotate(i),this.state=He.TOUCH_ROTATE;break;case Yi.PAN:if(this.enablePan===!1){this.state=He.NONE;break}this._handleTouchStartPan(i),this.state=He.TOUCH_PAN;break;default:this.state=He.NONE}break;case 2:switch(this.touches.TWO){case Yi.DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchStartDollyPan(i),this.state=He.TOUCH_DOLLY_PAN;break;case Yi.DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchStartDollyRotate(i),this.state=He.TOUCH_DOLLY_ROTATE;break;default:this.state=He.NONE}break;default:this.state=He.NONE}this.state!==He.NONE&&this.dispatchEvent(k0)}function EL(i){switch(this._trackPointer(i),this.state){case He.TOUCH_ROTATE:if(this.enableRotate===!1)return;this._handleTouchMoveRotate(i),this.update();break;case He.TOUCH_PAN:if(this.enablePan===!1)return;this._handleTouchMovePan(i),this.update();break;case He.TOUCH_DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchMoveDollyPan(i),this.update();break;case He.TOUCH_DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchMoveDollyRotate(i),this.update();break;default:this.state=He.NONE}}function AL(i){this.enabled!==!1&&i.preventDefault()}function CL(i){i.key==="Control"&&(this._controlActive=!0,this.domElement.ownerDocument.addEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}function RL(i){i.key==="Control"&&(this._controlActive=!1,this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}var DS=new B(-.28,-.8,.55).normalize(),PL=3,IL=.12,LL=.1,kL=40;function OS(i){let t={min:new B(1/0,1/0,1/0),max:new B(-1/0,-1/0,-1/0)};for(let{header:e}of i)t.min.min(new B(...e.box.min)),t.max.max(new B(...e.box.max));return{middle:t.min.clone().lerp(t.max,.5).setZ(t.min.z),size:t.max.sub(t.min)}}var Gf=class{target=new B;object=new ds;mode="world";depth={value:0};stretch=1;margins={above:0,below:0,beside:0};reserved=0;elasticity=1;width=1;height=1;start(t){let e=t.space==="volume";this.object=e?new ci(38):new ds,this.target.set(0,0,0),this.object.position.copy(e?DS:new B(0,0,1)),this.object.up.set(0,e?0:1,e?1:0),this.depth.value=0,this.mode="world",this.elasticity=t.space!=="graph"?1:t.column("edge.from").length>0?3:1.5}resize(t,e){let{object:n}=this;if([this.width,this.height]=[t,e],n instanceof ds){let s=t/2/this.stretch;[n.left,n.right,n.bottom,n.top]=[-s,s,-e/2,e/2],[n.near,n.far]=[-1e7,1e7]}else n.setViewOffset(t,e,this.reserved/2,0,t,e);n.updateProjectionMatrix()}get scale(){let{object:t}=this;return t instanceof ds?t.zoom:this.height/(2*Math.tan(t.fov*Math.PI/360)*t.position.distanceTo(this.target))}fit(t,e,n=1){let{object:s,target:r}=this;if(s instanceof ds){let{above:o,below:a,beside:l}=this.margins,c=Math.max(l,this.reserved>0?this.reserved+kL:0),[h,u]=[Math.max(this.width-l-c,50),Math.max(this.height-o-a,50)],[d,f]=[h/Math.max(e.x,1e-6),u/Math.max(e.y,1e-6)],p=Math.min(Math.max(d/f,1/this.elasticity),this.elasticity);p!==this.stretch&&(this.stretch=p,this.resize(this.width,this.height));let y=Math.min(d/p,f);s.zoom*=(y/s.zoom)**n;let m=(c-l)/2/s.zoom/p;r.lerp(new B(t.x+m,t.y+(o-a)/2/s.zoom,0),n),s.position.set(r.x,r.y,1e6),s.quaternion.identity()}else{let o=this.mode==="world"?DS.clone():s.position.clone().sub(r).normalize(),a=s.position.distanceTo(r),l=this.distanceFor(s,o,e);s.setViewOffset(this.width,this.height,this.reserved/2,0,this.width,this.height),r.lerp(t,n),s.position.copy(r).addScaledVector(o,a+n*(l-a)),s.lookAt(r),this.depth.value=l,[s.near,s.far]=[l/1e3,l*100]}s.updateProjectionMatrix()}follow(t,e,n,s){this.frame(FS(t,e),n,s)}frame(t,e,n){if(t!==null){let s=t.max.clone().sub(t.min).multiplyScalar(1.25).max(e);this.fit(t.min.add(t.max).multiplyScalar(.5),s,1-Math.exp(-PL*n))}}nudge(t,e,n){let{object:s,target:r}=this;if(this.mode="free",s instanceof ds){let o=new B(t/this.stretch,e,0).multiplyScalar(60/s.zoom);s.position.add(o),r.add(o),s.zoom*=n}else{let o=s.position.clone().sub(r).applyAxisAngle(s.up,t*.12).divideScalar(n);s.position.copy(r).add(o),s.position.z+=e*o.length()*.1,s.lookAt(r)}s.updateProjectionMatrix()}distanceFor(t,e,n){let s=new B().crossVectors(t.up,e).normalize(),r=new B().crossVectors(e,s),o=.88*Math.tan(t.fov*Math.PI/360),a=1e-6;for(let l=0;l<8;l++){let c=new B((l&1)-.5,(l>>1&1)-.5,(l>>2)-.5).multiply(n),h=Math.abs(c.dot(s))*this.height/(this.width-this.reserved);a=Math.max(a,c.dot(e)+Math.max(Math.abs(c.dot(r)),h)/o)}return a}};function US(i){let{run:{header:t},size:e}=i;if(i.run.isFleet||i.run.column("road.x").length>0)return!1;let n=[.15,.35,.55,.75,.95].map(s=>{i.moveTo(s*t.end);let r=FS([i],null);if(r===null)return 1;let[o,a]=[r.max.x-r.min.x,r.max.y-r.min.y],l=Math.hypot(o,a)/Math.max(Math.hypot(e[0],e[1]),1e-9);return Math.max(o*a/Math.max(e[0]*e[1],1e-9),l*l/2)});return Math.max(...n)<IL}function N0(i,t,e){let n=e.map(r=>new B().fromArray(i.positions,3*r));t!==null&&i.run.column("task.placed")[t]>0&&n.push(new B(...i.placeOf("task",t)),new B(...i.placeOf("task",t,"to")));let s=new Os().setFromPoints(n.filter(({x:r})=>Number.isFinite(r)));return s.isEmpty()?null:s}function FS(i,t){let e={min:new B(1/0,1/0,1/0),max:new B(-1/0,-1/0,-1/0)},n=new B;for(let{positions:s,status:r,moves:o,run:a,time:l}of i){let c=new Set(ai(a).crashes.filter(u=>u.at<=l&&l<u.at+LL*a.header.end).map(({agent:u})=>u)),h=u=>_i(r[u])||c.has(u);for(let u=0;u<r.length;u++)(t===null?o[u]&&h(u):u===t)&&(n.fromArray(s,3*u),Number.isNaN(n.x)||(e.min.min(n),e.max.max(n),e.min.z=0))}return e.min.x<=e.max.x?e:null}var Vf=class{constructor(t,e){this.run=t;let{width:n,height:s}=t.header.density,r=()=>{let l=new Da(new Uint8Array(n*s),n,s,Sc);return l.minFilter=l.magFilter=wn,l.unpackAlignment=1,l};this.frames=[r(),r()];let[o,a]=t.size;this.mesh=new Dn(new us(o,a),new fi({uniforms:{first:{value:this.frames[0]},second:{value:this.frames[1]},part:{value:0},tint:{value:[0,0,0]},strong:{value:[0,0,0]}},vertexShader:`varying vec2 at;
        void main() { at = uv; gl_Position = projectionMatrix * modelViewMatrix * vec4(position, 1.0); }`,fragmentShader:`uniform sampler2D first; uniform sampler2D second; uniform float part;
        uniform vec3 tint; uniform vec3 strong; varying vec2 at;
        void main() {
          float many = sqrt(mix(texture2D(first, at).r, texture2D(second, at).r, part));
          gl_FragColor = vec4(mix(tint, strong, smoothstep(0.4, 1.0, many)), min(1.0, 1.2 * many));
        }`,transparent:!0,depthTest:!1,depthWrite:!1})),this.mesh.renderOrder=.5,e.add(this.mesh)}run;mesh;frames;shown=-1;update(t){let e=this.run.column("density.time"),{width:n,height:s}=this.run.header.density,r=t/this.run.header.tick,o=Math.max(Ne(e,0,e.length,r),0),a=Math.min(o+1,e.length-1);if(o!==this.shown&&e.length>0){this.shown=o;let h=this.run.column("density.cells");[o,a].forEach((u,d)=>{let f=this.frames[d];f.image.data.set(h.subarray(u*n*s,(u+1)*n*s)),f.needsUpdate=!0})}let{uniforms:l}=this.mesh.material,c=e[a]-e[o];l.part.value=c>0?Math.min(Math.max((r-e[o])/c,0),1):0,l.tint.value=Ro(ve("--accent")),l.strong.value=Ro(ve("--orange"))}dispose(){this.frames.forEach(t=>t.dispose()),this.mesh.geometry.dispose(),this.mesh.material.dispose()}};var NL=[1,4,5,6,0,2],DL=["open","awarded","started","done","late","lost","dropped"],OL=new Set([4,5,6,"dropped"]),D0={shape:0,moves:!1},UL=6,FL=3,Wf=class{constructor(t,e,n){this.pane=t;this.session=e;this.run=n;t.append(this.legend,this.lines,this.scale,this.hint,this.behind);let s=e.runs[n].header.scenery?.credit;s&&(ys(t,"div","credit").textContent=s);let r=$c(e.runs[n]);for(let o of NL){let a=o===0&&!r?"up":Vr[o];this.counts.set(o,this.addCount(`agent-${a}`,a))}for(let o of DL)this.counts.set(o,this.addCount(`task-${o}`,o==="late"?o:Gr[o]))}pane;session;run;counts=new Map;signs=new Map;matched=null;legend=ys(null,"div","legend");lines=ys(null,"div","lines");phone=matchMedia(xm);scale=ys(null,"div","scale");hint=ys(null,"div","hint");letter=ys(this.legend,"b","letter");behind=ys(null,"div","behind");shown={marks:[],old:-1,last:-1};update(t,e,n){this.matchSigns(t),this.updateCounts(t),this.placeLines(),this.updateLines(t,e),this.updateHint(t,e),di(this.letter,this.session.runs.length>1?We[this.run]:"");let{end:s,run:r}=t.run.header,o=r.state==="running"&&e.time>s;di(this.behind,o?`Simulated up to ${Be(this.session,s)} so far`:""),this.scale.hidden=n===null,n!==null&&(di(this.scale,n.text),this.scale.style.width=`${Math.round(n.pixels)}px`)}addCount(t,e){let n=ys(this.legend,"span",t);this.signs.set(n.appendChild(jg(t,D0)),t);let s=ys(n,"b","");return n.append(` ${e}`),s}matchSigns(t){if(t===this.matched)return;this.matched=t;let{run:e,looks:n,world:s}=t,r=n.types(),o=e.hasLights?D0:r[0]??D0;this.signs.forEach((a,l)=>l.replaceChildren(...jg(a,o).children)),this.legend.classList.toggle("own-colours",e.isFleet||e.hasLights||!s.isWork&&r.length>1)}updateCounts({run:t,world:e}){let n=Vr.map(()=>0);n[0]=t.agentCount-e.status.length,e.status.forEach((r,o)=>{let a=r===2||!(t.coordinates(o)||t.isEnvironment(o));n[r]+=Number(a)});let s={late:0};e.taskStates.forEach((r,o)=>{s[r]=(s[r]??0)+1,s.late+=Number(e.isLate(o))});for(let[r,o]of this.counts){let a=typeof r=="string",l=a?s[r]??0:n[r],c=a?e.taskStates.length===0:!e.isWork&&r===1;di(o,Qt(l))&&o.parentElement.classList.toggle("none",l===0),o.parentElement.hidden=c||OL.has(r)&&l===0||r==="late"&&(l===0||e.placedTasks.length===0)}}placeLines(){let t=document.getElementById("notices");!this.phone.matches&&this.lines.parentElement!==this.pane?this.pane.append(this.lines):this.phone.matches&&this.run<this.session.runs.length-1?this.lines.remove():this.phone.matches&&this.lines.parentElement!==t&&t?.replaceChildren(this.lines)}updateLines({run:t},e){let n=jn(t),[s,r]=[BS(n,e.time-UL*e.speed),BS(n,e.time)];if(n===this.shown.marks&&s===this.shown.old&&r===this.shown.last)return;this.shown={marks:n,old:s,last:r};let o=new Set;for(let l=r;l>s&&o.size<FL;l--){let c=c0(t).get(n[l]);c!==void 0&&o.add(c)}let a=[...o].map(l=>this.makeLine(t,l.filter(({time:c})=>c<=e.time)));this.lines.replaceChildren(...a.map(l=>[...this.lines.children].find(c=>c.isEqualNode(l))??l))}makeLine(t,e){let n=e[0],s=Za(t,e),r=ys(null,"button",n.kind);return r.type="button",r.title=Hr(s),ys(r,"time","").textContent=Be(this.session,n.time),r.append(` ${Hr(s,!0)}`),r.addEventListener("click",()=>this.session.select(n.task>=0?{run:this.run,kind:"task",index:n.task}:{run:this.run,kind:"agent",index:n.agent})),r}updateHint(t,e){let n=e.hovered,s=n===null?null:t.locate(n,e);if(this.hint.hidden=s===null,n!==null&&s!==null){di(this.hint,BL(t,n));let r=Math.min(s.x+16,e.width-this.hint.offsetWidth-8);this.hint.style.transform=`translate(${Math.round(r)}px, ${Math.round(s.y+12)}px)`}}};function BL({run:i,world:t},{kind:e,index:n}){let{header:s}=i;if(e==="task"){let l=t.taskStates[n],c=t.isLate(n)?`, ${ze(i.column("task.late")[n])} late`:"";return`${s.tasks[n]} \xB7 ${Gr[l]}${c}`}let r=s.squads[i.column("squad")[n]??-1],o=Vr[t.status[n]],a=t.held[n];return[s.agents[n]??`agent ${n+1}`,s.squads.length>1?r:"",t.isWork||o!=="idle"?o:"",a>0?cn(a,s.run.noun):""].filter(l=>l).join(" \xB7 ")}function BS(i,t){let[e,n]=[0,i.length];for(;e<n;){let s=e+n>>1;[e,n]=i[s].time<=t?[s+1,n]:[e,s]}return e-1}function ys(i,t,e){let n=document.createElement(t);return n.className=e,i?.append(n),n}var zS=[2,3,1];function O0(i){return i===0?0:zS[(i-1)%zS.length]}function U0(i,t,e){return i.header.scenery?.roles[t]?.isProminent?e.prominent:t===0?e.busy:e.ink}var $f=class{constructor(t){this.world=t;let{run:e,moves:n,status:{length:s}}=t,{scenery:r}=e.header;this.roles=e.column("role"),this.shapes=this.roles.length>0?this.roles.map(O0):zL(e,s),this.prominent=new Set([...this.roles.keys()].filter(a=>r?.roles[this.roles[a]]?.isProminent));let o=0;this.own=Int32Array.from(n,(a,l)=>e.isFleet&&!e.coordinates(l)?o++:-1)}world;shapes;prominent;roles;own;isMobile(t){return this.world.moves[t]||this.own[t]>=0}types(){let{run:t}=this.world,{squads:e,agents:n}=t.header,s=new Map;return this.shapes.forEach((r,o)=>{let[a,l]=t.rows("path",o);if(t.coordinates(o)||a===l)return;let c=e.length>1?e[r]??"":HS(n[o]??""),h=s.get(r)??{name:c,shape:r,moves:!1,count:0};h.moves||=this.isMobile(o),h.count++,s.set(r,h)}),[...s.values()].sort((r,o)=>o.count-r.count)}isSpecial(t){return(this.roles[t]??0)>0}ownTint(t,e){let n=this.own[t]??-1;return n>=0?e.own[n%e.own.length]:U0(this.world.run,this.roles[t]??0,e)}tint(t,e){let{run:n,isWork:s,lights:r}=this.world,o=this.world.status[t],a=r[t];return o===2?e.bad:o===3||a===0?e.faint:a!==void 0?[(a>>16)/255,(a>>8&255)/255,(a&255)/255]:s?n.coordinates(t)?e.faint:Xo(o)||this.own[t]>=0?this.ownTint(t,e):e.faint:e.squads[this.shapes[t]%e.squads.length]}};function HS(i){return i.replace(/[-_ ]?\d+$/,"")}function zL(i,t){let e=i.column("squad");if(i.header.squads.length>1||i.header.agents.length===0)return Uint8Array.from({length:t},(r,o)=>e[o]??0);let n=new Map,s=i.header.agents.map(r=>{let o=HS(r);return n.set(o,n.get(o)??n.size),n.get(o)});return n.size>Math.min(t/2,8)?new Uint8Array(t):Uint8Array.from(s)}var HL=.86,GS=16,GL=9,ko=class{constructor(t){this.world=t;this.waiting=new Uint32Array(t.status.length),this.working=new Uint32Array(t.status.length)}world;tasks=[];waiting;working;size=GS;slots=0;gap=0;static suit({run:t,placedTasks:e}){return t.space==="graph"&&t.header.areas.length>0&&e.length===0&&t.taskCount>0}update(t,e){let{taskStates:n,taskAgents:s,taskPositions:r,positions:o}=this.world,a=t.scale*t.stretch,l=HL*a-.9*e;this.size=Math.min(Math.max(l/5,GL),GS),this.slots=Math.max(Math.floor(l/this.size),1),this.gap=.45*e+.5*this.size,this.tasks.splice(0).forEach(c=>r.fill(NaN,3*c,3*c+3)),this.waiting.fill(0),this.working.fill(0);for(let c=0;c<n.length;c++){let h=s[c];if(h>=0&&n[c]==="started")this.working[h]++;else if(h>=0&&n[c]==="awarded"){let u=this.waiting[h]++;if(u<this.slots){let d=o[3*h]-(this.gap+u*this.size)/a;r.set([d,o[3*h+1],0],3*c),this.tasks.push(c)}}}}drawLengths(t,e){let n=this.world.positions;this.waiting.forEach((s,r)=>{s>this.slots&&t.add(n[3*r],n[3*r+1],0,Oc(s),18,e.ink,1,-this.gap-(this.slots-1)*this.size/2,.5*this.size+7)})}};var VL=7,VS=8,WS=12,el=1,WL=[null,[jt.stop,"stop"],[jt.wait,"warn"],[jt.go,"go"]];function F0({paper:i,go:t,warn:e,stop:n}){return[{least:60,name:"free",tint:Ya(i,t,.3)},{least:35,name:"slow",tint:Ya(i,e,.42)},{least:15,name:"dense",tint:Ya(i,Ya(e,n,.45),.66)},{least:1,name:"jammed",tint:Ya(i,n,.85)}]}var Xf=class{constructor(t){this.world=t;let e=r=>t.run.column(`road.${r}`),n=0;this.roads=t.linesOf("road").map((r,o)=>({pieces:r.slice(1).map(([a,l],c)=>{let[h,u]=r[c],d=Math.hypot(a-h,l-u)||1;return{ax:h,ay:u,bx:a,by:l,dx:(a-h)/d,dy:(l-u)/d}}),lanes:e("lanes")[o],firstLane:(n+=e("lanes")[o])-e("lanes")[o],width:e("width")[o],stopLine:e("stop")[o]}));let s=r=>r.sort((o,a)=>o-a)[r.length>>1];this.usual={length:s(this.roads.map(({pieces:r})=>r.reduce((o,{ax:a,ay:l,bx:c,by:h})=>o+Math.hypot(c-a,h-l),0))),width:s(this.roads.map(({width:r})=>r))}}world;roads;usual;heading=new Float32Array(3);vehicleSize({scale:t}){return Math.min(Math.max(5.5*t,this.leastWidth(t),5),26)}shift({scale:t}){return(Math.max(this.leastWidth(t)-this.usual.width*t,0)+el)/2}drawRoads(t,{scale:e},n,s){let r=F0(s);this.roads.forEach((o,a)=>{let l=this.world.run.valueAt("speed",a,n),c=r.find(({least:u})=>l>=u)?.tint??s.line,h=this.widthOf(o,e);for(let{ax:u,ay:d,bx:f,by:p,dx:y,dy:m}of o.pieces){let g=(v,E,b,R=0)=>{let[T,x]=[m*(v+el/2)/e,-y*(v+el/2)/e];t.add(u+T,d+x,0,f+T,p+x,0,E,b,1,1,R)};g(h/2,c,h);for(let v=1;v<o.lanes&&h/o.lanes>=VS;v++)g(v*h/o.lanes,s.paper,1,16)}});for(let o of this.roads.filter(({stopLine:a})=>a>0)){let{bx:a,by:l,dx:c,dy:h}=o.pieces.at(-1),u=this.setback(o,e)/e;t.add(a-u*c,l-u*h,0,a,l,0,s.line,2*this.widthOf(o,e)+el)}}drawSignals(t,{scale:e},n,s){for(let r of this.roads){let{bx:o,by:a,dx:l,dy:c}=r.pieces.at(-1),h=this.widthOf(r,e),u=h/r.lanes,d=u>=VS,f=d?Math.min(1.2*u,22):Math.min(2.1*this.leastWidth(e),WS),p=this.setback(r,e)+(d?-.5:.4)*f;this.heading.set([l,c,0]);for(let y=0;y<r.lanes;y++){let m=(d||y===r.lanes>>1)&&WL[this.world.run.valueAt("signal",r.firstLane+y,n)],g=el/2+(d?(y+.5)*u:h+.4*f);m&&t.add(o,a,0,f<WS?jt.dot:m[0],f,s[m[1]],1,g*c-p*l,-g*l-p*c,this.heading)}}}leastWidth(t){return Math.min(Math.max(this.usual.length*t/8,1.5),VL)}widthOf(t,e){return Math.max(t.width*e,this.leastWidth(e))}setback(t,e){return Math.max(t.stopLine*e,this.widthOf(t,e)+el/2)}};function $S(i,t,e,n){let[s,r]=i.rows("path",t),o=i.column("path.time"),a=[i.column("path.x"),i.column("path.y")],l=[];for(let c=Math.max(Ne(o,s,r,e/i.header.tick),s);c+1<r;c++){if(!(o[c]<o[c+1]&&a.some(p=>p[c]!==p[c+1])))continue;let u=Math.max(i.seconds(o[c]),e),d=i.seconds(o[c+1]),f=l.at(-1);if(f?.until===u&&!$L(i,t,o[c]))f.until=d;else if(l.length<n)l.push({from:u,until:d});else break}return l}function $L(i,t,e){if(i.column("bar.to").length===0)return!1;let n=Qe(i);return n.to.subarray(...la(n,t,e,e)).includes(e)}function Xr(i,t,e,n,s,r){let{run:o}=t,[a,l]=o.rows("path",e),c=o.column("path.time"),h=Math.max(n/o.header.tick,c[a]),u=Math.min(s/o.header.tick,c[l-1]),d=Math.max(Math.min(s,o.header.end)/o.header.tick-h,1),f=y=>r.first+(r.last-r.first)*(y-h)/d,p=Ne(c,a,l,h);for(let y=t.placeOf("path",p);p+1<l&&c[p]<u;p++){let m=t.placeOf("path",p+1),[g,v]=[c[p],c[p+1]-c[p]];if(v>0){let[E,b]=[Math.max(g,h),Math.min(g+v,u)],[R,T]=[(E-g)/v,(b-g)/v],[x,S,D]=[m[0]-y[0],m[1]-y[1],m[2]-y[2]];i.add(y[0]+R*x,y[1]+R*S,y[2]+R*D,y[0]+T*x,y[1]+T*S,y[2]+T*D,r.tint,r.width,f(E),f(b),r.dash)}y=m}}function qf(i,t,e,[n,s],r,o){t.moves[e]&&n<r&&Xr(i,t,e,n,Math.min(r,s),{tint:o,width:2.4,first:.9,last:.9}),t.moves[e]&&r<s&&Xr(i,t,e,Math.max(r,n),s,{tint:o,width:1.6,first:.7,last:.7,dash:8})}function XS({run:i},t,e){let[n,s]=i.rows("change",t),r=i.column("change.time"),o=c=>i.header.changeKinds[i.column("change.kind")[c]]==="started",a=Ne(r,n,s,e/i.header.tick);if(i.taskAt(t,e)?.kind==="completed")return[i.seconds(r[Math.max(a-1,n)]),i.seconds(r[a])];let l=a+1;for(;l<s&&o(l);)l++;return[o(a)?i.seconds(r[a]):e,l<s?i.seconds(r[l]):1/0]}var XL=100,Yc=[{width:2.6,first:1,last:1},{width:1.2,first:.8,last:.8}],qL={width:1.2,first:.3,last:.3},YL={width:1.4,first:.85,last:.85,dash:8};function Zc({run:i,status:t}){return i.isFleet&&t.length<=XL}function B0(i,t,e,n){let{run:s,time:r}=t,{status:o,held:a}=s.statusAt(e,r);if(!_i(o)||o===0&&a===0)return r;let l=$S(s,e,r,a===0?1:Yc.length);return l.forEach(({from:c,until:h},u)=>Xr(i,t,e,c,h,{tint:n,...Yc[u]})),l.at(-1)?.until??r}function qS(i,t,e,n){Xr(i,t,e,0,t.time,{tint:n,...qL});let s=B0(i,t,e,n);Xr(i,t,e,s,1/0,{tint:n,...YL})}var z0=18,YS=20,H0=10,ZL=6,KL=5,jL=7,Yf=class{canvas=M("canvas",{class:"map-key",role:"img"});width=0;height=0;draw(t,e,n){let{canvas:s}=this,r=s.getContext("2d"),{world:o,palette:a}=t,l=[...JL(o.run,a),...QL(o.run,a),...n3(o,a),...t3(t),...e===0?e3(o,a):[]];r.font=Fc;let[c,h]=[0,0],u=l.map(d=>{let f=YS+Math.ceil(r.measureText(d.name).width);return[c,h]=c>0&&c+f>e?[0,h+z0]:[c,h],c+=f+H0,{...d,left:c-f-H0,right:c-H0,top:h}});this.width=Math.max(0,...u.map(({right:d})=>d)),this.height=l.length===0?0:h+z0,s.hidden=l.length===0,s.ariaLabel=`Key: ${l.map(({name:d})=>d).join(", ")}`,[s.width,s.height]=[Math.max(this.width*n,1),Math.max(this.height*n,1)],[s.style.width,s.style.height]=[`${this.width}px`,`${this.height}px`],r.scale(n,n),r.fillStyle=G0(a.paper,.85),r.fillRect(0,0,this.width,this.height),r.font=Fc;for(let{name:d,tint:f,glyph:p,thickness:y=jL,left:m,top:g}of u)r.fillStyle=G0(f),p===void 0?r.fillRect(m,g+(z0+1-y)/2,15,y):r.drawImage(Ib(p,f,a.paper),m,g+2,15,15),r.fillStyle=G0(a.faint),r.fillText(d,m+YS,g+13)}};function JL(i,t){return[...i.column("speed.time").length>0?F0(t):[],...i.column("signal.time").length>0?[{name:"green",tint:t.go,glyph:jt.go},{name:"red",tint:t.stop,glyph:jt.stop}]:[]]}function QL(i,t){let e=(i.header.scenery?.roles??[]).map(({name:n,isProminent:s},r)=>({name:n,tint:U0(i,r,t),glyph:s?jt.prominent:To(O0(r),!0,!0)}));return e.length>1?e.slice(-ZL):[]}function t3({run:i,world:t,looks:e,palette:n}){if(i.space==="graph"||i.hasLights||i.column("role").length>0)return[];let s=e.types().map(({name:r,shape:o,moves:a})=>({name:r,tint:t.isWork?n.faint:n.squads[o%n.squads.length],glyph:To(o,a,!0)}));return s.length>1&&s.length<=KL?s:[]}function e3(i,{faint:t,ink:e,bad:n}){return Zc(i)?[{name:"depot",tint:t,glyph:jt.place},{name:"next leg",tint:t,thickness:Yc[0].width},{name:"leg after it",tint:t,thickness:Yc[1].width},{name:`${i.run.header.run.noun}s held`,tint:e,glyph:qa(2)},{name:"overdue",tint:n,glyph:jt.taskStarted}]:[]}function n3(i,{busy:t,bad:e}){return ko.suit(i)?[{name:"in the queue",tint:t,glyph:jt.taskAwarded},{name:"overdue",tint:e,glyph:jt.taskAwarded}]:[]}function G0([i,t,e],n=1){return`rgb(${255*i} ${255*t} ${255*e} / ${n})`}var il=40,ZS=4,nl=15,Kc=14,i3=50,Zf=class{constructor(t,e,n){this.session=e;this.inspector=n;t.prepend(this.element)}session;inspector;element=tn("svg",{class:"overlay"});update(t,e){let{inspector:n}=this,{run:s}=t,r=h=>n.isOpen(h)&&Ei(this.session)?.run===s,o=r("beliefs")&&e.selected?.kind==="agent",a=!e.isPlaying&&(r("messages")||r("network")),l=o||a||r("network")?n.look(s):null,c=new W0(t,e);zh(s,e.time).slice(0,il).forEach(h=>c.addCut(h)),(r("network")||ai(s).leads.some(({term:h,of:u})=>h>1||u))&&c.addLeaders(),l!==null&&r("network")&&l.leaders.slice(0,il).forEach((h,u)=>c.addFollower(u,h)),l?.time===e.time&&a&&c.addFlying(s3(s,e.selected,l)),l!==null&&o&&Ti(s,e.selected.index,e.time)&&c.addBeliefs(e.selected.index,l,l.time),(c.parts.length>0||this.element.hasChildNodes())&&this.element.replaceChildren(...c.parts)}},W0=class{constructor(t,e){this.picture=t;this.view=e;this.run=t.run}picture;view;parts=[];run;texts=[];addCut(t){let[e,n]=[Hh(this.run,t),t.side].sort((s,r)=>s.length-r.length).map(s=>s.flatMap(r=>this.placeOf(r)??[]));for(let s of e.slice(0,il)){let r=({x:a,y:l})=>Math.hypot(a-s.x,l-s.y),o=n.reduce((a,l)=>r(l)<r(a)?l:a,n[0]??s);this.parts.push(Qs(s,nl+4,"cut"),$i(s,o,"cut"),V0(Mm(s,o,.5)))}}addLeaders(){for(let{role:t,holder:e,term:n,isInterim:s,of:r}of ha(this.run,this.view.time)){let o=this.placeOf(e);if(o!==null){this.parts.push(Qs(o,nl,"leader"));let l=r?`leads ${r}`:`${s?"interim ":""}leader, term ${n}`;this.addText(o,`${ne(this.run,e)}: ${l}`,"leader")}let a=s||t===e?null:this.placeOf(t);a!==null&&(this.parts.push(V0(a)),this.addText(a,`${ne(this.run,t)}: succeeded`,"wrong"))}}addFollower(t,e){let[n,s]=[this.placeOf(t),this.placeOf(e)];n!==null&&s!==null&&t!==e&&Ti(this.run,t,this.view.time)&&this.parts.push($i(n,s,"leader"))}addFlying(t){for(let{at:e,from:n,to:s,text:r,kind:o,received:a}of t.slice(0,il)){let[l,c]=[n,s].map(h=>this.placeOf(ns(this.run,h,e)));if(l!==null&&c!==null){let h=Mm(l,c,.4+.4*(this.view.time-e)/((a??1/0)-e));this.parts.push($i(l,h,"flight"),o==="lost"?V0(h):Qs(h,4,"message")),t.length<=ZS&&this.addText({x:h.x,y:h.y+nl},r,"message")}}}addBeliefs(t,{contacts:e,tasks:n,leaders:s},r){let{run:o}=this;this.addFollower(t,s[t]??-1);for(let a of e.slice(0,il)){let{agent:l,heard:c,isSuspected:h}=a,[u,d]=[this.placeOf(l),this.formerPlaceOf(l,c??r)],f=Gh(o,a,r),p=f?"belief wrong":"belief";u===null||d===null||(this.parts.push($i(d,u,p),Qs(d,nl-4,p)),f||h?this.addText(d,`${ne(o,l)}: taken for ${h?"failed":"up"}`,p):e.length<=2*ZS&&this.addText(d,`${ne(o,l)}: heard ${ze(Math.round(r-c))} ago`,p))}for(let{task:a,holder:l,isWrong:c}of n.filter(({isDone:h})=>!h).slice(0,il)){let h=this.picture.locate({kind:"task",index:o.header.tasks.indexOf(a)},this.view),u=this.placeOf(l);h!==null&&u!==null&&this.parts.push($i(u,h,c?"belief wrong":"belief"))}}placeOf(t){return this.picture.locate({kind:"agent",index:t},this.view)}formerPlaceOf(t,e){if(this.run.space==="graph")return this.placeOf(t);let n=new Float32Array(3*this.run.agentCount);this.run.positionsAt(e,n);let s=n.subarray(3*t,3*t+3);return hr(s.map((r,o)=>r-this.picture.world.middle[o]),0,this.view)}addText(t,e,n){let s=3.2*e.length,r=Math.max(Math.min(t.x,this.view.width-s),s),o=t.y>i3+3*Kc,a=t.y+(o?-nl-8:nl+2.5*Kc);for(;this.texts.some(l=>Math.abs(l.y-a)<Kc-1&&Math.abs(l.x-r)<s+l.half);)a+=o?-Kc:Kc;this.texts.push({x:r,y:a,half:s}),this.parts.push(tn("text",{x:r,y:a,class:n},e))}};function s3(i,t,{flying:e}){let n=t?.kind==="task"?i.header.tasks[t.index]:null;return e.filter(({tasks:s})=>n===null||s.includes(n))}function V0({x:i,y:t}){return tn("path",{d:`M${i-5} ${t-5}l10 10m0 -10l-10 10`,class:"cross"})}var Kf=20,r3=7,JS=12,o3='600 12px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif',KS=52,a3=[[0,-1],[0,1],[1,0],[-1,0],[1,-1],[-1,-1],[1,1],[-1,1]],l3=[JS+5,40,63,86,109,132],jS,jf=class{constructor(t){this.view=t}view;stems=[];boxes=[];placed=[];signs=[];spare({x:t,y:e},n=JS){this.signs.push([t-n,e-n,2*n,2*n])}add(t,e,n){let s=e.length>KS?`${e.slice(0,KS-1)}\u2026`:e;jS??=Object.assign(document.createElement("canvas").getContext("2d"),{font:o3});let r=this.findSpot(t,jS.measureText(s).width+2*r3);if(r===void 0)return;let[o,a,l,c]=r;this.placed.push(r),this.stems.push($i(t,{x:sl(t.x,o,o+l),y:sl(t.y,a,a+c)},`stem ${n}`)),this.boxes.push(tn("g",{class:`tag ${n}`},tn("rect",{x:o,y:a,width:l,height:c,rx:5}),tn("text",{x:o+l/2,y:a+14},s)))}findSpot(t,e){let{view:n}=this,s=[...n.texts,...this.signs,...this.placed],[r,o]=[sl(t.x,0,n.width),sl(t.y,0,n.height)];return l3.flatMap(a=>a3.map(([l,c])=>[sl(r+l*(a+e/2)-e/2,2,n.width-e-2),sl(o+c*(a+Kf/2)-Kf/2,2,n.height-Kf-2),e,Kf])).find(a=>!s.some(l=>c3(a,l)))}};function sl(i,t,e){return Math.min(Math.max(i,t),e)}function c3([i,t,e,n],[s,r,o,a]){return i<s+o+2&&s<i+e+2&&t<r+a+2&&r<t+n+2}var h3=2,u3=2,d3=12,f3=.04,p3=480,rl=14,QS=11,m3=45,Jf=class{constructor(t,e,n,s){this.session=e;this.inspector=n;this.number=s;t.prepend(this.drawing),t.append(this.holder);for(let r of["pointerdown","pointerup","pointermove","wheel","dblclick"])this.holder.addEventListener(r,o=>o.stopPropagation())}session;inspector;number;named=new Set;drawing=tn("svg",{class:"protocol"});holder=document.createElement("aside");calls=[];call;failure;shown;choose(t,e,n){let{session:s}=this,r=e?.kind==="task";this.calls=r?s.stories.known(t,e)?.calls??[]:[];let o=Rf(this.calls,n,t.header.tick);this.call=this.calls.at(o),this.failure=r?void 0:this.failureOf(t,e?.index??-1,n);let a=Pf(s),l=a?this.call??this.failure:void 0;return l!==this.shown&&(this.shown=l,this.holder.replaceChildren(),l!==void 0&&this.holder.append("answers"in l?If(s,this.number,t.header.tasks[e.index],this.calls,o):cS(s,this.number,l))),a&&(this.call!==void 0||Vc(t).some(_0))?lS:0}parties(t){let{answers:e=[],award:n,former:s}=this.call??{};return[...e.filter(({bid:r})=>r!=="").map(({agent:r})=>r),n?.winner,s?.agent].map(r=>No(t,r)).filter(r=>r>=0)}update(t,e){let{holder:n}=this,s=this.shown===void 0?[]:[[n.offsetLeft,n.offsetTop,n.offsetWidth,n.offsetHeight]],r=new X0(t,{...e,texts:[...e.texts,...s]});this.call!==void 0?r.addCall(e.selected,this.call):e.selected?.kind!=="task"&&(this.failure!==void 0&&r.addFailure(this.failure),r.addHandovers(g3(t.run,e)));let{tags:o,parts:a,named:l}=r;return(a.length+o.boxes.length>0||this.drawing.hasChildNodes())&&this.drawing.replaceChildren(...a,...o.stems,...o.boxes),this.named=l,[...s,...o.placed]}failureOf(t,e,n){let s=Ef(t,n,e);return s===void 0||n>Math.max(s.until??0,s.at+f3*t.header.end)?void 0:_0(s)||s.agent===e||this.inspector.isOpen("supervisors")?s:void 0}},X0=class{constructor(t,e){this.picture=t;this.view=e;this.run=t.run,this.tags=new jf(e)}picture;view;parts=[];tags;named=new Set;run;get isRoomy(){return this.view.width>=p3}addCall(t,e){let{run:n,tags:s}=this,{answers:r,award:o,former:a,caller:l,at:c}=e,u=this.picture.locate(t,this.view)??this.placeOf(ns(n,No(n,l),c)),[d,f]=[No(n,o?.winner),No(n,a?.agent)],p=r.map(({agent:g})=>this.placeOf(No(n,g)));[u,this.placeOf(d),this.placeOf(f),...p].forEach(g=>g&&s.spare(g)),r.forEach(({bid:g,outcome:v},E)=>{let b=p[E];u!==null&&b!==null&&g!==""&&this.parts.push($i(b,u,`bidding ${v}`))}),this.addArrow(f,d);let y=(g,v)=>{let E=r.find(({agent:b})=>b===g)?.bid;return`${g} ${v}${E?` (bid ${E})`:""}`},m=r.find(({outcome:g})=>g==="won");m!==void 0&&this.mark(No(n,m.agent),`\u2605 ${m.agent} wins: ${m.bid}`,"won"),o!==null&&o.winner!==m?.agent&&this.mark(d,y(o.winner,f>=0&&f!==d?"takes over":"gets it"),"holder"),a!==null&&f!==d&&a.agent!==m?.agent&&this.mark(f,y(a.agent,"had it"),"former");for(let{agent:g,bid:v,outcome:E}of r){let b=[v,M0[E]].filter(R=>R!=="");this.tag(No(n,g),`${g}: ${b.join(", ")}`,E)}}addFailure(t){let{run:e}=this,n=t.struck.slice(0,d3);[t.agent,...n].forEach(c=>{let h=this.placeOf(c);h!==null&&this.tags.spare(h)});let{squad:s,directive:r}=Io(e,t).at(-1),a=`${{restart:"restarted",stop:"stopped",escalate:"escalated"}[r]} by ${e.header.squads[s]}`,l=(c,h)=>this.isRoomy?ne(e,c)+h:"";this.mark(t.agent,l(t.agent,` fails: ${a}`),"failed"),n.forEach(c=>this.mark(c,l(c,`: ${a}`),"struck"))}addHandovers(t){let{tasks:e,run:{noun:n}}=this.run.header,s=new Map;for(let r of t){let o=`${r.from} ${r.to}`;s.set(o,s.get(o)??[]),s.get(o).push(r)}for(let r of[...s.values()].slice(-u3)){let o=r.length===1?e[r[0].task]:cn(r.length,n),{from:a,to:l}=r[0],c=this.addArrow(a,l);c!==null&&this.isRoomy&&this.tags.add(c,`${o}: ${ne(this.run,a)} \u2192 ${ne(this.run,l)}`,"handover")}}addArrow(t,e){let[n,s]=[this.placeOf(t),this.placeOf(e)];if(n===null||s===null||t===e)return null;let r=Math.hypot(s.x-n.x,s.y-n.y),o=r<4*rl?4*rl:Math.min(.3*r,m3),[a,l]=r<1?[1,0]:[(s.x-n.x)/r,(s.y-n.y)/r],c={x:(n.x+s.x)/2+l*o,y:(n.y+s.y)/2-a*o},[h,u,d]=[$0(n,c,rl),$0(s,c,rl),$0(s,c,rl+QS)],[f,p]=[(u.y-d.y)/2,(d.x-u.x)/2];this.parts.push(tn("path",{class:"handover",d:`M${h.x} ${h.y}Q${c.x} ${c.y} ${d.x} ${d.y}`}),tn("path",{class:"handover head",d:`M${u.x} ${u.y}L${d.x+f} ${d.y+p}l${-2*f} ${-2*p}z`}));let y={x:(h.x+2*c.x+d.x)/4,y:(h.y+2*c.y+d.y)/4};return[h,y,d].forEach(m=>this.tags.spare(m,QS/2)),y}mark(t,e,n){let s=this.placeOf(t);s!==null&&(this.parts.push(Qs(s,rl,n)),this.tag(t,e,n))}tag(t,e,n){let s=this.placeOf(t);s!==null&&e!==""&&!this.named.has(t)&&(this.named.add(t),this.tags.add(s,e,n))}placeOf(t){return t<0?null:this.picture.locate({kind:"agent",index:t},this.view)}};function g3(i,{time:t,speed:e,selected:n}){return aS(i).filter(({at:s,from:r,to:o})=>s<=t&&t<s+h3*e&&(n===null||n.index===r||n.index===o))}function No(i,t){let e=t===void 0?null:Mr(i,t);return e?.kind==="agent"?e.index:-1}function $0(i,t,e){let n=e/Math.hypot(t.x-i.x,t.y-i.y);return{x:i.x+n*(t.x-i.x),y:i.y+n*(t.y-i.y)}}function eM(i,t=!1){let e=i[0].index!==null,n=new Set(Object.keys(i[0].attributes)),s=new Set(Object.keys(i[0].morphAttributes)),r={},o={},a=i[0].morphTargetsRelative,l=new Nn;l.morphTargetsRelative=a;let c=0;for(let h=0;h<i.length;++h){let u=i[h],d=0,f=0;if(e!==(u.index!==null))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". All geometries must have compatible attributes; make sure index attribute exists among all geometries, or in none of them."),null;for(let p in u.attributes){if(!n.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have compatible attributes; make sure "'+p+'" attribute exists among all geometries, or in none of them.'),null;r[p]===void 0&&(r[p]=[]),r[p].push(u.attributes[p]),d++}if(d!==n.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of attributes."),null;if(a!==u.morphTargetsRelative)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". .morphTargetsRelative must be consistent throughout all geometries."),null;for(let p in u.morphAttributes){if(!s.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+".  .morphAttributes must be consistent throughout all geometries."),null;if(u.morphAttributes[p].length!==i[0].morphAttributes[p].length)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have the same number of morph targets for the "'+p+'" morph attribute.'),null;o[p]===void 0&&(o[p]=[]),o[p].push(u.morphAttributes[p]),f++}if(f!==s.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of morph attributes."),null;if(t){let p;if(e)p=u.index.count;else if(u.attributes.position!==void 0)p=u.attributes.position.count;else return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". The geometry must have either an index or a position attribute"),null;l.addGroup(c,p,h),c+=p}}if(e){let h=0,u=[];for(let d=0;d<i.length;++d){let f=i[d].index;for(let p=0;p<f.count;++p)u.push(f.getX(p)+h);h+=i[d].attributes.position.count}l.setIndex(u)}for(let h in r){let u=tM(r[h]);if(!u)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" attribute."),null;l.setAttribute(h,u)}for(let h in o){let u=o[h][0].length;if(u!==0){l.morphAttributes=l.morphAttributes||{},l.morphAttributes[h]=[];for(let d=0;d<u;++d){let f=[];for(let y=0;y<o[h].length;++y)f.push(o[h][y][d]);let p=tM(f);if(!p)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" morphAttribute."),null;l.morphAttributes[h].push(p)}}}return l}function tM(i){let t,e,n,s=-1,r=0;for(let c=0;c<i.length;++c){let h=i[c];if(t===void 0&&(t=h.array.constructor),t!==h.array.constructor)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.array must be of consistent array types across matching attributes."),null;if(e===void 0&&(e=h.itemSize),e!==h.itemSize)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.itemSize must be consistent across matching attributes."),null;if(n===void 0&&(n=h.normalized),n!==h.normalized)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.normalized must be consistent across matching attributes."),null;let u=h.isInterleavedBufferAttribute?pi:h.gpuType;if(s===-1&&(s=u),s!==u)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.gpuType must be consistent across matching attributes."),null;r+=h.count*e}let o=new t(r),a=new hi(o,e,n),l=0;for(let c=0;c<i.length;++c){let h=i[c];if(h.isInterleavedBufferAttribute){let u=l/e;for(let d=0,f=h.count;d<f;d++)for(let p=0;p<e;p++){let y=h.getComponent(d,p);a.setComponent(d+u,p,y)}}else o.set(h.array,l);l+=h.count*e}return s!==void 0&&(a.gpuType=s),a}var y3=new Float64Array(1),BV=new Int32Array(y3.buffer);function jc({during:i},t){return!i||i[0]<=t&&t<i[1]}var Qf=class{batches;constructor(t,e,n,s){let r=new Map;for(let o of t){let a=[o.isObstacle,o.isWalled,o.during].join();r.get(a)?.push(o)??r.set(a,[o])}this.batches=[...r.values()].map(o=>{let a=o[0],l=o.map(u=>x3(u,e,n)),c=new Ir({transparent:!0,opacity:a.isObstacle?.16:a.during?.08:.05,depthTest:!1,depthWrite:!1,side:ti}),h=new Dn(eM(l.map(u=>u.index?u.toNonIndexed():u)),c);return h.renderOrder=-1,s.add(h),{like:a,mesh:h,edges:l.map(u=>new ic(u,12).getAttribute("position").array)}})}stateAt(t){return this.batches.map(({like:e})=>Number(jc(e,t))).join("")}draw(t,e,n){for(let{like:s,mesh:r,edges:o}of this.batches){let a=s.during?n.warn:n.faint;r.visible=jc(s,e)&&!s.isWalled,r.material.color.setRGB(...a);for(let l of jc(s,e)?o:[])for(let c=0;c<l.length;c+=6)t.add(l[c],l[c+1],l[c+2],l[c+3],l[c+4],l[c+5],a,s.isWalled?3:1.2,s.isObstacle||s.isWalled?.8:.4)}}dispose(){this.batches.forEach(({mesh:t})=>t.geometry.dispose())}};function x3({form:i,low:t,high:e,corners:n},s,r){let[o,a,l]=[e[0]-t[0],e[1]-t[1],e[2]-t[2]];if(n){let h=new go(n.map(([d,f])=>new mt(d-r[0],f-r[1])));return(s||l<=0?new fc(h):new dc(h,{depth:l,bevelEnabled:!1})).translate(0,0,s?0:t[2]-r[2])}return(s?i==="box"?new us(1,1):new ec(.5,48):i==="box"?new Lr(1,1,1):i==="sphere"?new pc(.5,18,12):new nc(.5,.5,1,32).rotateX(Math.PI/2)).scale(o,a,s?1:l).translate((t[0]+e[0])/2-r[0],(t[1]+e[1])/2-r[1],s?0:(t[2]+e[2])/2-r[2])}var v3=[[1,.35],[1.8,.45],[.8,.18],[3,.3]],_3=3,tp=class{constructor(t,e,n,s){this.world=t;this.lines=new cr(e),this.lines.object.renderOrder=-2,n.add(this.lines.object);let r=t.run.header.scenery?.picture;if(r){let{min:o,max:a}=r,l=s?.handOn()??b3(t.run.column("picture")),c=new us(a[0]-o[0],o[1]-a[1]).translate((o[0]+a[0])/2-t.middle[0],(o[1]+a[1])/2-t.middle[1],0),h=new Dn(c,new Ir({map:l.texture,transparent:!0,depthTest:!1,depthWrite:!1,side:ti,forceSinglePass:!0}));h.renderOrder=-3,n.add(h),this.picture={mesh:h,decoded:l}}}world;isComing=!1;lines;picture=null;isHandedOn=!1;palette=null;get isEmpty(){return this.picture===null&&this.world.run.column("outline.x").length===0}update(t){if(this.picture!==null){let{mesh:e,decoded:n}=this.picture;this.isComing=n.state==="decoding",e.visible=n.state==="ready",e.material.opacity=t.paper[0]<.5?.25:.55}if(t!==this.palette){this.palette=t,this.lines.clear();let e=this.world.run.column("outline.kind"),n=this.world.run.header.scenery?.credit?.7:1;for(let[s,r]of this.world.linesOf("outline").entries()){let[o,a]=v3[e[s]??0],l=e[s]===_3?t.busy:t.faint;r.slice(1).forEach((c,h)=>this.lines.add(...r[h],0,...c,0,l,o,n*a))}this.lines.send()}}dispose(){this.lines.object.geometry.dispose(),this.picture?.mesh.geometry.dispose(),this.isHandedOn||this.picture?.decoded.texture.dispose()}handOn(){return this.isHandedOn=!0,this.picture?.decoded}};function b3(i){let t={texture:new Yn,state:"decoding"};return createImageBitmap(new Blob([i.slice()])).then(e=>{Object.assign(t.texture,{image:e,flipY:!1,colorSpace:li,needsUpdate:!0}),t.state="ready"},()=>{t.state="broken"}),t}var S3=3e3,ep=class{constructor(t,e,n,s){this.world=t;let{header:r}=t.run,o=[...r.areas??[],...r.marks.filter(({radius:a})=>a>0).map(M3)];this.areas=new Qf(o,t.run.space!=="volume",t.middle,n),this.backdrop=new tp(t,e,n,s?.backdrop??null),this.strokes=new cr(e)}world;strokes;backdrop;areas;drawn="";reset(){this.drawn=""}dispose(){this.areas.dispose(),this.backdrop.dispose(),this.strokes.object.geometry.dispose()}update(t,e){let{space:n}=this.world.run,s=t.matrix.elements,r=t.selected?.kind==="task"?t.selected.index:-1,o=n==="map"?[t.scale,s[12],s[13],t.width,t.height]:[],a=[r,this.areas.stateAt(t.time),...o].join();this.backdrop.update(e),a!==this.drawn&&(this.drawn=a,this.strokes.clear(),n!=="graph"&&this.backdrop.isEmpty&&this.world.run.column("road.x").length===0&&this.drawGrid(t,e),this.areas.draw(this.strokes,t.time,e),this.drawPrecedences(r,e),this.strokes.send())}drawGrid(t,{line:e}){let{run:n,middle:s,size:[r,o]}=this.world,a=t.matrix.elements,l=n.space==="map",c=l?Po(t.scale,50):Po(12/Math.max(r,o,1e-6),1),h=l?[t.width/t.scale/2,t.height/t.scale/2]:[r/2,o/2],u=l?[-a[12]*h[0],-a[13]*h[1]]:[0,0];for(let[d,f]of[[0,1],[1,0]]){let[p,y]=[u[f]-h[f],u[f]+h[f]],m=Math.ceil((u[d]-h[d]+s[d])/c-1e-6),g=Math.floor((u[d]+h[d]+s[d])/c+1e-6);for(let v=m;v<=g;v++){let E=v*c-s[d],[b,R,T,x]=d===0?[E,p,E,y]:[p,E,y,E];this.strokes.add(b,R,0,T,x,0,e,1,v%5===0?.8:.35)}}}drawPrecedences(t,e){let n=this.world.run.column("edge.from"),s=this.world.run.column("edge.to"),r=this.world.taskPositions,o=n.length>S3?1:12,a=n.length>400?.2:.45;for(let l=0;l<n.length&&this.world.placedTasks.length>0;l++){let c=n[l]===t||s[l]===t,[h,u]=[3*n[l],3*s[l]];if(Number.isNaN(r[h]+r[u]))continue;let d=f=>{let p=o===1?f:f*f*(3-2*f);return[r[h]+f*(r[u]-r[h]),r[h+1]+p*(r[u+1]-r[h+1]),r[h+2]]};for(let f=0;f<o;f++)this.strokes.add(...d(f/o),...d((f+1)/o),c?e.busy:e.faint,c?2.2:1.2,c?1:a)}}};function M3({name:i,at:t,radius:e}){let n=t.map(r=>r-e),s=t.map(r=>r+e);return{name:i,form:"sphere",low:n,high:s,isObstacle:!0}}function np({at:i,path:t=[]},e){let n=t.findIndex(([l])=>l>e),[s,r]=n<0?[t.at(-1),t.at(-1)]:[t[n-1],t[n]];if(s===void 0||r===void 0)return i;let o=s===r?0:(e-s[0])/(r[0]-s[0]),a=l=>s[l]+o*(r[l]-s[l]);return[a(1),a(2),a(3)]}var ol=70,nM=50,iM=400,Vs=6,sM=[0,1,2,3,6,7,8,9],w3=[2,0,3],T3=[4,5],E3=[5,4],ip=25,A3=160,C3=1,Jc=100,rp=1e4,sp=8,R3=8;function P3(i,t,e){if(e&&i[0]<=3*Jc)return 0;let n=Math.min(...i);return n<(t?rp:Jc)?i.indexOf(n):-1}function I3({run:i,positions:t,middle:e},n,s){let r=t[3*n]+e[0],o=t[3*n+1]+e[1];return i.space==="graph"&&i.header.areas.some(({low:a,high:l})=>a[0]<r&&r<l[0]&&a[1]<o&&o<l[1]&&(l[0]-a[0])*s.scale*s.stretch<A3)}var op=class{constructor(t,e,n,s){this.world=t;this.setting=e;this.names=n;let{marks:r,areas:o=[]}=t.run.header;this.shown=s?.shown??this.shown,this.marks=[...r,...o].map(({name:l})=>l);let a=[...r.map(({at:l})=>l),...o.map(({form:l,low:c,high:h,corners:u})=>[...u?.find(([,d])=>d===h[1])??[l==="box"?c[0]:(c[0]+h[0])/2,h[1]],t.run.space==="volume"?h[2]:0])];this.markPositions=Float32Array.from(a.flatMap(l=>l.map((c,h)=>c-t.middle[h])))}world;setting;names;marks;markPositions;shown=new Map;covered=new Uint16Array(0);columns=0;tries=0;rows=0;update(t,e,n,s){let{world:r}=this,{space:o,header:{agents:a,marks:l,areas:c}}=r.run,h=this.shown;this.shown=new Map,this.names.clear(),l.forEach((S,D)=>S.path&&this.markPositions.set(np(S,r.time).map((I,k)=>I-r.middle[k]),3*D));let u=this.coverSigns(t,n),d=Math.min(ol,Math.max(ol*ol/Math.max(u,1),12)),f=(S,D,I=!1)=>{!(S.kind==="agent"&&s.has(S.index))&&(I||this.shown.size<d)&&this.place(S,t,n,D,I,h.get(`${S.kind} ${S.index}`))},{looks:p,piles:y,tasks:{notes:m,carrier:g},hasRoads:v}=this.setting;m.forEach((S,D)=>f({kind:"note",index:D},e.ink,!0)),t.selected!==null&&m.length===0&&f(t.selected,e.ink,!0),g>=0&&f({kind:"agent",index:g},e.ink,!0),p.prominent.forEach(S=>f({kind:"agent",index:S},e.prominent,this.shown.size<ip));let E=S=>u<=nM||r.taskStates[S]==="started",b=r.status.reduce((S,D)=>S+(D===2?1:0),0);this.tries=0;for(let S=0;S<a.length&&b>0&&this.tries<iM;S++)r.status[S]===2&&f({kind:"agent",index:S},e.bad,b<=d);this.marks.forEach((S,D)=>{let I=c[D-l.length],k=(y.counts[D]??0)>0;(I===void 0||jc(I,t.time))&&f({kind:"mark",index:D},k?e.ink:e.faint,k&&l.length<d)});let R=y.counts.reduce((S,D)=>S+D,0);if(o!=="graph"&&u-R>nM||r.run.hasLights&&a.length>ol||v&&u>ip){this.names.send();return}let x=S=>y.has(S)||u>ip&&c.length<=ol&&I3(r,S,t);for(let S of h.keys()){let[D,I]=S.split(" ");(D==="agent"&&!x(Number(I))||D==="task"&&E(Number(I)))&&f({kind:D,index:Number(I)},D==="agent"?e.ink:e.faint)}this.tries=0;for(let S=0;S<a.length&&this.shown.size<d&&this.tries<iM;S++){let D=v&&!r.moves[S]&&!r.run.isFleet;r.status[S]!==3&&!x(S)&&!D&&(f({kind:"agent",index:S},e.ink),a.length<=ip&&o!=="volume"&&f({kind:"agent",index:S},e.ink,!0))}for(let S of o==="graph"?r.placedTasks:[])this.shown.size<d&&E(S)&&f({kind:"task",index:S},e.faint);this.names.send()}coverSigns(t,e){this.columns=Math.ceil(t.width/Vs),this.rows=Math.ceil(t.height/Vs),this.covered.length!==this.columns*this.rows&&(this.covered=new Uint16Array(this.columns*this.rows)),this.covered.fill(0),t.texts.forEach(h=>this.cover(...h,rp));let n=0,s=(h,u)=>{let d=hr(h,u,t);d!==null&&d.x>=0&&d.y>=0&&d.x<=t.width&&d.y<=t.height&&(n++,this.cover(d.x-.35*e,d.y-.35*e,.7*e,.7*e,Jc))},{status:r,positions:o,placedTasks:a,taskPositions:l,run:c}=this.world;return r.forEach((h,u)=>s(o,u)),c.space==="graph"?a.forEach(h=>s(l,h)):n<=ol&&this.coverDetails(t,e),n}coverDetails(t,e){let{world:n}=this,s=(r,o,a,l=0)=>{let c=hr(r,o,t);c!==null&&this.cover(c.x+l-sp/2,c.y-l-sp/2,sp,sp,a)};n.run.header.marks.forEach(({kind:r},o)=>r==="depot"&&s(this.markPositions,o,Jc)),n.held.forEach((r,o)=>r>1&&s(n.positions,o,Jc,ef*e));for(let r of n.placedTasks){let o=n.taskStates[r];(n.isLate(r)||o!=="future"&&o!=="done")&&s(n.taskPositions,r,C3)}}place(t,e,n,s,r,o){let{shown:a}=this,l=`${t.kind} ${t.index}`,c=this.textOf(t),h=a.has(l)||c===""?null:this.locate(t,e);if(h===null||h.x<0||h.y<0||h.x>e.width||h.y>e.height)return;this.tries++;let u=this.names.measure(c),d=t.kind==="agent"&&(t===e.selected||t.index===this.setting.tasks.carrier),f=.5*(r?Math.max(n,22):n)+(d?R3:1),p=f/Math.SQRT2,y=h.y+p-4,m=h.y-p-Br+4,g=[[h.x+f,h.y-Br/2],[h.x-f-u,h.y-Br/2],[h.x-u/2,h.y+f-2],[h.x-u/2,h.y-f-Br+2],[h.x+3,h.y+2],[h.x-2,h.y-Br],[h.x+p,y],[h.x-p-u,y],[h.x-p-u,m],[h.x+p,m]],v=o===void 0?this.sidesOf(t):[o,...this.sidesOf(t)],E=v.map(x=>g[x]).map(([x,S])=>this.coverAt(x+2,S+3,u-4,Br-6)),b=v[P3(E,r,e.isPlaying&&o!==void 0)];if(b===void 0)return;let[R,T]=g[b];this.cover(R,T+2,u,Br-4,rp),this.names.add(c,R,T,s,r?1:.85),a.set(l,b)}textOf({kind:t,index:e}){let{header:n}=this.world.run,s=t==="mark"?this.setting.piles.counts[e]??0:0;return(t==="agent"?n.agents[e]:t==="task"?n.tasks[e]:t==="note"?this.setting.tasks.notes[e].text:s>0?`${this.marks[e]}: ${s}`:this.marks[e])??""}locate({kind:t,index:e},n){let{positions:s,taskPositions:r}=this.world;return t==="note"?hr(Float32Array.from(this.setting.tasks.notes[e].at),0,n):hr(t==="agent"?s:t==="task"?r:this.markPositions,e,n)}sidesOf({kind:t,index:e}){let{header:{marks:n,areas:s},space:r}=this.world.run;if(t==="mark"&&n[e]?.kind==="exit"){let[a,l]=[0,1].map(c=>this.markPositions[3*e+c]/this.world.size[c]);return[Math.abs(a)>Math.abs(l)?a>0?0:1:l>0?3:2,...sM]}return t==="mark"&&r!=="volume"&&s[e-n.length]?.form==="box"?r==="graph"?T3:E3:this.setting.hasQueues?w3:sM}cover(t,e,n,s,r){let o=Math.min(Math.floor((t+n)/Vs),this.columns-1),a=Math.min(Math.floor((e+s)/Vs),this.rows-1);for(let l=Math.max(Math.floor(e/Vs),0);l<=a;l++)for(let c=Math.max(Math.floor(t/Vs),0);c<=o;c++)this.covered[l*this.columns+c]=Math.max(this.covered[l*this.columns+c],r)}coverAt(t,e,n,s){let[r,o]=[Math.floor((t+n)/Vs),Math.floor((e+s)/Vs)];if(t<0||e<0||r>=this.columns||o>=this.rows)return rp;let a=0;for(let l=Math.floor(e/Vs);l<=o;l++)for(let c=Math.floor(t/Vs);c<=r;c++)a+=this.covered[l*this.columns+c];return a}};var rM=1/1e3,ap=class{constructor(t){this.world=t;let{run:{header:{marks:e}},middle:n,size:s}=t;this.counts=new Uint32Array(e.length),this.marks=new Int32Array(t.status.length).fill(-1),this.reach=rM*Math.max(s[0],s[1]),e.forEach(({kind:r,at:o,name:a},l)=>{for(let c of r==="depot"&&a!==""?[-.5,.5]:[])for(let h of[-.5,.5])this.depots.set(this.squareOf(o[0]-n[0]+c*this.reach,o[1]-n[1]+h*this.reach),l)})}world;counts;marks;depots=new Map;reach;update(){let{positions:t,status:e,run:n}=this.world;this.counts.fill(0);for(let s=0;s<e.length&&this.depots.size>0;s++){let r=_i(e[s])?this.depots.get(this.squareOf(t[3*s],t[3*s+1]))??-1:-1;this.marks[s]=r,r>=0&&!n.coordinates(s)&&this.counts[r]++}this.counts.forEach((s,r)=>{this.counts[r]=s>1?s:0})}has(t){let e=this.marks[t];return e>=0&&(this.counts[e]>0||this.world.run.coordinates(t))}squareOf(t,e){return Math.floor(t/this.reach)*4/rM+Math.floor(e/this.reach)}};var oM=320,L3=550,aM=1200,k3=12,N3=220,lM=36,cM=40,hM={message:oM,lost:oM,award:L3,crash:aM,recovery:aM/2},lp=class{constructor(t,e){this.run=t;this.pulses=e?.pulses??[],this.last=e?.last??NaN}run;still=matchMedia("(prefers-reduced-motion: reduce)");pulses;last;get isAnimating(){return this.pulses.length>0}update(t,e){this.pulses=this.pulses.filter(({kind:o,start:a})=>t.now-a<hM[o]);let n=e-this.last,s=t.isPlaying?n>0&&n<.5*t.speed:n!==0,r=t.isPlaying?this.last:e-1.5*this.run.header.tick;this.last=e,s&&(this.addFaults(r,e,t.now),this.addMessages(r,e,t.now))}draw(t,e,n,s,r){for(let{kind:o,from:a,to:l,start:c}of this.pulses){let h=Math.min((s-c)/hM[o],1),[u,d,f]=[n[3*l],n[3*l+1],n[3*l+2]];if(o==="crash"||o==="recovery"){let x=this.still.matches?60:24+130*(1-(1-h)**2);e.add(u,d,f,jt.halo,x,o==="crash"?r.bad:r.good,1-h);continue}let[p,y,m]=[n[3*a],n[3*a+1],n[3*a+2]],g=x=>[p+x*(u-p),y+x*(d-y),m+x*(f-m)],v=o==="lost"?.5:1,E=this.still.matches?v:Math.min(h*1.3,1)*v,b=this.still.matches?0:Math.max(E-.4,0),R=o==="award"?r.warn:o==="lost"?r.bad:r.busy,T=h>.7?(1-h)/.3:1;o==="award"&&(t.add(p,y,m,u,d,f,R,1.5,.4*T),e.add(u,d,f,jt.halo,18+22*h,R,T*h)),t.add(...g(b),...g(E),R,o==="award"?4:1.6,0,(o==="award"?1:.7)*T)}}addFaults(t,e,n){let{header:s}=this.run,r=this.run.column("moment.time"),o=this.run.column("moment.kind"),a=this.run.column("moment.agent"),l=this.pulses.filter(({kind:h})=>h==="crash"||h==="recovery").length,c=Ne(r,0,r.length,e/s.tick);for(let h=c;h>=0&&r[h]>t/s.tick;h--){let u=s.momentKinds[o[h]];(u==="crash"||u==="recovery")&&a[h]>=0&&l++<k3&&this.pulses.push({kind:u,from:a[h],to:a[h],start:n})}}addMessages(t,e,n){let{header:s}=this.run,r=this.run.column("message.sent"),o=this.run.column("message.from"),a=this.run.column("message.to"),l=this.run.column("message.kind"),c=this.pulses.filter(({kind:d})=>d==="award").length,h=this.pulses.filter(({kind:d})=>d==="message"||d==="lost").length,u=Ne(r,0,r.length,e/s.tick);for(let d=u;d>=0&&r[d]>t/s.tick;d--){if(o[d]<0||a[d]<0||o[d]===a[d])continue;let f=m=>m.from===o[d]&&m.to===a[d];if(this.pulses.some(m=>f(m)&&n-m.start<N3))continue;let p=s.messageRoles[l[d]]==="award"?"award":"message",y=this.run.fateOf(d)===1?"lost":p;if((y==="award"?c++<cM:h++<lM)&&this.pulses.push({kind:y,from:o[d],to:a[d],start:n}),c>cM&&h>lM)return}}};var O3={future:jt.dot,open:jt.taskOpen,awarded:jt.taskAwarded,started:jt.taskStarted,done:jt.taskDone,lost:jt.taskLost,cancelled:jt.taskCancelled,dropped:jt.taskCancelled},U3=.3,F3=1.3,uM=.65;function dM(i){return i==="cancelled"||i==="dropped"}var cp=class{constructor(t,e,n,s){this.world=t;this.looks=e;this.sprites=n;this.lines=s}world;looks;sprites;lines;notes=[];carrier=-1;draw(t,e,{selected:n},s,r){let{run:o,taskPositions:a,taskStates:l,taskAgents:c,moves:h}=this.world,u=o.space==="graph",d=n?.kind==="task"?n.index:-1,f=o.column("task.placed")[d]===2,p=o.isFleet&&n?.kind==="agent"&&h[n.index]?n.index:-1;for(let y of t){let m=l[y],g=3*y;if(m==="future"&&!u||o.hasLights&&m!=="lost")continue;let v=f&&y!==d||p>=0&&c[y]!==p,E=this.scaleOf(y,u),b=this.world.isLate(y)?jt.taskLate:O3[m];this.sprites.add(a[g],a[g+1],a[g+2],b,E*e,this.tintOf(y,s,r),(E<1?.5:1)*(v?U3:1))}if(this.notes.length=0,this.carrier=d>=0&&!u&&l[d]!=="lost"?this.world.taskAgents[d]:-1,this.carrier>=0&&qf(this.lines,this.world,this.carrier,XS(this.world,d,s),s,this.looks.ownTint(this.carrier,r)),f&&this.drawEnds(d,e,this.tintOf(d,s,r),r),!Number.isNaN(a[3*d]??NaN)){let y=3*d;this.sprites.add(a[y],a[y+1],a[y+2],jt.halo,2*e,r.ink)}}drawHoldings({selected:t},e){let{taskAgents:n,taskPositions:s,positions:r,taskStates:o,placedTasks:a,moves:l}=this.world;for(let c of t===null?[]:a){let h=n[c];(t.kind==="task"?t.index===c&&!l[h]:t.index===h&&!this.world.run.isFleet)&&h>=0&&(o[c]==="awarded"||o[c]==="started")&&!Number.isNaN(r[3*h])&&this.lines.add(r[3*h],r[3*h+1],r[3*h+2],s[3*c],s[3*c+1],s[3*c+2],e.warn,1.5,.8,.8,5)}}scaleOf(t,e){let n=this.world.taskStates[t];return e?n==="future"?uM:1:n==="lost"||this.world.isLate(t)?F3:n==="done"||dM(n)?uM:1}tintOf(t,e,n){if(this.world.isLate(t))return n.warn;let{run:s,taskStates:r,taskAgents:o}=this.world,a=r[t],l=s.column("task.due")[t]??4294967295;return a==="done"?n.good:a==="future"||dM(a)?n.faint:a==="lost"||e>s.seconds(l)?n.bad:a==="open"?n.warn:this.looks.ownTint(o[t],n)}drawEnds(t,e,n,s){let[r,o]=[this.world.placeOf("task",t),this.world.placeOf("task",t,"to")],[a,l]=this.world.run.header.scenery?.taskEnds??["start","end"];this.lines.add(...r,...o,s.ink,1.2,.6,.6,4),this.sprites.add(...r,jt.origin,1.3*e,n),this.sprites.add(...o,jt.destination,1.5*e,n);let c=this.world.run.header.tasks[t];this.notes.push({text:`${c}: ${a}`,at:r},{text:`${c}: ${l}`,at:o})}};var B3=2.5,q0=2e3,z3=400,H3=[0,0,0],G3=16,hp=class{constructor(t,e,{surface:n,glyphs:s,depth:r,names:o},a){this.run=t;this.world=new Lf(t,e);let l=this.world.status.length;this.looks=new $f(this.world),this.piles=new ap(this.world),this.roads=t.column("road.x").length>0?new Xf(this.world):null,this.queues=ko.suit(this.world)?new ko(this.world):null,this.order=Uint32Array.from({length:l},(p,y)=>y),this.depths=new Float32Array(l),this.ground=new ep(this.world,n,this.scene,a?.ground??null),this.lines=new cr(n),this.sprites=new sf(n,s,r),this.flashes=new cr(n),this.tasks=new cp(this.world,this.looks,this.sprites,this.lines);let{looks:c,piles:h,tasks:u}=this,d={looks:c,piles:h,tasks:u,hasRoads:this.roads!==null,hasQueues:this.queues!==null};this.labels=o&&new op(this.world,d,o,a?.labels??null),this.pulses=new lp(t,a?.pulses??null),[this.ground.strokes,this.lines,this.flashes,this.sprites,o].filter(p=>p!==null).forEach(({object:p},y)=>{p.renderOrder=y,this.scene.add(p)})}run;scene=new Kl;world;looks;ground;lines;sprites;flashes;labels;pulses;piles;tasks;roads;queues;order;depths;signSize=0;palette=t0();get isAnimating(){return this.pulses.isAnimating||this.ground.backdrop.isComing}dispose(){this.ground.dispose(),[this.lines,this.flashes,this.sprites].forEach(({object:t})=>t.geometry.dispose())}readTheme(){this.palette=t0(),this.ground.reset()}update(t){let{lines:e,sprites:n,flashes:s,palette:r}=this,o=Math.min(t.time,this.run.header.end);this.ground.update(t,r),e.clear(),n.clear(),s.clear();let a=this.roads?.vehicleSize(t)??this.sizeFor(t,this.isGraph?40:22);this.isGraph&&this.world.placedTasks.length>0&&this.world.lift(.7*a/t.scale),this.piles.update(),this.queues?.update(t,a),this.roads===null?this.drawLinks():this.roads.drawRoads(e,t,o,r),this.drawTrails(t,o),this.drawRoutes(t),this.tasks.drawHoldings(t,r),this.drawMarks(o),this.tasks.draw(this.queues?.tasks??this.world.placedTasks,this.queues?.size??(this.isGraph?this.sizeFor(t,22):Math.min(13,a+2)),t,o,r),this.queues?.drawLengths(n,r),this.drawAgents(t,a),this.pulses.update(t,o),this.pulses.draw(s,n,this.world.positions,t.now,r),e.send(),n.send(),s.send(),this.signSize=a}name(t,e){this.labels?.update(t,this.palette,this.signSize,e)}locate(t,e){return hr(t.kind==="agent"?this.world.positions:this.world.taskPositions,t.index,e)}pick(t,e,n){let s=null,r=G3,o=(c,h,u)=>{for(let d of h){let f=this.locate({kind:c,index:d},n),p=f===null?1/0:Math.hypot(f.x-t,f.y-e)+u;p<r&&(r=p,s={kind:c,index:d})}};o("agent",this.order,0);let{placedTasks:a,taskStates:l}=this.world;return o("task",this.queues?.tasks??a.filter(c=>this.isGraph||l[c]!=="future"),2),s}get isGraph(){return this.run.space==="graph"}sizeFor(t,e){let{world:n}=this,[s,r]=n.size,o=n.status.length+(this.isGraph?n.placedTasks.length:0),a=Math.max(s,1e-9)*Math.max(r,1e-9)*t.scale**2*t.stretch,l=Math.max(s*t.stretch,r)*t.scale,c=Math.max(Math.sqrt(a/Math.max(o,1)),l/Math.max(o,1));return Math.min(Math.max(.4*c,o>q0?5.5:9),e)}drawLinks(){let t=this.run.column("link.from"),e=this.run.column("link.to"),{positions:n,status:s}=this.world,{bad:r,line:o}=this.palette,a=t.length>1e3?.3:.8;for(let l=0;l<t.length;l++){let[c,h]=[3*t[l],3*e[l]],u=!_i(s[t[l]])||!_i(s[e[l]]);this.lines.add(n[c],n[c+1],n[c+2],n[h],n[h+1],n[h+2],u?r:o,1.3,u?.5:a,u?.5:a,u?6:0)}}drawTrails(t,e){let{world:n,palette:s,looks:r,lines:o}=this,a=Math.min(B3*t.speed,this.run.header.planned/8),l=this.run.hasLights||Zc(n)?.25:.55;for(let c=0;c<n.status.length&&n.status.length<=q0&&!this.roads;c++)if(n.moves[c]&&n.status[c]!==3){let h=r.tint(c,s);Xr(o,n,c,e-a,e,{tint:h,width:1.6,first:0,last:l})}}drawRoutes({selected:t}){let{world:e,palette:n,looks:s,lines:r}=this;if(t===null&&Zc(e)&&e.status.forEach((a,l)=>B0(r,e,l,s.ownTint(l,n))),t?.kind!=="agent"||!e.moves[t.index])return;let o=s.ownTint(t.index,n);this.run.isFleet?qS(r,e,t.index,o):qf(r,e,t.index,[0,1/0],e.time,o)}drawMarks(t){let{middle:e}=this.world;for(let n of this.run.header.marks){let{kind:s,radius:r,path:o}=n,a=np(n,t),l=s==="depot"||o!==void 0;r===0&&!(s==="exit"&&this.roads)&&this.sprites.add(a[0]-e[0],a[1]-e[1],a[2]-e[2],l?jt.place:jt.point,l?20:14,o?this.palette.warn:this.palette.faint)}}drawAgents(t,e){let{sprites:n,palette:s,looks:{prominent:r},tasks:{carrier:o}}=this,a=this.world.positions;this.run.space==="volume"&&(this.sortByDepth(t),this.drawHeights(e));let[l,c]=[t.hovered,t.selected].map(u=>u?.kind==="agent"?u.index:-1),h=this.roads?.shift(t)??0;for(let u of this.order){let d=this.piles.has(u)&&u!==c&&u!==l&&u!==o;!Number.isNaN(a[3*u])&&!d&&!r.has(u)&&this.drawAgent(u,e,h)}this.roads?.drawSignals(n,t,Math.min(t.time,this.run.header.end),s),r.forEach(u=>Number.isNaN(a[3*u])||this.drawAgent(u,e,h));for(let[u,d]of[[l,.5],[c,1],[o,.6]])if(!Number.isNaN(a[3*u]??NaN)){let f=3*u;n.add(a[f],a[f+1],a[f+2],jt.halo,1.4*e+22,s.ink,d)}}drawAgent(t,e,n){let{sprites:s,looks:r}=this,{positions:o,status:a,isWork:l,moves:c,directions:h}=this.world,u=3*t,d=a[t],f=r.tint(t,this.palette);if(!_i(d)){let b=d===2;s.add(o[u],o[u+1],o[u+2],b?jt.down:jt.dot,b?Math.max(1.15*e,16):.5*e,f,b?1:.4);return}if(this.run.hasLights){this.drawLight(t,e,f);return}let p=n>0?n/(Math.hypot(h[u],h[u+1])||1):0,[y,m]=[p*h[u+1],-p*h[u]];if(r.prominent.has(t)){s.add(o[u],o[u+1],o[u+2],jt.shadow,Math.max(2.4*e,48),f,.55,y,m),s.add(o[u],o[u+1],o[u+2],jt.prominent,Math.max(1.2*e,20),f,1,y,m);return}let g=Xo(d)||!l,v=r.isSpecial(t),E=a.length>q0&&!this.roads?jt.plain:To(r.shapes[t],r.isMobile(t),g);s.add(o[u],o[u+1],o[u+2],E,v?e+4:e,f,1,y,m,c[t]?h:void 0,u),this.drawCount(t,e,g)}drawCount(t,e,n){let{sprites:s,palette:r,queues:o,world:{positions:a,moves:l}}=this,c=3*t,h=o===null?this.world.held[t]:o.working[t];if(h>(o===null?0:1)&&e>=26&&!l[t]){let u=n?r.paper:r.ink,d=this.looks.shapes[t]%5===3?-.11*e:0;s.add(a[c],a[c+1],a[c+2],Oc(h),.62*e,u,1,0,d)}else if(h>1&&e>17){let u=ef*e;s.add(a[c],a[c+1],a[c+2],qa(h),16,r.ink,1,u,u)}}drawLight(t,e,n){let{positions:s,lights:r}=this.world,[o,a,l]=[s[3*t],s[3*t+1],s[3*t+2]];r[t]!==0&&(this.sprites.add(o,a,l,jt.shadow,2.2*e,n,.7),this.sprites.add(o,a,l,jt.dot,e+2,H3,.6)),this.sprites.add(o,a,l,jt.dot,r[t]===0?.6*e:e,n)}sortByDepth(t){let e=t.matrix.elements,n=this.world.positions,{depths:s}=this;for(let r=0;r<s.length;r++)s[r]=e[3]*n[3*r]+e[7]*n[3*r+1]+e[11]*n[3*r+2];this.order.sort((r,o)=>s[o]-s[r])}drawHeights(t){let{positions:e,status:n}=this.world,{ink:s,faint:r}=this.palette;for(let o=0;o<n.length;o++){let a=3*o;n[o]!==3&&!Number.isNaN(e[a])&&(this.sprites.add(e[a],e[a+1],0,jt.shadow,.6*t,s,.3),n.length<=z3&&!this.run.hasLights&&this.lines.add(e[a],e[a+1],0,e[a],e[a+1],e[a+2],r,1,.1,.35))}}};Ae.enabled=!1;function fM(){try{return new Jd({antialias:!1,alpha:!1})}catch{return null}}function pM(){return{matrix:{value:new en},extent:{value:new mt},pixel:{value:1},paper:{value:[0,0,0]}}}var mM=30,V3=34,al=12,W3=30,$3=1.4,X3=.2,up=class{constructor(t,e){this.session=t;this.inspector=e;if(this.renderer===null){this.element.append("This browser has no WebGL, which draws the world. Everything else works.");return}this.element.prepend(this.renderer.domElement,this.key.canvas),this.renderer.autoClear=!1,this.renderer.domElement.addEventListener("webglcontextrestored",()=>this.redraw()),this.followButton.addEventListener("click",()=>this.toggleFollow()),this.zoomButton.addEventListener("click",()=>this.zoomToSelection()),document.getElementById("whole").addEventListener("click",()=>this.fit())}session;inspector;element=document.getElementById("world");frames=0;renderer=fM();surface=pM();glyphs={value:Pb()};camera=new Gf;key=new Yf;keyAt={left:0,top:0};texts=[];middle=new B;size=new B;followButton=document.getElementById("follow");zoomButton=document.getElementById("zoom");panes=[];shape="";hovered=null;still=null;frame=0;lastDraw=0;update(t){this.renderer!==null&&(t.has("runs")&&this.setRuns(this.session.runs),(t.has("runs")||t.has("layout"))&&this.resize(),this.draw())}fit(){this.camera.mode="world",this.redraw()}toggleFollow(){this.camera.mode=this.camera.mode==="agents"?"free":"agents",this.redraw()}zoomToSelection(){this.session.selection!==null&&(this.camera.mode="selection",this.redraw())}nudge(t,e,n){this.camera.nudge(t,e,n),this.redraw()}copy(t=null){let e=document.createElement("canvas");if(this.renderer===null)return e;let{mode:n}=this.camera;this.still=t,this.camera.mode=t!==null&&n!=="agents"?"world":n,this.resize(),this.draw();let s=this.renderer.domElement;[e.width,e.height]=[s.width,s.height];let r=e.getContext("2d");r.drawImage(s,0,0);let o=this.surface.pixel.value;r.drawImage(this.key.canvas,this.keyAt.left*o,this.keyAt.top*o);let a=this.element.querySelector(".credit")?.textContent??"";return Object.assign(r,{font:`${11*o}px sans-serif`,textAlign:"right",fillStyle:"grey"}),r.fillText(a,e.width-al*o,e.height-al*o),this.still=null,e}get wholeSize(){return this.still??{width:this.element.clientWidth,height:this.element.clientHeight}}get time(){return this.still?.time??this.session.time}get paneSize(){let{width:t,height:e}=this.wholeSize;return{width:Math.max(t/Math.max(this.panes.length,1),1),height:Math.max(e,1)}}redraw(){this.renderer!==null&&(this.frame||=requestAnimationFrame(()=>this.draw()))}setRuns(t){if(t.length===0)return;let e=t.map(o=>`${o.header.run.id}-${o.space}`).join(),n=e.split(",")[0]!==this.shape.split(",")[0],s=this.measure(t);if(n&&this.camera.start(t[0]),e===this.shape){this.panes.forEach((o,a)=>{if(s||o.picture.run!==t[a]){let{picture:l,density:c}=o;Object.assign(o,this.paint(t[a],o.names,l)),l.dispose(),c?.dispose()}});return}this.shape=e,this.panes.forEach(o=>{o.controls.dispose(),o.names.dispose(),o.picture.dispose(),o.density?.dispose(),o.element.remove()}),this.panes=t.map((o,a)=>this.addPane(o,a));let r=this.panes[0]?.picture.world;n&&r!==void 0&&US(r)&&(this.camera.mode="agents")}measure(t){let{middle:e,size:n}=OS(t),s=this.middle.clone().sub(e);return this.size.copy(n),this.middle.copy(e),this.camera.target.add(s),this.camera.object.position.add(s),s.length()>0}addPane(t,e){let n=this.session.runs[0].space==="volume",s=document.createElement("div");s.className="pane",s.tabIndex=0,s.role="application",s.ariaLabel=`World of ${t.header.run.name}`,this.element.append(s);let r=new Hf(this.camera.object,s);r.target=this.camera.target,r.enableRotate=n,r.screenSpacePanning=!n,r.zoomToCursor=!0,r.zoomSpeed=1.6,r.maxPolarAngle=n?Math.PI*.49:Math.PI,r.mouseButtons={LEFT:n?Ni.ROTATE:Ni.PAN,MIDDLE:Ni.DOLLY,RIGHT:Ni.PAN},r.touches={ONE:n?Yi.ROTATE:Yi.PAN,TWO:Yi.DOLLY_PAN},this.camera.object.lookAt(this.camera.target),r.addEventListener("change",()=>{this.camera.mode="free",this.redraw()});let o=new rf(this.surface),a=new Wf(s,this.session,e),l=new Zf(s,this.session,this.inspector),c=new Jf(s,this.session,this.inspector,e),h={element:s,controls:r,hud:a,overlay:l,protocol:c,names:o,...this.paint(t,o,null)};return this.listenTo(h,e),h}paint(t,e,n){let s={middle:this.middle,size:this.size},r={surface:this.surface,glyphs:this.glyphs,depth:this.camera.depth,names:e},o=new hp(t,s,r,n);return{picture:o,density:t.header.density===null?null:new Vf(t,o.scene)}}listenTo(t,e){let{element:n}=t,s=null,r=o=>{let a=n.getBoundingClientRect();return t.picture.pick(o.clientX-a.left,o.clientY-a.top,this.viewOf(e))};n.addEventListener("pointerdown",o=>{s=o}),n.addEventListener("pointerup",o=>{if(s!==null&&Math.hypot(o.clientX-s.clientX,o.clientY-s.clientY)<4){let a=o.button===0?r(o):null;this.session.select(a===null?null:{run:e,...a})}s=null}),n.addEventListener("pointermove",o=>{let a=o.buttons===0?r(o):null;(a?.kind!==this.hovered?.item.kind||a?.index!==this.hovered?.item.index)&&(this.hovered=a===null?null:{run:e,item:a},n.classList.toggle("over",a!==null),this.redraw())}),n.addEventListener("pointerleave",()=>{this.hovered=null,this.redraw()}),n.addEventListener("dblclick",()=>this.fit())}resize(){let{width:t,height:e}=this.paneSize,n=this.renderer,s=this.still===null?Math.min(devicePixelRatio,2):2;n.setPixelRatio(s),n.setSize(this.wholeSize.width,this.wholeSize.height),this.surface.pixel.value=s,this.surface.extent.value.set(t*s/2,e*s/2),this.surface.paper.value=[...Ro(ve("--paper"))],this.camera.resize(t,e),this.panes.forEach((r,o)=>{r.element.style.left=`${o*t}px`,r.element.style.width=`${t}px`,r.picture.readTheme()}),this.arrangeTexts(t,e,s)}arrangeTexts(t,e,n){let{key:s}=this,r=this.panes[0]?.picture,o=t>$3*e&&r?.run.space!=="graph";r!==void 0&&s.draw(r,o?0:t-2*al,n);let[a,l]=this.still===null?[t<640?mM+16:mM,V3]:[0,0],c=Math.min(20,.045*e);this.keyAt={left:al,top:o?a+al:e-l-s.height},Object.assign(s.canvas.style,{left:`${this.keyAt.left}px`,top:`${this.keyAt.top}px`}),this.texts=[[0,0,t,a],[0,e-l,t,l],[al,this.keyAt.top,s.width,s.height]],this.camera.margins={above:a+c+4+(r?.run.space==="graph"?W3:0),below:l+c+4+(o?0:s.height),beside:Math.min(60,.05*t)+(o?s.width:0)}}viewOf(t){let{session:e}=this,{object:n}=this.camera;return n.updateMatrixWorld(),this.surface.matrix.value.multiplyMatrices(n.projectionMatrix,n.matrixWorldInverse),{matrix:this.surface.matrix.value,...this.paneSize,scale:this.camera.scale,stretch:this.camera.stretch,time:this.time,speed:e.speed,isPlaying:e.isPlaying&&this.still===null,now:performance.now(),texts:this.texts,selected:this.selectedIn(t),hovered:this.hovered?.run===t?this.hovered.item:null}}selectedIn(t){let{selection:e,runs:n}=this.session;if(e===null||e.run===t)return e;let s=e.kind==="agent"?"agents":"tasks",r=n[e.run]?.header[s][e.index],o=this.panes[t]?.picture.run.header[s]??[],a=o[e.index]===r?e.index:o.indexOf(r??"");return a<0?null:{kind:e.kind,index:a}}draw(){cancelAnimationFrame(this.frame),this.frame=0,this.frames++;let{session:t}=this,e=this.renderer,{width:n,height:s}=this.paneSize;e.setScissorTest(!1),e.setClearColor(q3.fromArray(this.surface.paper.value)),e.clear(),this.panes.forEach(({picture:o})=>o.world.moveTo(Math.min(this.time,o.run.header.end)));let r=this.panes.map(({picture:o,protocol:a},l)=>a.choose(o.run,this.selectedIn(l),this.time));this.camera.reserved=this.still===null?Math.max(0,...r):0,this.aim(),this.panes.forEach(({picture:o,density:a,hud:l,overlay:c,protocol:h},u)=>{let d=this.viewOf(u);o.update(d);let f=this.still===null?h.update(o,d):[];o.name({...d,texts:[...d.texts,...f]},this.still===null?h.named:new Set),a?.update(d.time),e.setViewport(u*n,0,n,s),e.setScissor(u*n,0,n,s),e.setScissorTest(!0),e.render(o.scene,this.camera.object),c.update(o,d),l.update(o,d,o.run.space==="map"?Y3(d.scale):null)}),this.panes.some(({picture:o})=>o.isAnimating)&&!t.isPlaying&&this.redraw()}aim(){let{camera:t,session:e}=this,n=performance.now(),s=e.isPlaying&&this.still===null?(n-this.lastDraw)/1e3:1/0;if(this.lastDraw=n,t.mode==="selection"&&e.selection===null&&(t.mode="world"),t.mode==="selection")this.frameSelection(s);else if(t.mode==="world")t.fit(new B(0,0,this.size.z/2),this.size);else if(t.mode==="agents"){let r=this.selectedIn(0),o=r?.kind==="agent",a=this.size.clone().multiplyScalar(o?.3:.1);t.follow(this.panes.map(({picture:l})=>l.world),o?r.index:null,a,s)}this.followButton.ariaPressed=String(t.mode==="agents"),this.zoomButton.hidden=e.selection===null}frameSelection(t){let{run:e,kind:n,index:s}=this.session.selection,r=this.panes.at(e);if(r!==void 0){let{picture:{world:o},protocol:a}=r,l=n==="agent"?N0(o,null,[s]):N0(o,s,a.parties(o.run));this.camera.frame(l,this.size.clone().multiplyScalar(X3),t)}}},q3=new Le;function Y3(i){let t=Po(i,60);if(t<.01)return null;let e=t>=1e3?`${Qt(t/1e3)} km`:`${Qt(t)} m`;return{pixels:t*i,text:e}}var Z3={running:"begun",completed:"ended",failed:"failed",interrupted:"been interrupted"},K3=new Set(["what-if","messages","beliefs"]),dr=i=>document.getElementById(i),Ce=new Nh(yy());Kx(()=>Ce.changed("layout"));var yM=new Vh(Ce),Qc=new up(Ce,yM),dp=new Bf(Ce),xs=new Dh(wS(Ce,yM),dr("actions"),()=>Ce.changed("layout")),fp=new sh(Ce,()=>xs.current,i=>xs.show(i)),j3=new Oh(Ce,dp,Qc),J3=new Fh(Ce,Ce.backend.isServer?()=>xs.show("what-if"):null),Y0=dr("notice"),Z0="",ll=i=>{Y0.textContent=i||Z0,Y0.classList.toggle("bad",i===""),i!==""&&setTimeout(()=>Y0.textContent===i&&ll(""),6e3)},Q3=()=>{let i=Ce.runs[0],t=bv(i);if(Ce.begin===0&&t>Ce.end/2){Ce.seek(t);for(let e=1-t/Ce.end;e>0&&e<.4;e*=2.2)dp.changeSpeed(-1)}},gM=!0,tk=new Bh(Ce,{tell(i){dr("loading").hidden=!0,i.join(" ")!==Z0&&(Z0=i.join(" "),ll(""))},opened(){Ce.setSpeed(dp.sensibleSpeed),Ce.isLive?Ce.follow():Ce.seek(Ce.begin),Ce.play(Ce.isLive||!matchMedia("(prefers-reduced-motion: reduce)").matches),Ce.isPlaying&&!Ce.isLive&&Q3(),xs.offer("team",Ce.runs.some(r0)),gM&&(gM=!1,xs.show(Ce.runs.some(r0)?"team":xv(Ce.runs[0]))),fp.apply()},ended(i){let{run:t}=i.header,e=Ce.runs.length>1?`Run ${We[Ce.runs.indexOf(i)]}`:"The run";ll(`${e} has ${Z3[t.state]}${t.endReason&&`: ${t.endReason}`}.`)}});Ce.listen(i=>{i.has("runs")&&(tk.update(),IS(Ce)),xs.isSingle&&i.has("selection")&&Ce.selection!==null&&!K3.has(xs.current)&&xs.show("story"),J3.update(i),Qc.update(i),dp.update(i),xs.update(i),fp.update()});dr("copy").before(fS(Ce,Qc,ll));dr("copy").hidden=["file:","about:"].includes(location.protocol);AS(Ce,Qc);dr("theme").addEventListener("click",Jx);dr("help").addEventListener("click",()=>j3.show());dr("copy").addEventListener("click",()=>{let i=fp.write();navigator.clipboard.writeText(i).then(()=>ll("The link to this view is copied."),()=>ll("The address above leads to this view."))});new ResizeObserver(()=>Ce.changed("layout")).observe(dr("world"));xs.offer("team",!1);fp.open();Ce.wanted.length===0&&xs.show("runs");Object.assign(window,{taskswarm:{session:Ce,get frames(){return Qc.frames}}});})();
