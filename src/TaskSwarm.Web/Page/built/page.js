/* sources 7b3db9df1e1e80773193c5d64e081cfc7ad8801a36c802903ec3fecb00ccfd32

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
"use strict";(()=>{var pc=class{constructor(t,e,n){this.session=t;this.panel=e;this.showPanel=n;addEventListener("hashchange",()=>{location.hash.slice(1)!==this.written&&(this.isPending=!0,this.open(),this.apply())})}session;panel;showPanel;timer=0;written="";runs="";isPending=!0;open(){let t=this.read(),[e,n]=this.session.backend.initial,s=t.get("run")??e,r=t.get("with")??(t.has("run")?void 0:n),o=[s,r].filter(a=>a!==void 0);this.runs=o.join(),o.join()!==this.session.wanted.join()&&this.session.open(o)}apply(){let{session:t}=this,e=t.runs[0]?.header;if(!this.isPending||e===void 0||e.run.id!==t.wanted[0])return;this.isPending=!1;let n=this.read(),s=l=>{let c=Number.parseFloat(n.get(l)??"");return Number.isFinite(c)?c:null},r=s("speed");r!==null&&r>0&&t.setSpeed(r);let o=s("t");o!==null&&(t.play(!1),t.seek(o));for(let l of["agent","task"]){let c=e[`${l}s`].indexOf(n.get(l)??"");c>=0&&t.select({run:0,kind:l,index:c})}let a=n.get("panel");a!==null&&this.showPanel(a)}update(){let{wanted:t,runs:e,time:n}=this.session;if(t.join()!==this.runs){this.runs=t.join();let s=e[0]?.header.run.id===t[0];this.written=vg([["run",t[0]],["with",t[1]],["t",s?bg(n):null]]),this.remember("pushState")}clearTimeout(this.timer),this.timer=setTimeout(()=>{!this.session.isPlaying&&!this.isPending&&this.write()},400)}write(){let{session:t}=this,{runs:e,selection:n,backend:s}=t;if(e.length>0){let[r,o]=t.wanted.join()===s.initial.join()?[]:t.wanted;this.written=vg([["run",r],["with",o],["t",bg(t.time)],["speed",String(t.speed)],[n?.kind??"",n&&e[n.run]?.header[`${n.kind}s`][n.index]],["panel",this.panel()]]),this.remember("replaceState")}return location.href}remember(t){location.protocol!=="about:"&&history[t](null,"",`#${this.written}`)}read(){return new URLSearchParams(location.hash.slice(1))}};function vg(i){return i.filter(([,t])=>t).map(([t,e])=>`${t}=${encodeURIComponent(e)}`).join("&")}function bg(i){return String(Number(i.toPrecision(9)))}var $v={u8:Uint8Array,u16:Uint16Array,u32:Uint32Array,i32:Int32Array,f32:Float32Array,f64:Float64Array};var ws=class extends Error{},Da=class i{constructor(t,e){this.header=t;this.columns=e;this.pathHints=new Uint32Array(t.agentCount),this.statusHints=new Uint32Array(t.agentCount),this.hasAbsences=e.has("absent.first")}header;columns;pathHints;statusHints;hasAbsences;static decode(t){let e=new DataView(t);if(t.byteLength<12||e.getUint32(0,!0)!==1112560468)throw new ws("This is not a recorded run.");let n=e.getUint32(4,!0);if(n!==1)throw new ws(`The run is in format ${n}; this page reads format 1. Reload the page.`);let s=e.getUint32(8,!0);if(12+s>t.byteLength)throw new ws("The run is cut off in its header.");let r;try{r=JSON.parse(new TextDecoder().decode(new Uint8Array(t,12,s)))}catch{throw new ws("The run has a damaged header.")}let o=new Map;for(let[a,{type:l,offset:c,length:h}]of Object.entries(r.columns)){let u=$v[l];if(u===void 0||c%u.BYTES_PER_ELEMENT!==0||c+h*u.BYTES_PER_ELEMENT>t.byteLength)throw new ws(`The run is cut off: its column ${a} is not complete.`);o.set(a,new u(t,c,h))}return new i(r,o)}static async unpack(t){let e=Uint8Array.from(atob(t),s=>s.charCodeAt(0)),n=new Blob([e]).stream().pipeThrough(new DecompressionStream("gzip"));return i.decode(await new Response(n).arrayBuffer())}column(t){return this.columns.get(t)??new Uint32Array(0)}get agentCount(){return this.header.agentCount}get taskCount(){return this.header.tasks.length}seconds(t){return t===4294967295?1/0:t*this.header.tick}ticks(t){return Math.min(Math.max(Math.floor(t/this.header.tick),0),4294967294)}rows(t,e){let n=this.column(`${t}.first`);return n.length===0?[0,0]:[n[e],n[e+1]]}get size(){let{min:t,max:e}=this.header.box;return[e[0]-t[0],e[1]-t[1],e[2]-t[2]]}get space(){let[t,e,n]=this.size,{space:s}=this.header;return s==="volume"&&n<.01*Math.max(t,e)?"map":s}place(t,e){let{min:n,max:s}=this.header.box;return n[e]+t/65535*(s[e]-n[e])}positionsAt(t,e,n){let s=this.column("path.first"),r=this.column("path.time"),o=[this.column("path.x"),this.column("path.y"),this.column("path.z")],a=t/this.header.tick;for(let l=0;l<this.agentCount;l++){let c=s[l]??0,h=s[l+1]??0;if(c===h){e.fill(NaN,3*l,3*l+3);continue}let u=this.rowAt(r,c,h,a,this.pathHints,l),d=Math.min(u+1,h-1),f=r[d]-r[u],p=f>0?Math.min(Math.max((a-r[u])/f,0),1):0;for(let y=0;y<3;y++){let m=o[y],g=m.length===0?0:m[u]+p*(m[d]-m[u]);e[3*l+y]=m.length===0?0:this.place(g,y)}n!==void 0&&!(this.headingAt(u,d,o,n,3*l)||u>c&&this.headingAt(u-1,u,o,n,3*l))&&d+1<h&&this.headingAt(d,d+1,o,n,3*l)}}headingAt(t,e,n,s,r){let o=n.some(a=>a.length>0&&a[t]!==a[e]);for(let a=0;a<3&&o;a++){let l=n[a];s[r+a]=l.length===0?0:this.place(l[e],a)-this.place(l[t],a)}return o}statusesAt(t,e,n){let s=this.column("status.first"),r=this.column("status.time"),o=this.column("status.value"),a=this.column("status.held"),l=t/this.header.tick;for(let c=0;c<e.length;c++){let h=s[c]??0,u=s[c+1]??0,d=h<u&&r[h]<=l,f=d?this.rowAt(r,h,u,l,this.statusHints,c):0;e[c]=this.isAbsent(c,t)?3:d?o[f]:0,n[c]=d?a[f]??0:0}}statusAt(t,e){let[n,s]=this.rows("status",t),r=this.column("status.time"),o=this.isAbsent(t,e);if(o||n===s||r[n]>e/this.header.tick)return{status:o?3:0,held:0};let a=this.rowAt(r,n,s,e/this.header.tick,this.statusHints,t);return{status:this.column("status.value")[a],held:this.column("status.held")[a]??0}}isAbsent(t,e){return this.hasAbsences&&this.valueAt("absent",t,e)===1}coordinates(t){return this.columns.get("coordinates")?.[t]===1}valueAt(t,e,n,s="value"){let[r,o]=this.rows(t,e),a=qe(this.column(`${t}.time`),r,o,n/this.header.tick);return a<r?0:this.column(`${t}.${s}`)[a]}get hasLights(){return this.columns.has("light.first")}lightAt(t,e){return this.valueAt("light",t,e,"rgb")}taskAt(t,e){let[n,s]=this.rows("change",t),r=this.column("change.time"),o=qe(r,n,s,e/this.header.tick);return o<n?null:{kind:this.header.changeKinds[this.column("change.kind")[o]],agent:this.column("change.agent")[o],since:this.seconds(r[o])}}rowAt(t,e,n,s,r,o){let a=Math.min(Math.max(r[o],e),n-1);if(t[a]>s||a+8<n&&t[a+8]<=s)a=Math.max(qe(t,e,n,s),e);else for(;a+1<n&&t[a+1]<=s;)a++;return r[o]=a,a}};function qe(i,t,e,n){let s=t,r=e;for(;s<r;){let o=s+r>>1;i[o]<=n?s=o+1:r=o}return s-1}var Ai=class extends Error{constructor(e,n=!1){super(e.join(`
`));this.messages=e;this.isGone=n}messages;isGone};async function of(i,t){let e;try{e=await fetch(i,t&&{method:"POST",headers:{"content-type":"application/json"},body:JSON.stringify(t)})}catch{throw new Ai(["The program that opened this page has ended."],!0)}if(!e.ok){let n=await e.json().catch(()=>null);throw new Ai(n?.messages??[`The program answered ${e.status}.`])}return e}async function go(i,t){return(await of(i,t)).json()}var af=class{constructor(t){this.initial=t}initial;isServer=!0;runs(){return go("api/runs")}async playback(t,e){let{innerWidth:n,innerHeight:s}=window,r=e===null?"":`&after=${e.header.end}-${e.header.run.state}`,o=await of(`api/runs/${t}/playback?width=${n}&height=${s}${r}`);return o.status===204?null:Da.decode(await o.arrayBuffer())}events(t,e,n){return go(`api/runs/${t}/events?after=${e}&count=${n}`)}story(t,e,n){return go(`api/runs/${t}/story?${e}=${encodeURIComponent(n)}`)}difference(t,e){return go(`api/runs/${t}/difference?to=${e}`)}scenario(t){return go(`api/runs/${t}/scenario`)}async report([t,e]){return(await of(`api/runs/${t}/report${e===void 0?"":`?with=${e}`}`)).blob()}async fork(t,e,n){return(await go(`api/runs/${t}/forks`,{at:e,set:n})).id}},lf=class{constructor(t){this.data=t;this.initial=t.runs}data;isServer=!1;initial;playbacks=new Map;async runs(){return(await Promise.all(this.data.runs.map(e=>this.load(e)))).map(({header:{run:e}})=>({...e,started:""}))}playback(t,e){return e===null?this.load(t):Promise.resolve(null)}async events(t,e,n){let s=await this.load(t),{header:r}=s,o=s.column("moment.time"),a=qe(o,0,o.length,e/r.tick),l=n>0?a+1:Math.max(a+1+n,0);return Array.from({length:Math.min(Math.abs(n),o.length-l)},(c,h)=>({at:s.seconds(o[l+h]),agent:r.agents[s.column("moment.agent")[l+h]]??"",text:[r.momentKinds[s.column("moment.kind")[l+h]],r.tasks[s.column("moment.task")[l+h]],r.texts[s.column("moment.text")[l+h]]].filter(Boolean).join("  ")}))}async story(t,e,n){let s=this.data.files[t]?.stories[`${e}:${n}`];if(s===void 0)throw new Ai([`This file has no history of ${n}: it keeps those of what went wrong first.`]);return s}async difference(){if(this.data.difference===null)throw new Ai(["This file has no comparison of these runs."]);return this.data.difference}async scenario(){throw new Ai(["This file does not contain the scenario."])}async report(){throw new Ai(["This file is the report."])}async fork(){throw new Ai(['A file cannot continue a run. Open the run with "taskswarm view".'])}load(t){let e=this.playbacks.get(t);return e===void 0&&(e=this.decode(t),this.playbacks.set(t,e)),e}async decode(t){let e=this.data.files[t];if(e===void 0)throw new Ai([`This file does not contain run ${t}.`]);return Da.unpack(e.playback)}};function Sg(){let i=JSON.parse(document.getElementById("taskswarm")?.textContent??"{}");return i.mode==="file"?new lf(i):new af(i.runs??[])}var Xv="uplot",qv="u-hz",Yv="u-vt",Zv="u-title",Kv="u-wrap",Jv="u-under",jv="u-over",Qv="u-axis",Ar="u-off",tb="u-select",eb="u-cursor-x",nb="u-cursor-y",ib="u-cursor-pt",sb="u-legend",rb="u-live",ob="u-inline",ab="u-series",lb="u-marker",Mg="u-label",cb="u-value",ka="width",Oa="height";var wg="bottom",yo="left",cf="right",Ef="#000",Tg=Ef+"0",hf="mousemove",Eg="mousedown",uf="mouseup",Ag="mouseenter",Cg="mouseleave",Rg="dblclick",hb="resize",ub="scroll",Pg="change",xc="dppxchange",Af="--",wo=typeof window<"u",gf=wo?document:null,xo=wo?window:null,db=wo?navigator:null,Ne,mc;function yf(){let i=devicePixelRatio;Ne!=i&&(Ne=i,mc&&xf(Pg,mc,yf),mc=matchMedia(`(min-resolution: ${Ne-.001}dppx) and (max-resolution: ${Ne+.001}dppx)`),Cr(Pg,mc,yf),xo.dispatchEvent(new CustomEvent(xc)))}function hi(i,t){if(t!=null){let e=i.classList;!e.contains(t)&&e.add(t)}}function _f(i,t){let e=i.classList;e.contains(t)&&e.remove(t)}function tn(i,t,e){i.style[t]=e+"px"}function zi(i,t,e,n){let s=gf.createElement(i);return t!=null&&hi(s,t),e?.insertBefore(s,n),s}function Ci(i,t){return zi("div",i,t)}var Ig=new WeakMap;function ls(i,t,e,n,s){let r="translate("+t+"px,"+e+"px)",o=Ig.get(i);r!=o&&(i.style.transform=r,Ig.set(i,r),t<0||e<0||t>n||e>s?hi(i,Ar):_f(i,Ar))}var Lg=new WeakMap;function Dg(i,t,e){let n=t+e,s=Lg.get(i);n!=s&&(Lg.set(i,n),i.style.background=t,i.style.borderColor=e)}var Ng=new WeakMap;function kg(i,t,e,n){let s=t+""+e,r=Ng.get(i);s!=r&&(Ng.set(i,s),i.style.height=e+"px",i.style.width=t+"px",i.style.marginLeft=n?-t/2+"px":0,i.style.marginTop=n?-e/2+"px":0)}var Cf={passive:!0},fb={...Cf,capture:!0};function Cr(i,t,e,n){t.addEventListener(i,e,n?fb:Cf)}function xf(i,t,e,n){t.removeEventListener(i,e,Cf)}wo&&yf();function Gi(i,t,e,n){let s;e=e||0,n=n||t.length-1;let r=n<=2147483647;for(;n-e>1;)s=r?e+n>>1:ui((e+n)/2),t[s]<i?e=s:n=s;return i-t[e]<=t[n]-i?e:n}function c0(i){return(e,n,s)=>{let r=-1,o=-1;for(let a=n;a<=s;a++)if(i(e[a])){r=a;break}for(let a=s;a>=n;a--)if(i(e[a])){o=a;break}return[r,o]}}var h0=i=>i!=null,u0=i=>i!=null&&i>0,Sc=c0(h0),pb=c0(u0);function mb(i,t,e,n=0,s=!1){let r=s?pb:Sc,o=s?u0:h0;[t,e]=r(i,t,e);let a=i[t],l=i[t];if(t>-1)if(n==1)a=i[t],l=i[e];else if(n==-1)a=i[e],l=i[t];else for(let c=t;c<=e;c++){let h=i[c];o(h)&&(h<a?a=h:h>l&&(l=h))}return[a??$e,l??-$e]}function Mc(i,t,e,n){let s=Fg(i),r=Fg(t);i==t&&(s==-1?(i*=e,t/=e):(i/=e,t*=e));let o=e==10?Ts:d0,a=s==1?ui:Ri,l=r==1?Ri:ui,c=a(o(Mn(i))),h=l(o(Mn(t))),u=vo(e,c),d=vo(e,h);return e==10&&(c<0&&(u=Xe(u,-c)),h<0&&(d=Xe(d,-h))),n||e==2?(i=u*s,t=d*r):(i=g0(i,u),t=wc(t,d)),[i,t]}function Rf(i,t,e,n){let s=Mc(i,t,e,n);return i==0&&(s[0]=0),t==0&&(s[1]=0),s}var Pf=.1,Og={mode:3,pad:Pf},Fa={pad:0,soft:null,mode:0},gb={min:Fa,max:Fa};function vc(i,t,e,n){return Tc(e)?Ug(i,t,e):(Fa.pad=e,Fa.soft=n?0:null,Fa.mode=n?3:0,Ug(i,t,gb))}function Le(i,t){return i??t}function yb(i,t,e){for(t=Le(t,0),e=Le(e,i.length-1);t<=e;){if(i[t]!=null)return!0;t++}return!1}function Ug(i,t,e){let n=e.min,s=e.max,r=Le(n.pad,0),o=Le(s.pad,0),a=Le(n.hard,-$e),l=Le(s.hard,$e),c=Le(n.soft,$e),h=Le(s.soft,-$e),u=Le(n.mode,0),d=Le(s.mode,0),f=t-i,p=Ts(f),y=jn(Mn(i),Mn(t)),m=Ts(y),g=Mn(m-p);(f<1e-24||g>10)&&(f=0,(i==0||t==0)&&(f=1e-24,u==2&&c!=$e&&(r=0),d==2&&h!=-$e&&(o=0)));let b=f||y||1e3,T=Ts(b),x=vo(10,ui(T)),C=b*(f==0?i==0?.1:1:r),A=Xe(g0(i-C,x/10),24),_=i>=c&&(u==1||u==3&&A<=c||u==2&&A>=c)?c:$e,E=jn(a,A<_&&i>=_?_:Hi(_,A)),F=b*(f==0?t==0?.1:1:o),L=Xe(wc(t+F,x/10),24),I=t<=h&&(d==1||d==3&&L>=h||d==2&&L<=h)?h:-$e,V=Hi(l,L>I&&t<=I?I:jn(I,L));return E==V&&E==0&&(V=100),[E,V]}var _b=new Intl.NumberFormat(wo?db.language:"en-US"),If=i=>_b.format(i),di=Math,_c=di.PI,Mn=di.abs,ui=di.floor,Sn=di.round,Ri=di.ceil,Hi=di.min,jn=di.max,vo=di.pow,Fg=di.sign,Ts=di.log10,d0=di.log2,xb=(i,t=1)=>di.sinh(i)*t,df=(i,t=1)=>di.asinh(i/t),$e=1/0;function Bg(i){return(Ts((i^i>>31)-(i>>31))|0)+1}function vf(i,t,e){return Hi(jn(i,t),e)}function f0(i){return typeof i=="function"}function Ce(i){return f0(i)?i:()=>i}var vb=()=>{},p0=i=>i,m0=(i,t)=>t,bb=i=>null,zg=i=>!0,Gg=(i,t)=>i==t,Sb=/\.\d*?(?=9{6,}|0{6,})/gm,Rr=i=>{if(_0(i)||js.has(i))return i;let t=`${i}`,e=t.match(Sb);if(e==null)return i;let n=e[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Rr(s)}e${r}`}return Xe(i,n)};function Tr(i,t){return Rr(Xe(Rr(i/t))*t)}function wc(i,t){return Rr(Ri(Rr(i/t))*t)}function g0(i,t){return Rr(ui(Rr(i/t))*t)}function Xe(i,t=0){if(_0(i))return i;let e=10**t,n=i*e*(1+Number.EPSILON);return Sn(n)/e}var js=new Map;function y0(i){return((""+i).split(".")[1]||"").length}function za(i,t,e,n){let s=[],r=n.map(y0);for(let o=t;o<e;o++){let a=Mn(o),l=Xe(vo(i,o),a);for(let c=0;c<n.length;c++){let h=i==10?+`${n[c]}e${o}`:n[c]*l,u=(o>=0?0:a)+(o>=r[c]?0:r[c]),d=i==10?h:Xe(h,u);s.push(d),js.set(d,u)}}return s}var Ba={},Lf=[],bo=[null,null],Js=Array.isArray,_0=Number.isInteger,Mb=i=>i===void 0;function Hg(i){return typeof i=="string"}function Tc(i){let t=!1;if(i!=null){let e=i.constructor;t=e==null||e==Object}return t}function wb(i){return i!=null&&typeof i=="object"}var Tb=Object.getPrototypeOf(Uint8Array),x0="__proto__";function So(i,t=Tc){let e;if(Js(i)){let n=i.find(s=>s!=null);if(Js(n)||t(n)){e=Array(i.length);for(let s=0;s<i.length;s++)e[s]=So(i[s],t)}else e=i.slice()}else if(i instanceof Tb)e=i.slice();else if(t(i)){e={};for(let n in i)n!=x0&&(e[n]=So(i[n],t))}else e=i;return e}function xn(i){let t=arguments;for(let e=1;e<t.length;e++){let n=t[e];for(let s in n)s!=x0&&(Tc(i[s])?xn(i[s],So(n[s])):i[s]=So(n[s]))}return i}var Eb=0,Ab=1,Cb=2;function Rb(i,t,e){for(let n=0,s,r=-1;n<t.length;n++){let o=t[n];if(o>r){for(s=o-1;s>=0&&i[s]==null;)i[s--]=null;for(s=o+1;s<e&&i[s]==null;)i[r=s++]=null}}}function Pb(i,t){if(Db(i)){let o=i[0].slice();for(let a=1;a<i.length;a++)o.push(...i[a].slice(1));return Nb(o[0])||(o=Lb(o)),o}let e=new Set;for(let o=0;o<i.length;o++){let l=i[o][0],c=l.length;for(let h=0;h<c;h++)e.add(l[h])}let n=[Array.from(e).sort((o,a)=>o-a)],s=n[0].length,r=new Map;for(let o=0;o<s;o++)r.set(n[0][o],o);for(let o=0;o<i.length;o++){let a=i[o],l=a[0];for(let c=1;c<a.length;c++){let h=a[c],u=Array(s).fill(void 0),d=t?t[o][c]:Ab,f=[];for(let p=0;p<h.length;p++){let y=h[p],m=r.get(l[p]);y===null?d!=Eb&&(u[m]=y,d==Cb&&f.push(m)):u[m]=y}Rb(u,f,s),n.push(u)}}return n}var Ib=typeof queueMicrotask>"u"?i=>Promise.resolve().then(i):queueMicrotask;function Lb(i){let t=i[0],e=t.length,n=Array(e);for(let r=0;r<n.length;r++)n[r]=r;n.sort((r,o)=>t[r]-t[o]);let s=[];for(let r=0;r<i.length;r++){let o=i[r],a=Array(e);for(let l=0;l<e;l++)a[l]=o[n[l]];s.push(a)}return s}function Db(i){let t=i[0][0],e=t.length;for(let n=1;n<i.length;n++){let s=i[n][0];if(s.length!=e)return!1;if(s!=t){for(let r=0;r<e;r++)if(s[r]!=t[r])return!1}}return!0}function Nb(i,t=100){let e=i.length;if(e<=1)return!0;let n=0,s=e-1;for(;n<=s&&i[n]==null;)n++;for(;s>=n&&i[s]==null;)s--;if(s<=n)return!0;let r=jn(1,ui((s-n+1)/t));for(let o=i[n],a=n+r;a<=s;a+=r){let l=i[a];if(l!=null){if(l<=o)return!1;o=l}}return!0}var v0=["January","February","March","April","May","June","July","August","September","October","November","December"],b0=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function S0(i){return i.slice(0,3)}var kb=b0.map(S0),Ob=v0.map(S0),Ub={MMMM:v0,MMM:Ob,WWWW:b0,WWW:kb};function Na(i){return(i<10?"0":"")+i}function Fb(i){return(i<10?"00":i<100?"0":"")+i}var Bb={YYYY:i=>i.getFullYear(),YY:i=>(i.getFullYear()+"").slice(2),MMMM:(i,t)=>t.MMMM[i.getMonth()],MMM:(i,t)=>t.MMM[i.getMonth()],MM:i=>Na(i.getMonth()+1),M:i=>i.getMonth()+1,DD:i=>Na(i.getDate()),D:i=>i.getDate(),WWWW:(i,t)=>t.WWWW[i.getDay()],WWW:(i,t)=>t.WWW[i.getDay()],HH:i=>Na(i.getHours()),H:i=>i.getHours(),h:i=>{let t=i.getHours();return t==0?12:t>12?t-12:t},AA:i=>i.getHours()>=12?"PM":"AM",aa:i=>i.getHours()>=12?"pm":"am",a:i=>i.getHours()>=12?"p":"a",mm:i=>Na(i.getMinutes()),m:i=>i.getMinutes(),ss:i=>Na(i.getSeconds()),s:i=>i.getSeconds(),fff:i=>Fb(i.getMilliseconds())};function Df(i,t){t=t||Ub;let e=[],n=/\{([a-z]+)\}|[^{]+/gi,s;for(;s=n.exec(i);)e.push(s[0][0]=="{"?Bb[s[1]]:s[0]);return r=>{let o="";for(let a=0;a<e.length;a++)o+=typeof e[a]=="string"?e[a]:e[a](r,t);return o}}var zb=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Gb(i,t){let e;return t=="UTC"||t=="Etc/UTC"?e=new Date(+i+i.getTimezoneOffset()*6e4):t==zb?e=i:(e=new Date(i.toLocaleString("en-US",{timeZone:t})),e.setMilliseconds(i.getMilliseconds())),e}var M0=i=>i%1==0,bc=[1,2,2.5,5],Hb=za(10,-32,0,bc),w0=za(10,0,32,bc),Vb=w0.filter(M0),Er=Hb.concat(w0),Nf=`
`,T0="{YYYY}",Vg=Nf+T0,E0="{M}/{D}",Ua=Nf+E0,gc=Ua+"/{YY}",A0="{aa}",Wb="{h}:{mm}",_o=Wb+A0,Wg=Nf+_o,$g=":{ss}",Fe=null;function C0(i){let t=i*1e3,e=t*60,n=e*60,s=n*24,r=s*30,o=s*365,l=(i==1?za(10,0,3,bc).filter(M0):za(10,-3,0,bc)).concat([t,t*5,t*10,t*15,t*30,e,e*5,e*10,e*15,e*30,n,n*2,n*3,n*4,n*6,n*8,n*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,o,o*2,o*5,o*10,o*25,o*50,o*100]),c=[[o,T0,Fe,Fe,Fe,Fe,Fe,Fe,1],[s*28,"{MMM}",Vg,Fe,Fe,Fe,Fe,Fe,1],[s,E0,Vg,Fe,Fe,Fe,Fe,Fe,1],[n,"{h}"+A0,gc,Fe,Ua,Fe,Fe,Fe,1],[e,_o,gc,Fe,Ua,Fe,Fe,Fe,1],[t,$g,gc+" "+_o,Fe,Ua+" "+_o,Fe,Wg,Fe,1],[i,$g+".{fff}",gc+" "+_o,Fe,Ua+" "+_o,Fe,Wg,Fe,1]];function h(u){return(d,f,p,y,m,g)=>{let b=[],T=m>=o,x=m>=r&&m<o,C=u(p),A=Xe(C*i,3),_=ff(C.getFullYear(),T?0:C.getMonth(),x||T?1:C.getDate()),E=Xe(_*i,3);if(x||T){let F=x?m/r:0,L=T?m/o:0,I=A==E?A:Xe(ff(_.getFullYear()+L,_.getMonth()+F,1)*i,3),V=new Date(Sn(I/i)),$=V.getFullYear(),D=V.getMonth();for(let H=0;I<=y;H++){let q=ff($+L*H,D+F*H,1),G=q-u(Xe(q*i,3));I=Xe((+q+G)*i,3),I<=y&&b.push(I)}}else{let F=m>=s?s:m,L=ui(p)-ui(A),I=E+L+wc(A-E,F);b.push(I);let V=u(I),$=V.getHours()+V.getMinutes()/e+V.getSeconds()/n,D=m/n,H=d.axes[f]._space,q=g/H;for(;I=Xe(I+m,i==1?0:3),!(I>y);)if(D>1){let G=ui(Xe($+D,6))%24,Q=u(I).getHours()-G;Q>1&&(Q=-1),I-=Q*n,$=($+D)%24;let et=b[b.length-1];Xe((I-et)/m,3)*q>=.7&&b.push(I)}else b.push(I)}return b}}return[l,c,h]}var[$b,Xb,qb]=C0(1),[Yb,Zb,Kb]=C0(.001);za(2,-53,53,[1]);function Xg(i,t){return i.map(e=>e.map((n,s)=>s==0||s==8||n==null?n:t(s==1||e[8]==0?n:e[1]+n)))}function qg(i,t){return(e,n,s,r,o)=>{let a=t.find(p=>o>=p[0])||t[t.length-1],l,c,h,u,d,f;return n.map(p=>{let y=i(p),m=y.getFullYear(),g=y.getMonth(),b=y.getDate(),T=y.getHours(),x=y.getMinutes(),C=y.getSeconds(),A=m!=l&&a[2]||g!=c&&a[3]||b!=h&&a[4]||T!=u&&a[5]||x!=d&&a[6]||C!=f&&a[7]||a[1];return l=m,c=g,h=b,u=T,d=x,f=C,A(y)})}}function Jb(i,t){let e=Df(t);return(n,s,r,o,a)=>s.map(l=>e(i(l)))}function ff(i,t,e){return new Date(i,t,e)}function Yg(i,t){return t(i)}var jb="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Zg(i,t){return(e,n,s,r)=>r==null?Af:t(i(n))}function Qb(i,t){let e=i.series[t];return e.width?e.stroke(i,t):e.points.width?e.points.stroke(i,t):null}function tS(i,t){return i.series[t].fill(i,t)}var eS={show:!0,live:!0,isolate:!1,mount:vb,markers:{show:!0,width:2,stroke:Qb,fill:tS,dash:"solid"},idx:null,idxs:null,values:[]};function nS(i,t){let e=i.cursor.points,n=Ci(),s=e.size(i,t);tn(n,ka,s),tn(n,Oa,s);let r=s/-2;tn(n,"marginLeft",r),tn(n,"marginTop",r);let o=e.width(i,t,s);return o&&tn(n,"borderWidth",o),n}function iS(i,t){let e=i.series[t].points;return e._fill||e._stroke}function sS(i,t){let e=i.series[t].points;return e._stroke||e._fill}function rS(i,t){return i.series[t].points.size}var pf=[0,0];function oS(i,t,e){return pf[0]=t,pf[1]=e,pf}function yc(i,t,e,n=!0){return s=>{s.button==0&&(!n||s.target==t)&&e(s)}}function mf(i,t,e,n=!0){return s=>{(!n||s.target==t)&&e(s)}}var aS={show:!0,x:!0,y:!0,lock:!1,move:oS,points:{one:!1,show:nS,size:rS,width:0,stroke:sS,fill:iS},bind:{mousedown:yc,mouseup:yc,click:yc,dblclick:yc,mousemove:mf,mouseleave:mf,mouseenter:mf},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(i,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(i,t,e,n,s)=>n-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},R0={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},kf=xn({},R0,{filter:m0}),P0=xn({},kf,{size:10}),I0=xn({},R0,{show:!1}),Of='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',L0="bold "+Of,D0=1.5,Kg={show:!0,scale:"x",stroke:Ef,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:L0,side:2,grid:kf,ticks:P0,border:I0,font:Of,lineGap:D0,rotate:0},lS="Value",cS="Time",Jg={show:!0,scale:"x",auto:!1,sorted:1,min:$e,max:-$e,idxs:[]};function hS(i,t,e,n,s){return t.map(r=>r==null?"":If(r))}function uS(i,t,e,n,s,r,o){let a=[],l=js.get(s)||0;e=o?e:Xe(wc(e,s),l);for(let c=e;c<=n;c=Xe(c+s,l))a.push(Object.is(c,-0)?0:c);return a}function bf(i,t,e,n,s,r,o){let a=[],l=i.scales[i.axes[t].scale].log,c=l==10?Ts:d0,h=ui(c(e));s=vo(l,h),l==10&&(s=Er[Gi(s,Er)]);let u=e,d=s*l;l==10&&(d=Er[Gi(d,Er)]);do a.push(u),u=u+s,l==10&&!js.has(u)&&(u=Xe(u,js.get(s))),u>=d&&(s=u,d=s*l,l==10&&(d=Er[Gi(d,Er)]));while(u<=n);return a}function dS(i,t,e,n,s,r,o){let l=i.scales[i.axes[t].scale].asinh,c=n>l?bf(i,t,jn(l,e),n,s):[l],h=n>=0&&e<=0?[0]:[];return(e<-l?bf(i,t,jn(l,-n),-e,s):[l]).reverse().map(d=>-d).concat(h,c)}var N0=/./,fS=/[12357]/,pS=/[125]/,jg=/1/,Sf=(i,t,e,n)=>i.map((s,r)=>t==4&&s==0||r%n==0&&e.test(s.toExponential()[s<0?1:0])?s:null);function mS(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=i.scales[o],l=i.valToPos,c=r._space,h=l(10,o),u=l(9,o)-h>=c?N0:l(7,o)-h>=c?fS:l(5,o)-h>=c?pS:jg;if(u==jg){let d=Mn(l(1,o)-h);if(d<c)return Sf(t.slice().reverse(),a.distr,u,Ri(c/d)).reverse()}return Sf(t,a.distr,u,1)}function gS(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=r._space,l=i.valToPos,c=Mn(l(1,o)-l(2,o));return c<a?Sf(t.slice().reverse(),3,N0,Ri(a/c)).reverse():t}function yS(i,t,e,n){return n==null?Af:t==null?"":If(t)}var Qg={show:!0,scale:"y",stroke:Ef,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:L0,side:3,grid:kf,ticks:P0,border:I0,font:Of,lineGap:D0,rotate:0};function _S(i,t){let e=3+(i||1)*2;return Xe(e*t,3)}function xS(i,t){let{scale:e,idxs:n}=i.series[0],s=i._data[0],r=i.valToPos(s[n[0]],e,!0),o=i.valToPos(s[n[1]],e,!0),a=Mn(o-r),l=i.series[t],c=a/(l.points.space*Ne);return n[1]-n[0]<=c}var t0={scale:null,auto:!0,sorted:0,min:$e,max:-$e},k0=(i,t,e,n,s)=>s,e0={show:!0,auto:!0,sorted:0,gaps:k0,alpha:1,facets:[xn({},t0,{scale:"x"}),xn({},t0,{scale:"y"})]},n0={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:k0,alpha:1,points:{show:xS,filter:null},values:null,min:$e,max:-$e,idxs:[],path:null,clip:null};function vS(i,t,e,n,s){return e/10}var O0={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},bS=xn({},O0,{time:!1,ori:1}),i0={};function U0(i,t){let e=i0[i];return e||(e={key:i,plots:[],sub(n){e.plots.push(n)},unsub(n){e.plots=e.plots.filter(s=>s!=n)},pub(n,s,r,o,a,l,c){for(let h=0;h<e.plots.length;h++)e.plots[h]!=s&&e.plots[h].pub(n,s,r,o,a,l,c)}},i!=null&&(i0[i]=e)),e}var Mo=1,Mf=2;function Pr(i,t,e){let n=i.mode,s=i.series[t],r=n==2?i._data[t]:i._data,o=i.scales,a=i.bbox,l=r[0],c=n==2?r[1]:r[t],h=n==2?o[s.facets[0].scale]:o[i.series[0].scale],u=n==2?o[s.facets[1].scale]:o[s.scale],d=a.left,f=a.top,p=a.width,y=a.height,m=i.valToPosH,g=i.valToPosV;return h.ori==0?e(s,l,c,h,u,m,g,d,f,p,y,Ac,To,Rc,B0,G0):e(s,l,c,h,u,g,m,f,d,y,p,Cc,Eo,Bf,z0,H0)}function Uf(i,t){let e=0,n=0,s=Le(i.bands,Lf);for(let r=0;r<s.length;r++){let o=s[r];o.series[0]==t?e=o.dir:o.series[1]==t&&(o.dir==1?n|=1:n|=2)}return[e,n==1?-1:n==2?1:n==3?2:0]}function SS(i,t,e,n,s){let r=i.mode,o=i.series[t],a=r==2?o.facets[1].scale:o.scale,l=i.scales[a];return s==-1?l.min:s==1?l.max:l.distr==3?l.dir==1?l.min:l.max:0}function Es(i,t,e,n,s,r){return Pr(i,t,(o,a,l,c,h,u,d,f,p,y,m)=>{let g=o.pxRound,b=c.dir*(c.ori==0?1:-1),T=c.ori==0?To:Eo,x,C;b==1?(x=e,C=n):(x=n,C=e);let A=g(u(a[x],c,y,f)),_=g(d(l[x],h,m,p)),E=g(u(a[C],c,y,f)),F=g(d(r==1?h.max:h.min,h,m,p)),L=new Path2D(s);return T(L,E,F),T(L,A,F),T(L,A,_),L})}function Ec(i,t,e,n,s,r){let o=null;if(i.length>0){o=new Path2D;let a=t==0?Rc:Bf,l=e;for(let u=0;u<i.length;u++){let d=i[u];if(d[1]>d[0]){let f=d[0]-l;f>0&&a(o,l,n,f,n+r),l=d[1]}}let c=e+s-l,h=10;c>0&&a(o,l,n-h/2,c,n+r+h)}return o}function MS(i,t,e){let n=i[i.length-1];n&&n[0]==t?n[1]=e:i.push([t,e])}function Ff(i,t,e,n,s,r,o){let a=[],l=i.length;for(let c=s==1?e:n;c>=e&&c<=n;c+=s)if(t[c]===null){let u=c,d=c;if(s==1)for(;++c<=n&&t[c]===null;)d=c;else for(;--c>=e&&t[c]===null;)d=c;let f=r(i[u]),p=d==u?f:r(i[d]),y=u-s;f=o<=0&&y>=0&&y<l?r(i[y]):f;let g=d+s;p=o>=0&&g>=0&&g<l?r(i[g]):p,p>=f&&a.push([f,p])}return a}function s0(i){return i==0?p0:i==1?Sn:t=>Tr(t,i)}function F0(i){let t=i==0?Ac:Cc,e=i==0?(s,r,o,a,l,c)=>{s.arcTo(r,o,a,l,c)}:(s,r,o,a,l,c)=>{s.arcTo(o,r,l,a,c)},n=i==0?(s,r,o,a,l)=>{s.rect(r,o,a,l)}:(s,r,o,a,l)=>{s.rect(o,r,l,a)};return(s,r,o,a,l,c=0,h=0)=>{c==0&&h==0?n(s,r,o,a,l):(c=Hi(c,a/2,l/2),h=Hi(h,a/2,l/2),t(s,r+c,o),e(s,r+a,o,r+a,o+l,c),e(s,r+a,o+l,r,o+l,h),e(s,r,o+l,r,o,h),e(s,r,o,r+a,o,c),s.closePath())}}var Ac=(i,t,e)=>{i.moveTo(t,e)},Cc=(i,t,e)=>{i.moveTo(e,t)},To=(i,t,e)=>{i.lineTo(t,e)},Eo=(i,t,e)=>{i.lineTo(e,t)},Rc=F0(0),Bf=F0(1),B0=(i,t,e,n,s,r)=>{i.arc(t,e,n,s,r)},z0=(i,t,e,n,s,r)=>{i.arc(e,t,n,s,r)},G0=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(t,e,n,s,r,o)},H0=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(e,t,s,n,o,r)};function V0(i){return(t,e,n,s,r)=>Pr(t,e,(o,a,l,c,h,u,d,f,p,y,m)=>{let{pxRound:g,points:b}=o,T,x;c.ori==0?(T=Ac,x=B0):(T=Cc,x=z0);let C=Xe(b.width*Ne,3),A=(b.size-b.width)/2*Ne,_=Xe(A*2,3),E=new Path2D,F=new Path2D,{left:L,top:I,width:V,height:$}=t.bbox;Rc(F,L-_,I-_,V+_*2,$+_*2);let D=H=>{if(l[H]!=null){let q=g(u(a[H],c,y,f)),G=g(d(l[H],h,m,p));T(E,q+A,G),x(E,q,G,A,0,_c*2)}};if(r)r.forEach(D);else for(let H=n;H<=s;H++)D(H);return{stroke:C>0?E:null,fill:E,clip:F,flags:Mo|Mf}})}function W0(i){return(t,e,n,s,r,o)=>{n!=s&&(r!=n&&o!=n&&i(t,e,n),r!=s&&o!=s&&i(t,e,s),i(t,e,o))}}var wS=W0(To),TS=W0(Eo);function $0(i){let t=Le(i?.alignGaps,0);return(e,n,s,r)=>Pr(e,n,(o,a,l,c,h,u,d,f,p,y,m)=>{[s,r]=Sc(l,s,r);let g=o.pxRound,b=$=>g(u($,c,y,f)),T=$=>g(d($,h,m,p)),x,C;c.ori==0?(x=To,C=wS):(x=Eo,C=TS);let A=c.dir*(c.ori==0?1:-1),_={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Mo},E=_.stroke,F=!1;if(r-s>=y*4){let $=ht=>e.posToVal(ht,c.key,!0),D=null,H=null,q,G,ct,K=b(a[A==1?s:r]),Q=b(a[s]),et=b(a[r]),ft=$(A==1?Q+1:et-1);for(let ht=A==1?s:r;ht>=s&&ht<=r;ht+=A){let tt=a[ht],xt=(A==1?tt<ft:tt>ft)?K:b(tt),Lt=l[ht];xt==K?Lt!=null?(G=Lt,D==null?(x(E,xt,T(G)),q=D=H=G):G<D?D=G:G>H&&(H=G)):Lt===null&&(F=!0):(D!=null&&C(E,K,T(D),T(H),T(q),T(G)),Lt!=null?(G=Lt,x(E,xt,T(G)),D=H=q=G):(D=H=null,Lt===null&&(F=!0)),K=xt,ft=$(K+A))}D!=null&&D!=H&&ct!=K&&C(E,K,T(D),T(H),T(q),T(G))}else for(let $=A==1?s:r;$>=s&&$<=r;$+=A){let D=l[$];D===null?F=!0:D!=null&&x(E,b(a[$]),T(D))}let[I,V]=Uf(e,n);if(o.fill!=null||I!=0){let $=_.fill=new Path2D(E),D=o.fillTo(e,n,o.min,o.max,I),H=T(D),q=b(a[s]),G=b(a[r]);A==-1&&([G,q]=[q,G]),x($,G,H),x($,q,H)}if(!o.spanGaps){let $=[];F&&$.push(...Ff(a,l,s,r,A,b,t)),_.gaps=$=o.gaps(e,n,s,r,$),_.clip=Ec($,c.ori,f,p,y,m)}return V!=0&&(_.band=V==2?[Es(e,n,s,r,E,-1),Es(e,n,s,r,E,1)]:Es(e,n,s,r,E,V)),_})}function ES(i){let t=Le(i.align,1),e=Le(i.ascDesc,!1),n=Le(i.alignGaps,0),s=Le(i.extend,!1);return(r,o,a,l)=>Pr(r,o,(c,h,u,d,f,p,y,m,g,b,T)=>{[a,l]=Sc(u,a,l);let x=c.pxRound,{left:C,width:A}=r.bbox,_=Q=>x(p(Q,d,b,m)),E=Q=>x(y(Q,f,T,g)),F=d.ori==0?To:Eo,L={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Mo},I=L.stroke,V=d.dir*(d.ori==0?1:-1),$=E(u[V==1?a:l]),D=_(h[V==1?a:l]),H=D,q=D;s&&t==-1&&(q=C,F(I,q,$)),F(I,D,$);for(let Q=V==1?a:l;Q>=a&&Q<=l;Q+=V){let et=u[Q];if(et==null)continue;let ft=_(h[Q]),ht=E(et);t==1?F(I,ft,$):F(I,H,ht),F(I,ft,ht),$=ht,H=ft}let G=H;s&&t==1&&(G=C+A,F(I,G,$));let[ct,K]=Uf(r,o);if(c.fill!=null||ct!=0){let Q=L.fill=new Path2D(I),et=c.fillTo(r,o,c.min,c.max,ct),ft=E(et);F(Q,G,ft),F(Q,q,ft)}if(!c.spanGaps){let Q=[];Q.push(...Ff(h,u,a,l,V,_,n));let et=c.width*Ne/2,ft=e||t==1?et:-et,ht=e||t==-1?-et:et;Q.forEach(tt=>{tt[0]+=ft,tt[1]+=ht}),L.gaps=Q=c.gaps(r,o,a,l,Q),L.clip=Ec(Q,d.ori,m,g,b,T)}return K!=0&&(L.band=K==2?[Es(r,o,a,l,I,-1),Es(r,o,a,l,I,1)]:Es(r,o,a,l,I,K)),L})}function r0(i,t,e,n,s,r,o=$e){if(i.length>1){let a=null;for(let l=0,c=1/0;l<i.length;l++)if(t[l]!==void 0){if(a!=null){let h=Mn(i[l]-i[a]);h<c&&(c=h,o=Mn(e(i[l],n,s,r)-e(i[a],n,s,r)))}a=l}}return o}function AS(i){i=i||Ba;let t=Le(i.size,[.6,$e,1]),e=i.align||0,n=i.gap||0,s=i.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=Ce(s),o=1-t[0],a=Le(t[1],$e),l=Le(t[2],1),c=Le(i.disp,Ba),h=Le(i.each,f=>{}),{fill:u,stroke:d}=c;return(f,p,y,m)=>Pr(f,p,(g,b,T,x,C,A,_,E,F,L,I)=>{let V=g.pxRound,$=e,D=n*Ne,H=a*Ne,q=l*Ne,G,ct;x.ori==0?[G,ct]=r(f,p):[ct,G]=r(f,p);let K=x.dir*(x.ori==0?1:-1),Q=x.ori==0?Rc:Bf,et=x.ori==0?h:(St,$t,he,Tt,Ue,Yt,te)=>{h(St,$t,he,Ue,Tt,te,Yt)},ft=Le(f.bands,Lf).find(St=>St.series[0]==p),ht=ft!=null?ft.dir:0,tt=g.fillTo(f,p,g.min,g.max,ht),yt=V(_(tt,C,I,F)),xt,Lt,wt,Ht=L,se=V(g.width*Ne),Kt=!1,re=null,ie=null,ot=null,vt=null;u!=null&&(se==0||d!=null)&&(Kt=!0,re=u.values(f,p,y,m),ie=new Map,new Set(re).forEach(St=>{St!=null&&ie.set(St,new Path2D)}),se>0&&(ot=d.values(f,p,y,m),vt=new Map,new Set(ot).forEach(St=>{St!=null&&vt.set(St,new Path2D)})));let{x0:_t,size:Ft}=c;if(_t!=null&&Ft!=null){$=1,b=_t.values(f,p,y,m),_t.unit==2&&(b=b.map(he=>f.posToVal(E+he*L,x.key,!0)));let St=Ft.values(f,p,y,m);Ft.unit==2?Lt=St[0]*L:Lt=A(St[0],x,L,E)-A(0,x,L,E),Ht=r0(b,T,A,x,L,E,Ht),wt=Ht-Lt+D}else Ht=r0(b,T,A,x,L,E,Ht),wt=Ht*o+D,Lt=Ht-wt;wt<1&&(wt=0),se>=Lt/2&&(se=0),wt<5&&(V=p0);let Dt=wt>0,ee=Ht-wt-(Dt?se:0);Lt=V(vf(ee,q,H)),xt=($==0?Lt/2:$==K?0:Lt)-$*K*(($==0?D/2:0)+(Dt?se/2:0));let Bt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},me=Kt?null:new Path2D,de=null;if(ft!=null)de=f.data[ft.series[1]];else{let{y0:St,y1:$t}=c;St!=null&&$t!=null&&(T=$t.values(f,p,y,m),de=St.values(f,p,y,m))}let xe=G*Lt,O=ct*Lt;for(let St=K==1?y:m;St>=y&&St<=m;St+=K){let $t=T[St];if($t==null)continue;if(de!=null){let X=de[St]??0;if($t-X==0)continue;yt=_(X,C,I,F)}let he=x.distr!=2||c!=null?b[St]:St,Tt=A(he,x,L,E),Ue=_(Le($t,tt),C,I,F),Yt=V(Tt-xt),te=V(jn(Ue,yt)),R=V(Hi(Ue,yt)),S=te-R;if($t!=null){let X=$t<0?O:xe,dt=$t<0?xe:O;Kt?(se>0&&ot[St]!=null&&Q(vt.get(ot[St]),Yt,R+ui(se/2),Lt,jn(0,S-se),X,dt),re[St]!=null&&Q(ie.get(re[St]),Yt,R+ui(se/2),Lt,jn(0,S-se),X,dt)):Q(me,Yt,R+ui(se/2),Lt,jn(0,S-se),X,dt),et(f,p,St,Yt-se/2,R,Lt+se,S)}}return se>0?Bt.stroke=Kt?vt:me:Kt||(Bt._fill=g.width==0?g._fill:g._stroke??g._fill,Bt.width=0),Bt.fill=Kt?ie:me,Bt})}function CS(i,t){let e=Le(t?.alignGaps,0);return(n,s,r,o)=>Pr(n,s,(a,l,c,h,u,d,f,p,y,m,g)=>{[r,o]=Sc(c,r,o);let b=a.pxRound,T=G=>b(d(G,h,m,p)),x=G=>b(f(G,u,g,y)),C,A,_;h.ori==0?(C=Ac,_=To,A=G0):(C=Cc,_=Eo,A=H0);let E=h.dir*(h.ori==0?1:-1),F=T(l[E==1?r:o]),L=F,I=[],V=[];for(let G=E==1?r:o;G>=r&&G<=o;G+=E)if(c[G]!=null){let K=l[G],Q=T(K);I.push(L=Q),V.push(x(c[G]))}let $={stroke:i(I,V,C,_,A,b),fill:null,clip:null,band:null,gaps:null,flags:Mo},D=$.stroke,[H,q]=Uf(n,s);if(a.fill!=null||H!=0){let G=$.fill=new Path2D(D),ct=a.fillTo(n,s,a.min,a.max,H),K=x(ct);_(G,L,K),_(G,F,K)}if(!a.spanGaps){let G=[];G.push(...Ff(l,c,r,o,E,T,e)),$.gaps=G=a.gaps(n,s,r,o,G),$.clip=Ec(G,h.ori,p,y,m,g)}return q!=0&&($.band=q==2?[Es(n,s,r,o,D,-1),Es(n,s,r,o,D,1)]:Es(n,s,r,o,D,q)),$})}function RS(i){return CS(PS,i)}function PS(i,t,e,n,s,r){let o=i.length;if(o<2)return null;let a=new Path2D;if(e(a,i[0],t[0]),o==2)n(a,i[1],t[1]);else{let l=Array(o),c=Array(o-1),h=Array(o-1),u=Array(o-1);for(let d=0;d<o-1;d++)h[d]=t[d+1]-t[d],u[d]=i[d+1]-i[d],c[d]=h[d]/u[d];l[0]=c[0];for(let d=1;d<o-1;d++)c[d]===0||c[d-1]===0||c[d-1]>0!=c[d]>0?l[d]=0:(l[d]=3*(u[d-1]+u[d])/((2*u[d]+u[d-1])/c[d-1]+(u[d]+2*u[d-1])/c[d]),isFinite(l[d])||(l[d]=0));l[o-1]=c[o-2];for(let d=0;d<o-1;d++)s(a,i[d]+u[d]/3,t[d]+l[d]*u[d]/3,i[d+1]-u[d]/3,t[d+1]-l[d+1]*u[d]/3,i[d+1],t[d+1])}return a}var wf=new Set;function o0(){for(let i of wf)i.syncRect(!0)}wo&&(Cr(hb,xo,o0),Cr(ub,xo,o0,!0),Cr(xc,xo,()=>{wn.pxRatio=Ne}));var IS=$0(),LS=V0();function a0(i,t,e,n){return(n?[i[0],i[1]].concat(i.slice(2)):[i[0]].concat(i.slice(1))).map((r,o)=>Tf(r,o,t,e))}function DS(i,t){return i.map((e,n)=>n==0?{}:xn({},t,e))}function Tf(i,t,e,n){return xn({},t==0?e:n,i)}function X0(i,t,e){return t==null?bo:[t,e]}var NS=X0;function kS(i,t,e){return t==null?bo:vc(t,e,Pf,!0)}function q0(i,t,e,n){return t==null?bo:Mc(t,e,i.scales[n].log,!1)}var OS=q0;function Y0(i,t,e,n){return t==null?bo:Rf(t,e,i.scales[n].log,!1)}var US=Y0;function FS(i,t,e,n,s){let r=jn(Bg(i),Bg(t)),o=t-i,a=Gi(s/n*o,e);do{let l=e[a],c=n*l/o;if(c>=s&&r+(l<5?js.get(l):0)<=17)return[l,c]}while(++a<e.length);return[0,0]}function l0(i){let t,e;return i=i.replace(/(\d+)px/,(n,s)=>(t=Sn((e=+s)*Ne))+"px"),[i,t,e]}function BS(i){i.show&&[i.font,i.labelFont].forEach(t=>{let e=Xe(t[2]*Ne,1);t[0]=t[0].replace(/[0-9.]+px/,e+"px"),t[1]=e})}function wn(i,t,e){let n={mode:Le(i.mode,1)},s=n.mode;function r(v,M,P,N){let W=M.valToPct(v);return N+P*(M.dir==-1?1-W:W)}function o(v,M,P,N){let W=M.valToPct(v);return N+P*(M.dir==-1?W:1-W)}function a(v,M,P,N){return M.ori==0?r(v,M,P,N):o(v,M,P,N)}n.valToPosH=r,n.valToPosV=o;let l=!1;n.status=0;let c=n.root=Ci(Xv);if(i.id!=null&&(c.id=i.id),hi(c,i.class),i.title){let v=Ci(Zv,c);v.textContent=i.title}let h=zi("canvas"),u=n.ctx=h.getContext("2d"),d=Ci(Kv,c);Cr("click",d,v=>{v.target===p&&(Je!=ho||sn!=uo)&&Bn.click(n,v)},!0);let f=n.under=Ci(Jv,d);d.appendChild(h);let p=n.over=Ci(jv,d);i=So(i);let y=+Le(i.pxAlign,1),m=s0(y);(i.plugins||[]).forEach(v=>{v.opts&&(i=v.opts(n,i)||i)});let g=i.ms||.001,b=n.series=s==1?a0(i.series||[],Jg,n0,!1):DS(i.series||[null],e0),T=n.axes=a0(i.axes||[],Kg,Qg,!0),x=n.scales={},C=n.bands=i.bands||[];C.forEach(v=>{v.fill=Ce(v.fill||null),v.dir=Le(v.dir,-1)});let A=s==2?b[1].facets[0].scale:b[0].scale,_={axes:Ss,series:we},E=(i.drawOrder||["axes","series"]).map(v=>_[v]);function F(v){let M=v.distr==3?P=>Ts(P>0?P:v.clamp(n,P,v.min,v.max,v.key)):v.distr==4?P=>df(P,v.asinh):v.distr==100?P=>v.fwd(P):P=>P;return P=>{let N=M(P),{_min:W,_max:J}=v,lt=J-W;return(N-W)/lt}}function L(v){let M=x[v];if(M==null){let P=(i.scales||Ba)[v]||Ba;if(P.from!=null){L(P.from);let N=xn({},x[P.from],P,{key:v});N.valToPct=F(N),x[v]=N}else{M=x[v]=xn({},v==A?O0:bS,P),M.key=v;let N=M.time,W=M.range,J=Js(W);if((v!=A||s==2&&!N)&&(J&&(W[0]==null||W[1]==null)&&(W={min:W[0]==null?Og:{mode:1,hard:W[0],soft:W[0]},max:W[1]==null?Og:{mode:1,hard:W[1],soft:W[1]}},J=!1),!J&&Tc(W))){let lt=W;W=(pt,At,zt)=>At==null?bo:vc(At,zt,lt)}M.range=Ce(W||(N?NS:v==A?M.distr==3?OS:M.distr==4?US:X0:M.distr==3?q0:M.distr==4?Y0:kS)),M.auto=Ce(J?!1:M.auto),M.clamp=Ce(M.clamp||vS),M._min=M._max=null,M.valToPct=F(M)}}}L("x"),L("y"),s==1&&b.forEach(v=>{L(v.scale)}),T.forEach(v=>{L(v.scale)});for(let v in i.scales)L(v);let I=x[A],V=I.distr,$,D;I.ori==0?(hi(c,qv),$=r,D=o):(hi(c,Yv),$=o,D=r);let H={};for(let v in x){let M=x[v];(M.min!=null||M.max!=null)&&(H[v]={min:M.min,max:M.max},M.min=M.max=null)}let q=i.tzDate||(v=>new Date(Sn(v/g))),G=i.fmtDate||Df,ct=g==1?qb(q):Kb(q),K=qg(q,Xg(g==1?Xb:Zb,G)),Q=Zg(q,Yg(jb,G)),et=[],ft=n.legend=xn({},eS,i.legend),ht=n.cursor=xn({},aS,{drag:{y:s==2}},i.cursor),tt=ft.show,yt=ht.show,xt=ft.markers;ft.idxs=et,xt.width=Ce(xt.width),xt.dash=Ce(xt.dash),xt.stroke=Ce(xt.stroke),xt.fill=Ce(xt.fill);let Lt,wt,Ht,se=[],Kt=[],re,ie=!1,ot={};if(ft.live){let v=b[1]?b[1].values:null;ie=v!=null,re=ie?v(n,1,0):{_:0};for(let M in re)ot[M]=Af}if(tt)if(Lt=zi("table",sb,c),Ht=zi("tbody",null,Lt),ft.mount(n,Lt),ie){wt=zi("thead",null,Lt,Ht);let v=zi("tr",null,wt);zi("th",null,v);for(var vt in re)zi("th",Mg,v).textContent=vt}else hi(Lt,ob),ft.live&&hi(Lt,rb);let _t={show:!0},Ft={show:!1};function Dt(v,M){if(M==0&&(ie||!ft.live||s==2))return bo;let P=[],N=zi("tr",ab,Ht,Ht.childNodes[M]);hi(N,v.class),v.show||hi(N,Ar);let W=zi("th",null,N);if(xt.show){let pt=Ci(lb,W);if(M>0){let At=xt.width(n,M);At&&(pt.style.border=At+"px "+xt.dash(n,M)+" "+xt.stroke(n,M)),pt.style.background=xt.fill(n,M)}}let J=Ci(Mg,W);v.label instanceof HTMLElement?J.appendChild(v.label):J.textContent=v.label,M>0&&(xt.show||(J.style.color=v.width>0?xt.stroke(n,M):xt.fill(n,M)),Bt("click",W,pt=>{if(ht._lock)return;ae(pt);let At=b.indexOf(v);if((pt.ctrlKey||pt.metaKey)!=ft.isolate){let zt=b.some((Gt,Wt)=>Wt>0&&Wt!=At&&Gt.show);b.forEach((Gt,Wt)=>{Wt>0&&ss(Wt,zt?Wt==At?_t:Ft:_t,!0,_n.setSeries)})}else ss(At,{show:!v.show},!0,_n.setSeries)},!1),le&&Bt(Ag,W,pt=>{ht._lock||(ae(pt),ss(b.indexOf(v),po,!0,_n.setSeries))},!1));for(var lt in re){let pt=zi("td",cb,N);pt.textContent="--",P.push(pt)}return[N,P]}let ee=new Map;function Bt(v,M,P,N=!0){let W=ee.get(M)||{},J=ht.bind[v](n,M,P,N);J&&(Cr(v,M,W[v]=J),ee.set(M,W))}function me(v,M,P){let N=ee.get(M)||{};for(let W in N)(v==null||W==v)&&(xf(W,M,N[W]),delete N[W]);v==null&&ee.delete(M)}let de=0,xe=0,O=0,St=0,$t=0,he=0,Tt=$t,Ue=he,Yt=O,te=St,R=0,S=0,X=0,dt=0;n.bbox={};let at=!1,Mt=!1,Et=!1,nt=!1,st=!1,mt=!1;function U(v,M,P){(P||v!=n.width||M!=n.height)&&rt(v,M),ve(!1),Et=!0,Mt=!0,Hn()}function rt(v,M){n.width=de=O=v,n.height=xe=St=M,$t=he=0,Ct(),Jt();let P=n.bbox;R=P.left=Tr($t*Ne,.5),S=P.top=Tr(he*Ne,.5),X=P.width=Tr(O*Ne,.5),dt=P.height=Tr(St*Ne,.5)}let it=3;function Rt(){let v=!1,M=0;for(;!v;){M++;let P=ao(M),N=is(M);v=M==it||P&&N,v||(rt(n.width,n.height),Mt=!0)}}function bt({width:v,height:M}){U(v,M)}n.setSize=bt;function Ct(){let v=!1,M=!1,P=!1,N=!1;T.forEach((W,J)=>{if(W.show&&W._show){let{side:lt,_size:pt}=W,At=lt%2,zt=W.label!=null?W.labelSize:0,Gt=pt+zt;Gt>0&&(At?(O-=Gt,lt==3?($t+=Gt,N=!0):P=!0):(St-=Gt,lt==0?(he+=Gt,v=!0):M=!0))}}),es[0]=v,es[1]=P,es[2]=M,es[3]=N,O-=Ui[1]+Ui[3],$t+=Ui[3],St-=Ui[2]+Ui[0],he+=Ui[0]}function Jt(){let v=$t+O,M=he+St,P=$t,N=he;function W(J,lt){switch(J){case 1:return v+=lt,v-lt;case 2:return M+=lt,M-lt;case 3:return P-=lt,P+lt;case 0:return N-=lt,N+lt}}T.forEach((J,lt)=>{if(J.show&&J._show){let pt=J.side;J._pos=W(pt,J._size),J.label!=null&&(J._lpos=W(pt,J.labelSize))}})}if(ht.dataIdx==null){let v=ht.hover,M=v.skip=new Set(v.skip??[]);M.add(void 0);let P=v.prox=Ce(v.prox),N=v.bias??=0;ht.dataIdx=(W,J,lt,pt)=>{if(J==0)return lt;let At=lt,zt=P(W,J,lt,pt)??$e,Gt=zt>=0&&zt<$e,Wt=I.ori==0?O:St,pe=ht.left,De=t[0],Ie=t[J];if(M.has(Ie[lt])){At=null;let Ee=null,oe=null,jt;if(N==0||N==-1)for(jt=lt;Ee==null&&jt-- >0;)M.has(Ie[jt])||(Ee=jt);if(N==0||N==1)for(jt=lt;oe==null&&jt++<Ie.length;)M.has(Ie[jt])||(oe=jt);if(Ee!=null||oe!=null)if(Gt){let Qe=Ee==null?-1/0:$(De[Ee],I,Wt,0),hn=oe==null?1/0:$(De[oe],I,Wt,0),Nn=pe-Qe,Ve=hn-pe;Nn<=Ve?Nn<=zt&&(At=Ee):Ve<=zt&&(At=oe)}else At=oe==null?Ee:Ee==null?oe:lt-Ee<=oe-lt?Ee:oe}else Gt&&Mn(pe-$(De[lt],I,Wt,0))>zt&&(At=null);return At}}let ae=v=>{ht.event=v};ht.idxs=et,ht._lock=!1;let ut=ht.points;ut.show=Ce(ut.show),ut.size=Ce(ut.size),ut.stroke=Ce(ut.stroke),ut.width=Ce(ut.width),ut.fill=Ce(ut.fill);let Xt=n.focus=xn({},i.focus||{alpha:.3},ht.focus),le=Xt.prox>=0,Nt=le&&ut.one,_e=[],Ke=[],qn=[];function Ta(v,M){let P=ut.show(n,M);if(P instanceof HTMLElement)return hi(P,ib),hi(P,v.class),ls(P,-10,-10,O,St),p.insertBefore(P,_e[M]),P}function so(v,M){if(s==1||M>0){let P=s==1&&x[v.scale].time,N=v.value;v.value=P?Hg(N)?Zg(q,Yg(N,G)):N||Q:N||yS,v.label=v.label||(P?cS:lS)}if(Nt||M>0){v.width=v.width==null?1:v.width,v.paths=v.paths||IS||bb,v.fillTo=Ce(v.fillTo||SS),v.pxAlign=+Le(v.pxAlign,y),v.pxRound=s0(v.pxAlign),v.stroke=Ce(v.stroke||null),v.fill=Ce(v.fill||null),v._stroke=v._fill=v._paths=v._focus=null;let P=_S(jn(1,v.width),1),N=v.points=xn({},{size:P,width:jn(1,P*.2),stroke:v.stroke,space:P*2,paths:LS,_stroke:null,_fill:null},v.points);N.show=Ce(N.show),N.filter=Ce(N.filter),N.fill=Ce(N.fill),N.stroke=Ce(N.stroke),N.paths=Ce(N.paths),N.pxAlign=v.pxAlign}if(tt){let P=Dt(v,M);se.splice(M,0,P[0]),Kt.splice(M,0,P[1]),ft.values.push(null)}if(yt){et.splice(M,0,null);let P=null;Nt?M==0&&(P=Ta(v,M)):M>0&&(P=Ta(v,M)),_e.splice(M,0,P),Ke.splice(M,0,0),qn.splice(M,0,0)}Dn("addSeries",M)}function Zd(v,M){M=M??b.length,v=s==1?Tf(v,M,Jg,n0):Tf(v,M,{},e0),b.splice(M,0,v),so(b[M],M)}n.addSeries=Zd;function hc(v){if(b.splice(v,1),tt){ft.values.splice(v,1),Kt.splice(v,1);let M=se.splice(v,1)[0];me(null,M.firstChild),M.remove()}yt&&(et.splice(v,1),_e.splice(v,1)[0].remove(),Ke.splice(v,1),qn.splice(v,1)),Dn("delSeries",v)}n.delSeries=hc;let es=[!1,!1,!1,!1];function xs(v,M){if(v._show=v.show,v.show){let P=v.side%2,N=x[v.scale];N==null&&(v.scale=P?b[1].scale:A,N=x[v.scale]);let W=N.time;v.size=Ce(v.size),v.space=Ce(v.space),v.rotate=Ce(v.rotate),Js(v.incrs)&&v.incrs.forEach(lt=>{!js.has(lt)&&js.set(lt,y0(lt))}),v.incrs=Ce(v.incrs||(N.distr==2?Vb:W?g==1?$b:Yb:Er)),v.splits=Ce(v.splits||(W&&N.distr==1?ct:N.distr==3?bf:N.distr==4?dS:uS)),v.stroke=Ce(v.stroke),v.grid.stroke=Ce(v.grid.stroke),v.ticks.stroke=Ce(v.ticks.stroke),v.border.stroke=Ce(v.border.stroke);let J=v.values;v.values=Js(J)&&!Js(J[0])?Ce(J):W?Js(J)?qg(q,Xg(J,G)):Hg(J)?Jb(q,J):J||K:J||hS,v.filter=Ce(v.filter||(N.distr>=3&&N.log==10?mS:N.distr==3&&N.log==2?gS:m0)),v.font=l0(v.font),v.labelFont=l0(v.labelFont),v._size=v.size(n,null,M,0),v._space=v._rotate=v._incrs=v._found=v._splits=v._values=null,v._size>0&&(es[M]=!0,v._el=Ci(Qv,d))}}function vs(v,M,P,N){let[W,J,lt,pt]=P,At=M%2,zt=0;return At==0&&(pt||J)&&(zt=M==0&&!W||M==2&&!lt?Sn(Kg.size/3):0),At==1&&(W||lt)&&(zt=M==1&&!J||M==3&&!pt?Sn(Qg.size/2):0),zt}let Ea=n.padding=(i.padding||[vs,vs,vs,vs]).map(v=>Ce(Le(v,vs))),Ui=n._padding=Ea.map((v,M)=>v(n,M,es,0)),ln,dn=null,fn=null,ns=s==1?b[0].idxs:null,oi=null,$s=!1;function Aa(v,M){if(t=v??[],n.data=n._data=t,s==2){ln=0;for(let P=1;P<b.length;P++)ln+=t[P][0].length}else{t.length==0&&(n.data=n._data=t=[[]]),oi=t[0],ln=oi.length;let P=t;if(V==2){P=t.slice();let N=P[0]=Array(ln);for(let W=0;W<ln;W++)N[W]=W}n._data=t=P}if(ve(!0),Dn("setData"),V==2&&(Et=!0),M!==!1){let P=I;P.auto(n,$s)?Ca():Ys(A,P.min,P.max),nt=nt||ht.left>=0,mt=!0,Hn()}}n.setData=Aa;function Ca(){$s=!0;let v,M;s==1&&(ln>0?(dn=ns[0]=0,fn=ns[1]=ln-1,v=t[0][dn],M=t[0][fn],V==2?(v=dn,M=fn):v==M&&(V==3?[v,M]=Mc(v,v,I.log,!1):V==4?[v,M]=Rf(v,v,I.log,!1):I.time?M=v+Sn(86400/g):[v,M]=vc(v,M,Pf,!0))):(dn=ns[0]=v=null,fn=ns[1]=M=null)),Ys(A,v,M)}let ro,Xs,oo,w,B,j,Y,Z,Pt,kt;function It(v,M,P,N,W,J){v??=Tg,P??=Lf,N??="butt",W??=Tg,J??="round",v!=ro&&(u.strokeStyle=ro=v),W!=Xs&&(u.fillStyle=Xs=W),M!=oo&&(u.lineWidth=oo=M),J!=B&&(u.lineJoin=B=J),N!=j&&(u.lineCap=j=N),P!=w&&u.setLineDash(w=P)}function Ot(v,M,P,N){M!=Xs&&(u.fillStyle=Xs=M),v!=Y&&(u.font=Y=v),P!=Z&&(u.textAlign=Z=P),N!=Pt&&(u.textBaseline=Pt=N)}function Zt(v,M,P,N,W=0){if(N.length>0&&v.auto(n,$s)&&(M==null||M.min==null)){let J=Le(dn,0),lt=Le(fn,N.length-1),pt=P.min==null?mb(N,J,lt,W,v.distr==3):[P.min,P.max];v.min=Hi(v.min,P.min=pt[0]),v.max=jn(v.max,P.max=pt[1])}}let ue={min:null,max:null};function Me(){for(let N in x){let W=x[N];H[N]==null&&(W.min==null||H[A]!=null&&W.auto(n,$s))&&(H[N]=ue)}for(let N in x){let W=x[N];H[N]==null&&W.from!=null&&H[W.from]!=null&&(H[N]=ue)}H[A]!=null&&ve(!0);let v={};for(let N in H){let W=H[N];if(W!=null){let J=v[N]=So(x[N],wb);if(W.min!=null)xn(J,W);else if(N!=A||s==2)if(ln==0&&J.from==null){let lt=J.range(n,null,null,N);J.min=lt[0],J.max=lt[1]}else J.min=$e,J.max=-$e}}if(ln>0){b.forEach((N,W)=>{if(s==1){let J=N.scale,lt=H[J];if(lt==null)return;let pt=v[J];if(W==0){let At=pt.range(n,pt.min,pt.max,J);pt.min=At[0],pt.max=At[1],dn=Gi(pt.min,t[0]),fn=Gi(pt.max,t[0]),fn-dn>1&&(t[0][dn]<pt.min&&dn++,t[0][fn]>pt.max&&fn--),N.min=oi[dn],N.max=oi[fn]}else N.show&&N.auto&&Zt(pt,lt,N,t[W],N.sorted);N.idxs[0]=dn,N.idxs[1]=fn}else if(W>0&&N.show&&N.auto){let[J,lt]=N.facets,pt=J.scale,At=lt.scale,[zt,Gt]=t[W],Wt=v[pt],pe=v[At];Wt!=null&&Zt(Wt,H[pt],J,zt,J.sorted),pe!=null&&Zt(pe,H[At],lt,Gt,lt.sorted),N.min=lt.min,N.max=lt.max}});for(let N in v){let W=v[N],J=H[N];if(W.from==null&&(J==null||J.min==null)){let lt=W.range(n,W.min==$e?null:W.min,W.max==-$e?null:W.max,N);W.min=lt[0],W.max=lt[1]}}}for(let N in v){let W=v[N];if(W.from!=null){let J=v[W.from];if(J.min==null)W.min=W.max=null;else{let lt=W.range(n,J.min,J.max,N);W.min=lt[0],W.max=lt[1]}}}let M={},P=!1;for(let N in v){let W=v[N],J=x[N];if(J.min!=W.min||J.max!=W.max){J.min=W.min,J.max=W.max;let lt=J.distr;J._min=lt==3?Ts(J.min):lt==4?df(J.min,J.asinh):lt==100?J.fwd(J.min):J.min,J._max=lt==3?Ts(J.max):lt==4?df(J.max,J.asinh):lt==100?J.fwd(J.max):J.max,M[N]=P=!0}}if(P){b.forEach((N,W)=>{s==2?W>0&&M.y&&(N._paths=null):M[N.scale]&&(N._paths=null)});for(let N in M)Et=!0,Dn("setScale",N);yt&&ht.left>=0&&(nt=mt=!0)}for(let N in H)H[N]=null}function qt(v){let M=vf(dn-1,0,ln-1),P=vf(fn+1,0,ln-1);for(;v[M]==null&&M>0;)M--;for(;v[P]==null&&P<ln-1;)P++;return[M,P]}function we(){if(ln>0){let v=b.some(M=>M._focus)&&kt!=Xt.alpha;v&&(u.globalAlpha=kt=Xt.alpha),b.forEach((M,P)=>{if(P>0&&M.show&&(rn(P,!1),rn(P,!0),M._paths==null)){let N=kt;kt!=M.alpha&&(u.globalAlpha=kt=M.alpha);let W=s==2?[0,t[P][0].length-1]:qt(t[P]);M._paths=M.paths(n,P,W[0],W[1]),kt!=N&&(u.globalAlpha=kt=N)}}),b.forEach((M,P)=>{if(P>0&&M.show){let N=kt;kt!=M.alpha&&(u.globalAlpha=kt=M.alpha),M._paths!=null&&ze(P,!1);{let W=M._paths!=null?M._paths.gaps:null,J=M.points.show(n,P,dn,fn,W),lt=M.points.filter(n,P,J,W);(J||lt)&&(M.points._paths=M.points.paths(n,P,dn,fn,lt),ze(P,!0))}kt!=N&&(u.globalAlpha=kt=N),Dn("drawSeries",P)}}),v&&(u.globalAlpha=kt=1)}}function rn(v,M){let P=M?b[v].points:b[v];P._stroke=P.stroke(n,v),P._fill=P.fill(n,v)}function ze(v,M){let P=M?b[v].points:b[v],{stroke:N,fill:W,clip:J,flags:lt,_stroke:pt=P._stroke,_fill:At=P._fill,_width:zt=P.width}=P._paths;zt=Xe(zt*Ne,3);let Gt=null,Wt=zt%2/2;M&&At==null&&(At=zt>0?"#fff":pt);let pe=P.pxAlign==1&&Wt>0;if(pe&&u.translate(Wt,Wt),!M){let De=R-zt/2,Ie=S-zt/2,Ee=X+zt,oe=dt+zt;Gt=new Path2D,Gt.rect(De,Ie,Ee,oe)}M?Vt(pt,zt,P.dash,P.cap,At,N,W,lt,J):Ge(v,pt,zt,P.dash,P.cap,At,N,W,lt,Gt,J),pe&&u.translate(-Wt,-Wt)}function Ge(v,M,P,N,W,J,lt,pt,At,zt,Gt){let Wt=!1;At!=0&&C.forEach((pe,De)=>{if(pe.series[0]==v){let Ie=b[pe.series[1]],Ee=t[pe.series[1]],oe=(Ie._paths||Ba).band;Js(oe)&&(oe=pe.dir==1?oe[0]:oe[1]);let jt,Qe=null;Ie.show&&oe&&yb(Ee,dn,fn)?(Qe=pe.fill(n,De)||J,jt=Ie._paths.clip):oe=null,Vt(M,P,N,W,Qe,lt,pt,At,zt,Gt,jt,oe),Wt=!0}}),Wt||Vt(M,P,N,W,J,lt,pt,At,zt,Gt)}let bn=Mo|Mf;function Vt(v,M,P,N,W,J,lt,pt,At,zt,Gt,Wt){It(v,M,P,N,W),(At||zt||Wt)&&(u.save(),At&&u.clip(At),zt&&u.clip(zt)),Wt?(pt&bn)==bn?(u.clip(Wt),Gt&&u.clip(Gt),Ae(W,lt),mn(v,J,M)):pt&Mf?(Ae(W,lt),u.clip(Wt),mn(v,J,M)):pt&Mo&&(u.save(),u.clip(Wt),Gt&&u.clip(Gt),Ae(W,lt),u.restore(),mn(v,J,M)):(Ae(W,lt),mn(v,J,M)),(At||zt||Wt)&&u.restore()}function mn(v,M,P){P>0&&(M instanceof Map?M.forEach((N,W)=>{u.strokeStyle=ro=W,u.stroke(N)}):M!=null&&v&&u.stroke(M))}function Ae(v,M){M instanceof Map?M.forEach((P,N)=>{u.fillStyle=Xs=N,u.fill(P)}):M!=null&&v&&u.fill(M)}function bs(v,M,P,N){let W=T[v],J;if(N<=0)J=[0,0];else{let lt=W._space=W.space(n,v,M,P,N),pt=W._incrs=W.incrs(n,v,M,P,N,lt);J=FS(M,P,pt,N,lt)}return W._found=J}function gn(v,M,P,N,W,J,lt,pt,At,zt){let Gt=lt%2/2;y==1&&u.translate(Gt,Gt),It(pt,lt,At,zt,pt),u.beginPath();let Wt,pe,De,Ie,Ee=W+(N==0||N==3?-J:J);P==0?(pe=W,Ie=Ee):(Wt=W,De=Ee);for(let oe=0;oe<v.length;oe++)M[oe]!=null&&(P==0?Wt=De=v[oe]:pe=Ie=v[oe],u.moveTo(Wt,pe),u.lineTo(De,Ie));u.stroke(),y==1&&u.translate(-Gt,-Gt)}function ao(v){let M=!0;return T.forEach((P,N)=>{if(!P.show)return;let W=x[P.scale];if(W.min==null){P._show&&(M=!1,P._show=!1,ve(!1));return}else P._show||(M=!1,P._show=!0,ve(!1));let J=P.side,lt=J%2,{min:pt,max:At}=W,[zt,Gt]=bs(N,pt,At,lt==0?O:St);if(Gt==0)return;let Wt=W.distr==2,pe=P._splits=P.splits(n,N,pt,At,zt,Gt,Wt),De=W.distr==2?pe.map(jt=>oi[jt]):pe,Ie=W.distr==2?oi[pe[1]]-oi[pe[0]]:zt,Ee=P._values=P.values(n,P.filter(n,De,N,Gt,Ie),N,Gt,Ie);P._rotate=J==2?P.rotate(n,Ee,N,Gt):0;let oe=P._size;P._size=Ri(P.size(n,Ee,N,v)),oe!=null&&P._size!=oe&&(M=!1)}),M}function is(v){let M=!0;return Ea.forEach((P,N)=>{let W=P(n,N,es,v);W!=Ui[N]&&(M=!1),Ui[N]=W}),M}function Ss(){for(let v=0;v<T.length;v++){let M=T[v];if(!M.show||!M._show)continue;let P=M.side,N=P%2,W,J,lt=M.stroke(n,v),pt=P==0||P==3?-1:1,[At,zt]=M._found;if(M.label!=null){let Kn=M.labelGap*pt,ci=Sn((M._lpos+Kn)*Ne);Ot(M.labelFont[0],lt,"center",P==2?"top":wg),u.save(),N==1?(W=J=0,u.translate(ci,Sn(S+dt/2)),u.rotate((P==3?-_c:_c)/2)):(W=Sn(R+X/2),J=ci);let wr=f0(M.label)?M.label(n,v,At,zt):M.label;u.fillText(wr,W,J),u.restore()}if(zt==0)continue;let Gt=x[M.scale],Wt=N==0?X:dt,pe=N==0?R:S,De=M._splits,Ie=Gt.distr==2?De.map(Kn=>oi[Kn]):De,Ee=Gt.distr==2?oi[De[1]]-oi[De[0]]:At,oe=M.ticks,jt=M.border,Qe=oe.show?oe.size:0,hn=Sn(Qe*Ne),Nn=Sn((M.alignTo==2?M._size-Qe-M.gap:M.gap)*Ne),Ve=M._rotate*-_c/180,un=m(M._pos*Ne),ai=(hn+Nn)*pt,Zn=un+ai;J=N==0?Zn:0,W=N==1?Zn:0;let Ti=M.font[0],Fi=M.align==1?yo:M.align==2?cf:Ve>0?yo:Ve<0?cf:N==0?"center":P==3?cf:yo,os=Ve||N==1?"middle":P==2?"top":wg;Ot(Ti,lt,Fi,os);let li=M.font[1]*M.lineGap,Ei=De.map(Kn=>m(a(Kn,Gt,Wt,pe))),Bi=M._values;for(let Kn=0;Kn<Bi.length;Kn++){let ci=Bi[Kn];if(ci!=null){N==0?W=Ei[Kn]:J=Ei[Kn],ci=""+ci;let wr=ci.indexOf(`
`)==-1?[ci]:ci.split(/\n/gm);for(let Jn=0;Jn<wr.length;Jn++){let xg=wr[Jn];Ve?(u.save(),u.translate(W,J+Jn*li),u.rotate(Ve),u.fillText(xg,0,0),u.restore()):u.fillText(xg,W,J+Jn*li)}}}oe.show&&gn(Ei,oe.filter(n,Ie,v,zt,Ee),N,P,un,hn,Xe(oe.width*Ne,3),oe.stroke(n,v),oe.dash,oe.cap);let as=M.grid;as.show&&gn(Ei,as.filter(n,Ie,v,zt,Ee),N,N==0?2:1,N==0?S:R,N==0?dt:X,Xe(as.width*Ne,3),as.stroke(n,v),as.dash,as.cap),jt.show&&gn([un],[1],N==0?1:0,N==0?1:2,N==1?S:R,N==1?dt:X,Xe(jt.width*Ne,3),jt.stroke(n,v),jt.dash,jt.cap)}Dn("drawAxes")}function ve(v){b.forEach((M,P)=>{P>0&&(M._paths=null,v&&(s==1?(M.min=null,M.max=null):M.facets.forEach(N=>{N.min=null,N.max=null})))})}let cn=!1,Yn=!1,He=[];function yn(){Yn=!1;for(let v=0;v<He.length;v++)Dn(...He[v]);He.length=0}function Hn(){cn||(Ib(eg),cn=!0)}function uc(v,M=!1){cn=!0,Yn=M,v(n),eg(),M&&He.length>0&&queueMicrotask(yn)}n.batch=uc;function eg(){if(at&&(Me(),at=!1),Et&&(Rt(),Et=!1),Mt){if(tn(f,yo,$t),tn(f,"top",he),tn(f,ka,O),tn(f,Oa,St),tn(p,yo,$t),tn(p,"top",he),tn(p,ka,O),tn(p,Oa,St),tn(d,ka,de),tn(d,Oa,xe),h.width=Sn(de*Ne),h.height=Sn(xe*Ne),T.forEach(({_el:v,_show:M,_size:P,_pos:N,side:W})=>{if(v!=null)if(M){let J=W===3||W===0?P:0,lt=W%2==1;tn(v,lt?"left":"top",N-J),tn(v,lt?"width":"height",P),tn(v,lt?"top":"left",lt?he:$t),tn(v,lt?"height":"width",lt?St:O),_f(v,Ar)}else hi(v,Ar)}),ro=Xs=oo=B=j=Y=Z=Pt=w=null,kt=1,Ia(!0),$t!=Tt||he!=Ue||O!=Yt||St!=te){ve(!1);let v=O/Yt,M=St/te;if(yt&&!nt&&ht.left>=0){ht.left*=v,ht.top*=M,lo&&ls(lo,Sn(ht.left),0,O,St),co&&ls(co,0,Sn(ht.top),O,St);for(let P=0;P<_e.length;P++){let N=_e[P];N!=null&&(Ke[P]*=v,qn[P]*=M,ls(N,Ri(Ke[P]),Ri(qn[P]),O,St))}}if(je.show&&!st&&je.left>=0&&je.width>0){je.left*=v,je.width*=v,je.top*=M,je.height*=M;for(let P in ef)tn(fo,P,je[P])}Tt=$t,Ue=he,Yt=O,te=St}Dn("setSize"),Mt=!1}de>0&&xe>0&&(u.clearRect(0,0,h.width,h.height),Dn("drawClear"),E.forEach(v=>v()),Dn("draw")),je.show&&st&&(dc(je),st=!1),yt&&nt&&(Mr(null,!0,!1),nt=!1),ft.show&&ft.live&&mt&&(Qd(),mt=!1),l||(l=!0,n.status=1,Dn("ready")),$s=!1,cn=!1}n.redraw=(v,M)=>{Et=M||!1,v!==!1?Ys(A,I.min,I.max):Hn()};function Kd(v,M){let P=x[v];if(P.from==null){if(ln==0){let N=P.range(n,M.min,M.max,v);M.min=N[0],M.max=N[1]}if(M.min>M.max){let N=M.min;M.min=M.max,M.max=N}if(ln>1&&M.min!=null&&M.max!=null&&M.max-M.min<1e-16)return;v==A&&P.distr==2&&ln>0&&(M.min=Gi(M.min,t[0]),M.max=Gi(M.max,t[0]),M.min==M.max&&M.max++),H[v]=M,at=!0,Hn()}}n.setScale=Kd;let Jd,jd,lo,co,ng,ig,ho,uo,sg,rg,Je,sn,qs=!1,Bn=ht.drag,In=Bn.x,Ln=Bn.y;yt&&(ht.x&&(Jd=Ci(eb,p)),ht.y&&(jd=Ci(nb,p)),I.ori==0?(lo=Jd,co=jd):(lo=jd,co=Jd),Je=ht.left,sn=ht.top);let je=n.select=xn({show:!0,over:!0,left:0,width:0,top:0,height:0},i.select),fo=je.show?Ci(tb,je.over?p:f):null;function dc(v,M){if(je.show){for(let P in v)je[P]=v[P],P in ef&&tn(fo,P,v[P]);M!==!1&&Dn("setSelect")}}n.setSelect=dc;function Dv(v){if(b[v].show)tt&&_f(se[v],Ar);else if(tt&&hi(se[v],Ar),yt){let P=Nt?_e[0]:_e[v];P!=null&&ls(P,-10,-10,O,St)}}function Ys(v,M,P){Kd(v,{min:M,max:P})}function ss(v,M,P,N){M.focus!=null&&Fv(v),M.show!=null&&b.forEach((W,J)=>{J>0&&(v==J||v==null)&&(W.show=M.show,Dv(J),s==2?(Ys(W.facets[0].scale,null,null),Ys(W.facets[1].scale,null,null)):Ys(W.scale,null,null),Hn())}),P!==!1&&Dn("setSeries",v,M),N&&La("setSeries",n,v,M)}n.setSeries=ss;function Nv(v,M){xn(C[v],M)}function kv(v,M){v.fill=Ce(v.fill||null),v.dir=Le(v.dir,-1),M=M??C.length,C.splice(M,0,v)}function Ov(v){v==null?C.length=0:C.splice(v,1)}n.addBand=kv,n.setBand=Nv,n.delBand=Ov;function Uv(v,M){b[v].alpha=M,yt&&_e[v]!=null&&(_e[v].style.opacity=M),tt&&se[v]&&(se[v].style.opacity=M)}let Ms,Zs,Sr,po={focus:!0};function Fv(v){if(v!=Sr){let M=v==null,P=Xt.alpha!=1;b.forEach((N,W)=>{if(s==1||W>0){let J=M||W==0||W==v;N._focus=M?null:J,P&&Uv(W,J?1:Xt.alpha)}}),Sr=v,P&&Hn()}}tt&&le&&Bt(Cg,Lt,v=>{ht._lock||(ae(v),Sr!=null&&ss(null,po,!0,_n.setSeries))});function rs(v,M,P){let N=x[M];P&&(v=v/Ne-(N.ori==1?he:$t));let W=O;N.ori==1&&(W=St,v=W-v),N.dir==-1&&(v=W-v);let J=N._min,lt=N._max,pt=v/W,At=J+(lt-J)*pt,zt=N.distr;return zt==3?vo(10,At):zt==4?xb(At,N.asinh):zt==100?N.bwd(At):At}function Bv(v,M){let P=rs(v,A,M);return Gi(P,t[0],dn,fn)}n.valToIdx=v=>Gi(v,t[0]),n.posToIdx=Bv,n.posToVal=rs,n.valToPos=(v,M,P)=>x[M].ori==0?r(v,x[M],P?X:O,P?R:0):o(v,x[M],P?dt:St,P?S:0),n.setCursor=(v,M,P)=>{Je=v.left,sn=v.top,Mr(null,M,P)};function og(v,M){tn(fo,yo,je.left=v),tn(fo,ka,je.width=M)}function ag(v,M){tn(fo,"top",je.top=v),tn(fo,Oa,je.height=M)}let Ra=I.ori==0?og:ag,Pa=I.ori==1?og:ag;function zv(){if(tt&&ft.live)for(let v=s==2?1:0;v<b.length;v++){if(v==0&&ie)continue;let M=ft.values[v],P=0;for(let N in M)Kt[v][P++].firstChild.nodeValue=M[N]}}function Qd(v,M){if(v!=null&&(v.idxs?v.idxs.forEach((P,N)=>{et[N]=P}):Mb(v.idx)||et.fill(v.idx),ft.idx=et[0]),tt&&ft.live){for(let P=0;P<b.length;P++)(P>0||s==1&&!ie)&&Gv(P,et[P]);zv()}mt=!1,M!==!1&&Dn("setLegend")}n.setLegend=Qd;function Gv(v,M){let P=b[v],N=v==0&&V==2?oi:t[v],W;ie?W=P.values(n,v,M)??ot:(W=P.value(n,M==null?null:N[M],v,M),W=W==null?ot:{_:W}),ft.values[v]=W}function Mr(v,M,P){sg=Je,rg=sn,[Je,sn]=ht.move(n,Je,sn),ht.left=Je,ht.top=sn,yt&&(lo&&ls(lo,Sn(Je),0,O,St),co&&ls(co,0,Sn(sn),O,St));let N,W=dn>fn;Ms=$e,Zs=null;let J=I.ori==0?O:St,lt=I.ori==1?O:St;if(Je<0||ln==0||W){N=ht.idx=null;for(let pt=0;pt<b.length;pt++){let At=_e[pt];At!=null&&ls(At,-10,-10,O,St)}le&&ss(null,po,!0,v==null&&_n.setSeries),ft.live&&(et.fill(N),mt=!0)}else{let pt,At,zt;s==1&&(pt=I.ori==0?Je:sn,At=rs(pt,A),N=ht.idx=Gi(At,t[0],dn,fn),zt=$(t[0][N],I,J,0));let Gt=-10,Wt=-10,pe=0,De=0,Ie=!0,Ee="",oe="";for(let jt=s==2?1:0;jt<b.length;jt++){let Qe=b[jt],hn=et[jt],Nn=hn==null?null:s==1?t[jt][hn]:t[jt][1][hn],Ve=ht.dataIdx(n,jt,N,At),un=Ve==null?null:s==1?t[jt][Ve]:t[jt][1][Ve];if(mt=mt||un!=Nn||Ve!=hn,et[jt]=Ve,jt>0&&Qe.show){let ai=Ve==null?-10:Ve==N?zt:$(s==1?t[0][Ve]:t[jt][0][Ve],I,J,0),Zn=un==null?-10:D(un,s==1?x[Qe.scale]:x[Qe.facets[1].scale],lt,0);if(le&&un!=null){let Ti=I.ori==1?Je:sn,Fi=Mn(Xt.dist(n,jt,Ve,Zn,Ti));if(Fi<Ms){let os=Xt.bias;if(os!=0){let li=rs(Ti,Qe.scale),Ei=un>=0?1:-1,Bi=li>=0?1:-1;Bi==Ei&&(Bi==1?os==1?un>=li:un<=li:os==1?un<=li:un>=li)&&(Ms=Fi,Zs=jt)}else Ms=Fi,Zs=jt}}if(mt||Nt){let Ti,Fi;I.ori==0?(Ti=ai,Fi=Zn):(Ti=Zn,Fi=ai);let os,li,Ei,Bi,as,Kn,ci=!0,wr=ut.bbox;if(wr!=null){ci=!1;let Jn=wr(n,jt);Ei=Jn.left,Bi=Jn.top,os=Jn.width,li=Jn.height}else Ei=Ti,Bi=Fi,os=li=ut.size(n,jt);if(Kn=ut.fill(n,jt),as=ut.stroke(n,jt),Nt)jt==Zs&&Ms<=Xt.prox&&(Gt=Ei,Wt=Bi,pe=os,De=li,Ie=ci,Ee=Kn,oe=as);else{let Jn=_e[jt];Jn!=null&&(Ke[jt]=Ei,qn[jt]=Bi,kg(Jn,os,li,ci),Dg(Jn,Kn,as),ls(Jn,Ri(Ei),Ri(Bi),O,St))}}}}if(Nt){let jt=Xt.prox,Qe=Sr==null?Ms<=jt:Ms>jt||Zs!=Sr;if(mt||Qe){let hn=_e[0];hn!=null&&(Ke[0]=Gt,qn[0]=Wt,kg(hn,pe,De,Ie),Dg(hn,Ee,oe),ls(hn,Ri(Gt),Ri(Wt),O,St))}}}if(je.show&&qs)if(v!=null){let[pt,At]=_n.scales,[zt,Gt]=_n.match,[Wt,pe]=v.cursor.sync.scales,De=v.cursor.drag;if(In=De._x,Ln=De._y,In||Ln){let{left:Ie,top:Ee,width:oe,height:jt}=v.select,Qe=v.scales[Wt].ori,hn=v.posToVal,Nn,Ve,un,ai,Zn,Ti=pt!=null&&zt(pt,Wt),Fi=At!=null&&Gt(At,pe);Ti&&In?(Qe==0?(Nn=Ie,Ve=oe):(Nn=Ee,Ve=jt),un=x[pt],ai=$(hn(Nn,Wt),un,J,0),Zn=$(hn(Nn+Ve,Wt),un,J,0),Ra(Hi(ai,Zn),Mn(Zn-ai))):Ra(0,J),Fi&&Ln?(Qe==1?(Nn=Ie,Ve=oe):(Nn=Ee,Ve=jt),un=x[At],ai=D(hn(Nn,pe),un,lt,0),Zn=D(hn(Nn+Ve,pe),un,lt,0),Pa(Hi(ai,Zn),Mn(Zn-ai))):Pa(0,lt)}else nf()}else{let pt=Mn(sg-ng),At=Mn(rg-ig);if(I.ori==1){let pe=pt;pt=At,At=pe}In=Bn.x&&pt>=Bn.dist,Ln=Bn.y&&At>=Bn.dist;let zt=Bn.uni;zt!=null?In&&Ln&&(In=pt>=zt,Ln=At>=zt,!In&&!Ln&&(At>pt?Ln=!0:In=!0)):Bn.x&&Bn.y&&(In||Ln)&&(In=Ln=!0);let Gt,Wt;In&&(I.ori==0?(Gt=ho,Wt=Je):(Gt=uo,Wt=sn),Ra(Hi(Gt,Wt),Mn(Wt-Gt)),Ln||Pa(0,lt)),Ln&&(I.ori==1?(Gt=ho,Wt=Je):(Gt=uo,Wt=sn),Pa(Hi(Gt,Wt),Mn(Wt-Gt)),In||Ra(0,J)),!In&&!Ln&&(Ra(0,0),Pa(0,0))}if(Bn._x=In,Bn._y=Ln,v==null){if(P){if(_g!=null){let[pt,At]=_n.scales;_n.values[0]=pt!=null?rs(I.ori==0?Je:sn,pt):null,_n.values[1]=At!=null?rs(I.ori==1?Je:sn,At):null}La(hf,n,Je,sn,O,St,N)}if(le){let pt=P&&_n.setSeries,At=Xt.prox;Sr==null?Ms<=At&&ss(Zs,po,!0,pt):Ms>At?ss(null,po,!0,pt):Zs!=Sr&&ss(Zs,po,!0,pt)}}mt&&(ft.idx=N,Qd()),M!==!1&&Dn("setCursor")}let Ks=null;Object.defineProperty(n,"rect",{get(){return Ks==null&&Ia(!1),Ks}});function Ia(v=!1){v?Ks=null:(Ks=p.getBoundingClientRect(),Dn("syncRect",Ks))}function lg(v,M,P,N,W,J,lt){ht._lock||qs&&v!=null&&v.movementX==0&&v.movementY==0||(tf(v,M,P,N,W,J,lt,!1,v!=null),v!=null?Mr(null,!0,!0):Mr(M,!0,!1))}function tf(v,M,P,N,W,J,lt,pt,At){if(Ks==null&&Ia(!1),ae(v),v!=null)P=v.clientX-Ks.left,N=v.clientY-Ks.top;else{if(P<0||N<0){Je=-10,sn=-10;return}let[zt,Gt]=_n.scales,Wt=M.cursor.sync,[pe,De]=Wt.values,[Ie,Ee]=Wt.scales,[oe,jt]=_n.match,Qe=M.axes[0].side%2==1,hn=I.ori==0?O:St,Nn=I.ori==1?O:St,Ve=Qe?J:W,un=Qe?W:J,ai=Qe?N:P,Zn=Qe?P:N;if(Ie!=null?P=oe(zt,Ie)?a(pe,x[zt],hn,0):-10:P=hn*(ai/Ve),Ee!=null?N=jt(Gt,Ee)?a(De,x[Gt],Nn,0):-10:N=Nn*(Zn/un),I.ori==1){let Ti=P;P=N,N=Ti}}At&&(M==null||M.cursor.event.type==hf)&&((P<=1||P>=O-1)&&(P=Tr(P,O)),(N<=1||N>=St-1)&&(N=Tr(N,St))),pt?(ng=P,ig=N,[ho,uo]=ht.move(n,P,N)):(Je=P,sn=N)}let ef={width:0,height:0,left:0,top:0};function nf(){dc(ef,!1)}let cg,hg,ug,dg;function fg(v,M,P,N,W,J,lt){qs=!0,In=Ln=Bn._x=Bn._y=!1,tf(v,M,P,N,W,J,lt,!0,!1),v!=null&&(Bt(uf,gf,pg,!1),La(Eg,n,ho,uo,O,St,null));let{left:pt,top:At,width:zt,height:Gt}=je;cg=pt,hg=At,ug=zt,dg=Gt}function pg(v,M,P,N,W,J,lt){qs=Bn._x=Bn._y=!1,tf(v,M,P,N,W,J,lt,!1,!0);let{left:pt,top:At,width:zt,height:Gt}=je,Wt=zt>0||Gt>0,pe=cg!=pt||hg!=At||ug!=zt||dg!=Gt;if(Wt&&pe&&dc(je),Bn.setScale&&Wt&&pe){let De=pt,Ie=zt,Ee=At,oe=Gt;if(I.ori==1&&(De=At,Ie=Gt,Ee=pt,oe=zt),In&&Ys(A,rs(De,A),rs(De+Ie,A)),Ln)for(let jt in x){let Qe=x[jt];jt!=A&&Qe.from==null&&Qe.min!=$e&&Ys(jt,rs(Ee+oe,jt),rs(Ee,jt))}nf()}else ht.lock&&(ht._lock=!ht._lock,Mr(M,!0,v!=null));v!=null&&(me(uf,gf),La(uf,n,Je,sn,O,St,null))}function Hv(v,M,P,N,W,J,lt){if(ht._lock)return;ae(v);let pt=qs;if(qs){let At=!0,zt=!0,Gt=10,Wt,pe;I.ori==0?(Wt=In,pe=Ln):(Wt=Ln,pe=In),Wt&&pe&&(At=Je<=Gt||Je>=O-Gt,zt=sn<=Gt||sn>=St-Gt),Wt&&At&&(Je=Je<ho?0:O),pe&&zt&&(sn=sn<uo?0:St),Mr(null,!0,!0),qs=!1}Je=-10,sn=-10,et.fill(null),Mr(null,!0,!0),pt&&(qs=pt)}function mg(v,M,P,N,W,J,lt){ht._lock||(ae(v),Ca(),nf(),v!=null&&La(Rg,n,Je,sn,O,St,null))}function gg(){T.forEach(BS),U(n.width,n.height,!0)}Cr(xc,xo,gg);let mo={};mo.mousedown=fg,mo.mousemove=lg,mo.mouseup=pg,mo.dblclick=mg,mo.setSeries=(v,M,P,N)=>{let W=_n.match[2];P=W(n,M,P),P!=-1&&ss(P,N,!0,!1)},yt&&(Bt(Eg,p,fg),Bt(hf,p,lg),Bt(Ag,p,v=>{ae(v),Ia(!1)}),Bt(Cg,p,Hv),Bt(Rg,p,mg),wf.add(n),n.syncRect=Ia);let fc=n.hooks=i.hooks||{};function Dn(v,M,P){Yn?He.push([v,M,P]):v in fc&&fc[v].forEach(N=>{N.call(null,n,M,P)})}(i.plugins||[]).forEach(v=>{for(let M in v.hooks)fc[M]=(fc[M]||[]).concat(v.hooks[M])});let yg=(v,M,P)=>P,_n=xn({key:null,setSeries:!1,filters:{pub:zg,sub:zg},scales:[A,b[1]?b[1].scale:null],match:[Gg,Gg,yg],values:[null,null]},ht.sync);_n.match.length==2&&_n.match.push(yg),ht.sync=_n;let _g=_n.key,sf=U0(_g);function La(v,M,P,N,W,J,lt){_n.filters.pub(v,M,P,N,W,J,lt)&&sf.pub(v,M,P,N,W,J,lt)}sf.sub(n);function Vv(v,M,P,N,W,J,lt){_n.filters.sub(v,M,P,N,W,J,lt)&&mo[v](null,M,P,N,W,J,lt)}n.pub=Vv;function Wv(){sf.unsub(n),wf.delete(n),ee.clear(),xf(xc,xo,gg),c.remove(),Lt?.remove(),Dn("destroy")}n.destroy=Wv;function rf(){Dn("init",i,t),Aa(t||i.data,!1),H[A]?Kd(A,H[A]):Ca(),st=je.show&&(je.width>0||je.height>0),nt=mt=!0,U(i.width,i.height)}return b.forEach(so),T.forEach(xs),e?e instanceof HTMLElement?(e.appendChild(c),rf()):e(n,rf):rf(),n}wn.assign=xn;wn.fmtNum=If;wn.rangeNum=vc;wn.rangeLog=Mc;wn.rangeAsinh=Rf;wn.orient=Pr;wn.pxRatio=Ne;wn.join=Pb;wn.fmtDate=Df,wn.tzDate=Gb;wn.sync=U0;{wn.addGap=MS,wn.clipGaps=Ec;let i=wn.paths={points:V0};i.linear=$0,i.stepped=ES,i.bars=AS,i.spline=RS}var zS=["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"];function Pc(i,t){return(i.filter(({from:e})=>e<=t).at(-1)??i[0]).offset}function Ic(i,t){return Math.floor((t+Pc(i,t))/86400)}function zf(i){return i[0].isUndated?1:Ic(i,0)}function Z0(i,t,e,n){let[,s,r,o,a=0]=/^(?:(\d{4}-\d\d-\d\d)[T ])?(\d+):([0-5]\d)(?::([0-5]\d))?$/.exec(t.trim())??[],l=3600*Number(r)+60*Number(o)+Number(a),c=Math.max(Ic(i,e),zf(i));return(s!==void 0?[Date.parse(s)/1e3/86400]:l>=86400?[zf(i)]:[c,c+1,c-1]).flatMap(u=>i.map(({offset:d})=>({offset:d,at:u*86400+l-d}))).find(({offset:u,at:d})=>d>=0&&d<=n&&Pc(i,d)===u)?.at??null}function Gf(i,t){return new Date(Math.floor(t+Pc(i,t)+1e-6)*1e3)}function K0(i,t){return Gf(i,t).toISOString().slice(i[0].isUndated?11:0,16).replace("T"," ")}function Lc(i,t){let e=Gf(i,t);return i[0].isUndated?`day ${Ic(i,t)}`:`${e.getUTCDate()} ${zS[e.getUTCMonth()]}`}function Dc(i,t){return Ic(i,t)>zf(i)}function J0(i,t,e=0){let n=10**e,s=Math.floor((t+Pc(i,t)%1)*n+1e-6)%n;return Gf(i,t).toISOString().slice(11,19)+(e===0?"":`.${String(s).padStart(e,"0")}`)}function j0(i){let[t]=[...i].sort((n,s)=>(s?.length??0)-(n?.length??0)),e=n=>n?.every(({from:s,offset:r},o)=>s===t[o].from&&r===t[o].offset);return i.every(e)?t:void 0}var GS=1e10,Qs=60,Nc=3600,Ga=86400;function HS(i){return i>=1?0:Math.min(Math.ceil(-Math.log10(i)),6)}function Tn(i,t=1,e){if(!Number.isFinite(i))return"never";let n=HS(t);if(e!==void 0&&i<GS){let c=J0(e,Math.max(i,0),n).slice(0,t>=60?5:void 0);return Dc(e,i)?`${Lc(e,i)} ${c}`:c}let s=10**n,r=Math.floor(Math.max(i,0)*s+1e-6)/s;if(r<Qs)return`${r.toFixed(n)} s`;let o=r<2*Ga?0:Math.floor(r/Ga),a=[[o,Ga,"d"],[Math.floor(r/Nc)-24*o,Nc,"h"],[Math.floor(r/Qs)%60,Qs,"min"],[r%Qs,1,"s"]],l=a.findIndex(([,c])=>c===1||c===Qs&&t>=Qs||i%c===0&&(c<Ga||o>0));return a.slice(a.findIndex(([c])=>c>0),l+1).map(([c,h,u],d)=>{let f=h===1?n:0;return`${c.toFixed(f).padStart(d===0?1:f===0?2:f+3,"0")} ${u}`}).join(" ")}function kn(i){return i<0?`-${kn(-i)}`:i===0?"0 s":i<.001?`${ye(i*1e6)} \xB5s`:i<1?`${ye(i*1e3)} ms`:i<Qs-.005?`${ye(i)} s`:i<Nc-.5?Hf(i,60,"min","s"):i<2*Ga?Hf(i/Qs,60,"h","min"):Hf(i/Nc,24,"d","h")}function Hf(i,t,e,n){let[s,r]=[Math.floor(Math.round(i)/t),Math.round(i)%t];return r===0?`${s} ${e}`:`${s} ${e} ${String(r).padStart(2,"0")} ${n}`}function ye(i){let t=Math.abs(i);if(t>=1e15||t>0&&t<.001)return i.toExponential(t<1?2:3).replace(/\.?0+e/,"e");let e=t>=1e3?0:t>=100?1:t>=10?2:3,[n,s]=String(Number(i.toFixed(e))).split(".");return n.replace(/\B(?=(\d{3})+$)/g,",")+(s===void 0?"":`.${s}`)}function tr(i,t){return`${ye(i)} ${t}${i===1?"":"s"}`}var Ha=new Map;function ge(i){let t=Ha.get(i);return t===void 0&&(t=getComputedStyle(document.documentElement).getPropertyValue(i).trim(),Ha.set(i,t)),t}var Vf=["--blue","--orange","--green","--pink","--sky","--red","--yellow"];function Q0(i){let t=()=>{Ha.clear(),i()};matchMedia("(prefers-color-scheme: dark)").addEventListener("change",t),new MutationObserver(t).observe(document.documentElement,{attributeFilter:["data-theme"]});let e=VS();e!==null&&(document.documentElement.dataset.theme=e)}function ty(i){let{style:t}=document.documentElement;t.colorScheme="light",Ha.clear();try{i()}finally{t.colorScheme="",Ha.clear()}}function Wf(){let i=document.documentElement.style.colorScheme||document.documentElement.dataset.theme;return i===void 0?matchMedia("(prefers-color-scheme: dark)").matches:i==="dark"}function ey(){let i=Wf()?"light":"dark";document.documentElement.dataset.theme=i;try{localStorage.setItem("theme",i)}catch{}}function VS(){try{return localStorage.getItem("theme")}catch{return null}}var Ao=60,Va=3600,Ir=86400,Ii=22,$f=[1,2,5,10,15,30,Ao,2*Ao,5*Ao,10*Ao,15*Ao,30*Ao,Va,2*Va,3*Va,6*Va,12*Va,Ir,2*Ir,7*Ir,14*Ir,28*Ir];function WS(i,t){let e=i/Math.max(t,1);if(e>1)return $f.find(s=>s>=e)??28*Ir*Math.ceil(e/(28*Ir));let n=10**Math.floor(Math.log10(e));return n*([1,2,5,10].find(s=>s*n>=e*(1-1e-9))??10)}function $S(i,t,e,n){let s=n??[{from:i,offset:0}],r=[];for(let[o,a]of s.entries()){let l=a.offset%Math.max(e,1),c=s[o+1]?.from??1/0,h=Math.ceil((Math.max(i,a.from)+l)/e-1e-9);for(;h*e-l<=t&&h*e-l<c;h++)r.push(h*e-l)}return r}function XS(i,t,e){if(e!==void 0){let n=Tn(i,t,e).replace(/.* /,"");return n==="00:00"?Lc(e,i):n}return Tn(i,t)}var Pi=class{constructor(t,e,n,s){this.from=t;this.to=e;this.left=n;this.width=s}from;to;left;width;x(t){return this.left+(t-this.from)/(this.to-this.from)*this.width}time(t){return this.from+(t-this.left)/this.width*(this.to-this.from)}place(t,e){let n=this.x(e);t.hidden=!(n>=this.left-1&&n<=this.left+this.width+1),t.style.transform=`translateX(${t.hidden?0:n.toFixed(1)}px)`}};function kc(i,[t,e]){let n=getComputedStyle(i),[s,r]=["--time-left","--time-right"].map(o=>parseFloat(n.getPropertyValue(o)));return new Pi(t,e,s,Math.max(i.clientWidth-s-r,1))}function Xf({from:i,to:t,width:e},n){let s=WS(t-i,Math.max(e/90,Math.min(e/70,4)));return{times:$S(i,t,s,n),step:s}}function er(i,t,e,n){let{times:s,step:r}=Xf(t,n);return i.font="11px system-ui, sans-serif",i.textBaseline="middle",i.fillStyle=ge("--faint"),s.map(o=>{let a=Math.round(t.x(o)),l=XS(o,r,n),c=i.measureText(l).width,h=t.left+t.width;return i.textAlign="left",i.fillText(l,Math.max(Math.min(a-c/2,h-c-2),t.left),e/2),a})}function k(i,t={},...e){let n=document.createElement(i);for(let[s,r]of Object.entries(t))typeof r=="function"?n.addEventListener(s,r):r!==!1&&r!==null&&n.setAttribute(s,r===!0?"":String(r));return n.append(...e),n}function ke(i,t,e={}){return k("button",{type:"button",click:t,...e},i)}function Lr(i,t,e){let n=devicePixelRatio||1;(i.width!==Math.round(t*n)||i.height!==Math.round(e*n))&&(i.width=Math.round(t*n),i.height=Math.round(e*n),i.style.width=`${t}px`,i.style.height=`${e}px`);let s=i.getContext("2d");return s.setTransform(n,0,0,n,0,0),s.clearRect(0,0,t,e),s}var ny=new WeakMap;function Li(i,t){let e=ny.get(i)!==t;return e&&(i.textContent=t,ny.set(i,t)),e}var Wa={name:"work",light:"#0072b2",dark:"#3a9fe0",role:"work",pattern:"solid"},qS={name:"down",light:"#d55e00",dark:"#ff7a33",role:"down",pattern:"hatched"},qf={name:"gone",light:"#bfc4cb",dark:"#565d67",role:"down",pattern:"hatched"},nr=6;function iy(i){let t=new TextDecoder().decode(i.column("activity.looks"));return t===""?i.header.barKinds.map(e=>e==="down"?qS:Wa):JSON.parse(t)}function Oc(i){i.putImageData(i.getImageData(0,0,i.canvas.width,i.canvas.height),0,0)}var Co=class{constructor(t,e=[]){this.context=t;e.forEach(n=>this.of(n))}context;made=new Map;theme=Wf()?"dark":"light";of(t){let e=t.name||t.light,n=this.made.get(e);if(n===void 0){let s=t[this.theme],[r,o,a]=[1,3,5].map(l=>parseInt(s.slice(l,l+2),16));n={fill:t.pattern==="solid"?s:this.patternOf(t.pattern,s),ink:.3*r+.59*o+.11*a>125?"#101317":"#ffffff"},this.made.set(e,n)}return n}patternOf(t,e){let n=k("canvas",{width:nr,height:nr}),s=n.getContext("2d");if(s.fillStyle=s.strokeStyle=e,t==="dotted")s.fillRect(0,0,nr,nr),s.fillStyle=ge("--paper"),s.globalAlpha=.6,s.fillRect(2,2,2,2);else{s.lineWidth=1.6;for(let r of[-nr,0,nr])s.moveTo(r-1,nr+1),s.lineTo(r+nr+1,-1);s.stroke()}return this.context.createPattern(n,"repeat")}};var Ro=255,Uc=254,oy=250,ay=255,Yf=["agent","from","to","task","kind","activity"],sy=new WeakMap;function en(i){let t=sy.get(i);return t===void 0&&(t=YS(i),sy.set(i,t)),t}function Zf(i,t){let{role:e}=i.activities[i.activity[t]];return e==="work"||e==="waste"}function YS(i){let t=iy(i),e=Math.max(t.findIndex(({name:g})=>g===Wa.name),0),{agent:n,from:s,to:r,task:o,kind:a,activity:l}=KS(i,e),c=g=>g>=0,h=o.some(c)&&!i.column("bar.task").some(c),u=i.header.barKinds.indexOf("down"),d=new Set(l),f=i.ticks(i.header.end),{agentCount:p}=i,y={from:s,to:r,task:o,kind:a,activity:l,activities:t,used:t.filter((g,b)=>d.has(b)),first:new Uint32Array(p+1),lane:new Uint8Array(s.length),lanes:new Uint8Array(p).fill(1),reach:new Uint32Array(s.length),load:new Float64Array(p),failure:new Float64Array(p).fill(1/0),gone:jS(i),peak:new Uint32Array(p),highestPeak:0,hasStrips:!1},m=0;for(let g=0;g<p;g++){y.first[g]=m;let b=[],T=0;for(;m<s.length&&n[m]===g;m++)if(T=Math.max(T,r[m]),y.reach[m]=T,a[m]===u)y.lane[m]=Ro,y.failure[g]=Math.min(y.failure[g],s[m]);else if(t[l[m]].role==="closed")y.lane[m]=Ro;else if(h&&o[m]<0)y.lane[m]=Uc,y.hasStrips=!0;else{y.lane[m]=ZS(b,s[m],r[m]);let x=Math.max(Math.min(r[m],f)-s[m],0)*i.header.tick;y.load[g]+=Zf(y,m)?x:0}y.lanes[g]=Math.min(Math.max(b.length,1),oy),y.peak[g]=b.length,y.highestPeak=Math.max(y.highestPeak,b.length)}return y.first[p]=m,y}function ZS(i,t,e){let n=i.findIndex(r=>r<=t),s=n>=0?n:i.length;return i[s]=e,Math.min(s,oy-1)}function KS(i,t){let e=d=>i.column(d).length>0,n=Object.fromEntries(Yf.map(d=>[d,i.column(d==="activity"&&!e("bar.activity")?"bar.kind":`bar.${d}`)])),s=Object.fromEntries(Yf.map(d=>[d,d==="kind"?Array.from(i.column("state.from"),()=>ay):[...i.column(`state.${d}`)]])),r=new Uint8Array(i.taskCount);[n.task,s.task].forEach(d=>d.forEach(f=>f>=0&&(r[f]=1)));let o=Math.max(i.header.barKinds.indexOf("work"),0);for(let d=0;d<i.taskCount;d++)r[d]===0&&JS(i,d,(f,p,y)=>{let m={agent:f,from:p,to:y,task:d,kind:o,activity:t};Yf.forEach(g=>s[g].push(m[g]))});if(s.task.length===0)return n;let a=d=>[...n[d],...s[d]],[l,c]=[a("agent"),a("from")],h=l.map((d,f)=>f).sort((d,f)=>l[d]-l[f]||c[d]-c[f]||d-f),u=d=>h.map(f=>d[f]);return{agent:Int32Array.from(u(l)),from:Uint32Array.from(u(c)),to:Uint32Array.from(u(a("to"))),task:Int32Array.from(u(a("task"))),kind:Uint8Array.from(u(a("kind"))),activity:Uint8Array.from(u(a("activity")))}}function JS(i,t,e){let[n,s]=[i.column("change.time"),i.column("change.kind")],r=i.column("change.agent"),[o,a]=i.rows("change",t),[l,c]=[-1,0],h=u=>{l>=0&&e(l,c,u),l=-1};for(let u=o;u<a;u++){let d=i.header.changeKinds[s[u]],f=r[u]===l;d==="started"&&!f?(h(n[u]),[l,c]=[r[u],n[u]]):d!=="started"&&!(d==="awarded"&&f)&&h(n[u])}h(i.ticks(i.header.end))}function jS(i){let[t,e,n]=["first","time","value"].map(r=>i.column(`status.${r}`)),s=new Float64Array(i.agentCount).fill(1/0);for(let r=0;r+1<t.length;r++)for(let o=t[r+1]-1;o>=t[r]&&n[o]===3;o--)s[r]=e[o];return s}function Fc(i,t,e,n){let s=i.first[t],r=i.first[t+1];return[qe(i.reach,s,r,e-1)+1,qe(i.from,s,r,n)+1]}function ly(i,t,e,n){let[s,r]=[en(i),en(e)],o=2*Math.max(i.header.tick,e.header.tick),a=Math.min(i.header.end,e.header.end),[l,c]=[s.first[t+1],r.first[n+1]],h=({kind:f},p)=>{for(;f[p]===ay;)p++;return p},[u,d]=[h(s,s.first[t]),h(r,r.first[n])];for(;u<l||d<c;u=h(s,u+1),d=h(r,d+1)){let f=u<l?i.seconds(s.from[u]):1/0,p=d<c?e.seconds(r.from[d]):1/0;if(Math.min(f,p)>=a)return 1/0;if(!(Math.abs(f-p)<=o&&ry(i,s,u)===ry(e,r,d)))return Math.min(f,p);let m=Math.min(i.seconds(s.to[u]),a),g=Math.min(e.seconds(r.to[d]),a);if(Math.abs(m-g)>o)return Math.min(m,g)}return 1/0}function ry(i,t,e){return`${i.header.barKinds[t.kind[e]]} ${i.header.tasks[t.task[e]]??""}`}function Bc(i,t,e){let n=new Map,s=0,r=o=>o.clientX-i.getBoundingClientRect().left;i.addEventListener("pointerdown",o=>{o.button===0&&r(o)>=e.scale().left&&!(o.target instanceof HTMLButtonElement)&&(i.setPointerCapture(o.pointerId),n.set(o.pointerId,{x:r(o),y:o.clientY,time:e.scale().time(r(o))}),s=n.size>1?1/0:0)}),i.addEventListener("pointermove",o=>{let a=n.get(o.pointerId);if(e.hover(a===void 0?o:null),a===void 0)return;let[l,c]=[r(o),o.clientY];s+=Math.hypot(l-a.x,c-a.y),o.pointerType==="mouse"&&e.scroll(c-a.y),[a.x,a.y]=[l,c];let{from:h,to:u,left:d,width:f}=e.scale(),p=[...n.values()].find(g=>g!==a),y=p===void 0?0:(a.time-p.time)/(a.x-p.x),m=y>0&&y<1/0?y:(u-h)/f;s>6&&t.zoom(a.time-(l-d)*m,a.time+(d+f-l)*m)}),i.addEventListener("pointerup",o=>{n.delete(o.pointerId)&&s<=6&&e.tap(o)}),i.addEventListener("pointercancel",o=>n.delete(o.pointerId)),i.addEventListener("pointerleave",()=>e.hover(null)),i.addEventListener("dblclick",()=>t.resetZoom()),i.addEventListener("wheel",o=>{let a=e.scale(),{from:l,to:c,left:h,width:u}=a;if(!(r(o)<h||o.shiftKey&&o.deltaX===0))if(o.preventDefault(),Math.abs(o.deltaX)>Math.abs(o.deltaY)){let d=o.deltaX/u*(c-l);t.zoom(l+d,c+d)}else{let d=a.time(r(o)),f=Math.exp(Math.min(Math.max(o.deltaY,-100),100)*.003);t.zoom(d-(d-l)*f,d+(c-d)*f)}},{passive:!1})}var QS=new Set(["seconds","bytes","percent","km","metres","m","joules","kj","wh","hours"]),tM={p50:"median",p95:"95 %",p99:"99 %",max:"max",min:"min",mean:"mean"};function Dr(i){let t=i.split("."),e=t.length>1?tM[t.at(-1)]:void 0;e!==void 0&&t.pop(),t.length>1&&QS.has(t.at(-1))&&t.pop();let n=t.join(" ").replace(/ per second$/,"");return e===void 0?n:`${n}, ${e}`}function On(i,t){if(i==null||!Number.isFinite(i))return"\u2013";switch(t){case"s":return kn(i);case"h":return kn(3600*i);case"1":return`${ye(100*i)} %`;case"B":return hy(i,["B","kB","MB","GB","TB"]);case null:case"":return ye(i);default:return`${ye(i)} ${t}`}}function cy(i,t,e){return t==="s"&&i>=60&&e%60!==0?Tn(i,e):t==="s"||t==="1"||t==="B"?On(i,t):Math.abs(i)>=1e4?hy(i,["","k","M","G","T"]).replace(" ",""):i.toLocaleString("en-US",{maximumSignificantDigits:6})}function hy(i,t){let e=0,n=i;for(;Math.abs(n)>=1e3&&e<t.length-1;)n/=1e3,e++;return`${ye(n)} ${t[e]}`}var eM=4,nM=[/^learning\.return\.mean/,/rmse.*mean|accuracy$|\.error|disagreement|order\.phi\.corr$/,/loss$/,/^tasks\.success\.rate$/,/tardiness\.total/,/first\.token.*p95/,/^objective|^best\.known\.gap/,/^energy/,/^cost\.(total|usd)|^worth|profit/,/deadline\.misses/,/distance/,/makespan/,/utilisation/,/rounds|exchanges/],uy=/^(failures|kernel|negotiation|network|tasks)\./,dy=new WeakMap;function $a(i){let t=dy.get(i);if(t===void 0){let{figures:e,metrics:n}=i.header;t=new Map;for(let{label:s,unit:r,times:o,values:a}of e){let l=n.find(({column:h})=>h===a),c=l?.name??s;t.set(c,{name:c,title:s,unit:r,times:i.column(o),values:i.column(a),isFigure:!0,isCount:l===void 0})}for(let{name:s,unit:r,column:o}of n)t.set(s,t.get(s)??{name:s,title:Dr(s),unit:r,times:i.column("curve.time"),values:i.column(o),isFigure:!1,isCount:!1});dy.set(i,t)}return t}function fy(i){let t=[...$a(i).values()].filter(({values:o})=>{let a=o.filter(Number.isFinite);return a.some(l=>l!==a[0])}),e=t.map(({name:o})=>o),n=t.filter(({isFigure:o})=>o).map(({name:o})=>o),s=nM.flatMap(o=>e.find(a=>o.test(a))??[]),r=[...e].sort((o,a)=>Number(uy.test(o))-Number(uy.test(a)));return[...new Set([...n,...s,...r])].slice(0,Math.max(eM,n.length))}var Ye=["A","B"],py=new WeakMap;function fi(i,t){return i.header.agents[t]??`agent ${t+1}`}function my(i,{kind:t,index:e}){return t==="agent"?fi(i,e):i.header.tasks[e]??`task ${e}`}function zc(i,t){let e=py.get(i);return e===void 0&&(e=new Map,i.header.tasks.forEach((n,s)=>e.set(n,{kind:"task",index:s})),i.header.agents.forEach((n,s)=>e.set(n,{kind:"agent",index:s})),py.set(i,e)),e.get(t)??null}function Po(i,t,e){let n=e.kind==="agent"?i.header.agents:i.header.tasks,s=my(t,e);if(n[e.index]===s||n.length===0&&e.index<i.agentCount)return e.index;let r=zc(i,s);return r?.kind===e.kind?r.index:-1}function cs(i){let{selection:t}=i,e=t===null?void 0:i.runs[t.run];return t===null||e===void 0?null:{run:e,selection:t,name:my(e,t)}}var iM=12,sM=80,gy=58,rM=[...[-6,-5,-4,-3,-2,-1].flatMap(i=>[1,2,5].map(t=>t*10**i)),...$f],oM=[0,1,2,3,4,5,6,7].flatMap(i=>[1,2,5].map(t=>t*10**i)),aM=/^(learning\.|model\.(accuracy|loss))/;function yy(i){return i.header.metrics.some(({name:e})=>aM.test(e))||i.taskCount===0&&!en(i).load.some(e=>e>0)?"curves":"gantt"}var Gc=class{constructor(t){this.session=t;this.element=k("section",{class:"curves","aria-label":"Curves"},k("div",{class:"chart-head"},this.axis,this.choice,this.legend),this.empty,this.area,this.pointer,this.cursor),this.search.addEventListener("input",()=>this.filter()),this.choice.addEventListener("keydown",n=>n.key==="Escape"&&(this.choice.open=!1)),this.area.addEventListener("pointerdown",()=>this.choice.open=!1);let e=n=>n.clientX-this.element.getBoundingClientRect().left;Bc(this.sheet,t,{scale:()=>this.scale,tap:n=>t.seek(this.scale.time(e(n))),hover:n=>{this.pointed=n===null||e(n)<this.scale.left?null:this.scale.time(e(n)),this.showValues()},scroll:n=>this.area.scrollTop-=n})}session;element;search=k("input",{type:"search",placeholder:"Find a metric","aria-label":"Find a metric"});legend=k("p",{class:"strokes"},k("span",{class:"solid"},Ye[0]),k("span",{class:"dashed"},Ye[1]));list=k("ul",{class:"metric-list","aria-label":"Metrics"});choice=k("details",{class:"metric-choice",toggle:()=>this.showValues()},k("summary",{},"Metrics"),k("div",{},this.search,this.list));axis=k("canvas",{class:"time-axis","aria-hidden":"true"});sheet=k("div");area=k("div",{class:"charts"},this.sheet);cursor=k("div",{class:"now","aria-hidden":"true"});pointer=k("div",{class:"now pointed","aria-hidden":"true",hidden:!0});empty=k("p",{class:"empty",hidden:!0},"This run has no metrics over time yet.");chosen=[];isOwnChoice=!1;known=new Map;charts=[];options=[];listedFor="";arrangedFor="";scale=new Pi(0,1,0,1);pointed=null;update(t){t.has("runs")&&this.listMetrics(),(t.has("runs")||t.has("layout")||t.has("span"))&&this.arrange(),this.showValues()}listMetrics(){let{runs:t}=this.session;this.known=new Map(t.flatMap(n=>[...$a(n)])),this.empty.hidden=this.known.size>0,this.legend.hidden=t.length<2,this.chosen=this.isOwnChoice?this.chosen.filter(n=>this.known.has(n)):t.length>0?fy(t[0]):[];let e=[...this.known.keys()].join();e!==this.listedFor&&(this.listedFor=e,this.options=[...this.known.values()].map(({name:n,title:s})=>{let r=k("input",{type:"checkbox",change:()=>this.toggle(n)}),o=k("span",{class:"value"}),a=k("label",{},r,k("span",{class:"name"},s),o);return{name:n,box:r,value:o,item:k("li",{title:n},a)}}),this.list.replaceChildren(...this.options.map(({item:n})=>n)),this.filter())}filter(){let t=this.search.value.toLowerCase().split(/\s+/);for(let{name:e,item:n}of this.options){let s=`${e} ${this.known.get(e).title}`.toLowerCase();n.hidden=!t.every(r=>s.includes(r))}}toggle(t){this.isOwnChoice=!0,this.chosen=this.chosen.includes(t)?this.chosen.filter(e=>e!==t):[t,...this.chosen].slice(0,iM),this.arrange(),this.showValues()}arrange(){let{chosen:t,session:e}=this;for(let{box:l,name:c}of this.options)l.checked=t.includes(c);let[n,s]=[this.element.clientWidth,this.area.clientHeight];if(n===0||s===0)return;this.scale=kc(this.element,e.view),er(Lr(this.axis,n,Ii),this.scale,Ii,e.clock);let r=[...t,e.runs.length,n,s,ge("--ink")].join();if(r===this.arrangedFor){this.charts.forEach(({name:l,plot:c})=>c.setData(this.dataOf(l)));return}this.arrangedFor=r,this.charts.forEach(({plot:l})=>l.destroy()),this.sheet.replaceChildren();let o=Math.max(Math.floor(s/sM),1),a=Math.floor(s/(t.length>o?o+.25:t.length))-1;this.charts=t.map((l,c)=>{let h=this.known.get(l),{title:u}=h,d=k("span",{class:"value"}),f=ke("\xD7",()=>this.toggle(l),{class:"link quiet","aria-label":`Remove ${u}`}),p=k("figure",{"aria-label":u},k("figcaption",{title:l},k("span",{class:"name"},u),d,f));this.sheet.append(p);let y=this.optionsOf(h,ge(Vf[c%Vf.length]),n,a);return{name:l,value:d,plot:new wn(y,this.dataOf(l),p)}})}optionsOf({unit:t,isCount:e},n,s,r){let o={stroke:ge("--faint"),font:"11px system-ui, sans-serif",grid:{stroke:ge("--line"),width:1},ticks:{show:!1}},a={stroke:n,width:1.75,points:{show:!1},...e?{paths:wn.paths.stepped({align:1})}:{}},{left:l,width:c}=this.scale;return{width:s,height:r,padding:[7,s-l-c,7,l-gy],legend:{show:!1},cursor:{show:!1},scales:{x:{time:!1,range:()=>this.session.view},y:{range:(h,u,d)=>lM(u,d)}},axes:[{...o,size:0,space:1,splits:()=>Xf(this.scale,this.session.clock).times,values:(h,u)=>u.map(()=>"")},{...o,size:gy,gap:6,space:18,...t==="s"?{incrs:rM}:e?{incrs:oM}:{},values:(h,u,d,f,p)=>u.map(y=>cy(y,t,p))}],series:[{},a,...this.session.runs.length>1?[{...a,dash:[5,4]}]:[]]}}dataOf(t){let e=this.session.runs.map(n=>{let s=$a(n).get(t),r=new Map;return s?.values.forEach((o,a)=>r.set(n.seconds(s.times[a]),Number.isFinite(o)?o:null)),s?.isCount&&n.header.end>n.seconds(s.times.at(-1))&&r.set(n.header.end,s.values.at(-1)),[[...r.keys()],[...r.values()]]});return e.length===1?e[0]:wn.join(e)}showValues(){let{runs:t}=this.session,e=this.pointed??this.session.time;this.scale.place(this.cursor,this.session.time),this.scale.place(this.pointer,this.pointed??NaN);for(let{name:n,value:s}of[...this.charts,...this.choice.open?this.options:[]])Li(s,t.map(r=>{let{times:o=[],values:a=[],unit:l=""}=$a(r).get(n)??{};return On(a[qe(o,0,o.length,e/r.header.tick+1)],l)}).join(" | "))}};function lM(i,t){if(i===null||t===null||!Number.isFinite(i)||!Number.isFinite(t))return[0,1];let e=i>0&&i<.6*t?0:i,n=(t-e)*.06||Math.abs(t)*.1||1;return[e===0?0:e-n,t+n]}var Xa=new Set(["runs","time","selection","layout","span","difference"]),cM=.9,hM=200,Hc=class{constructor(t){this.backend=t}backend;runs=[];wanted=[];time=0;isPlaying=!1;isFollowing=!1;speed=1;selection=null;span=null;difference=null;changes=new Set;listeners=[];frame=0;followSpeed=0;lastFrame=0;get begin(){return Math.min(this.end,...this.runs.map(t=>t.header.begin))}get end(){return Math.max(0,...this.runs.map(t=>t.header.end))}get length(){return Math.max(this.end,...this.isLive?this.runs.map(t=>t.header.planned):[])}get clock(){return j0(this.runs.map(t=>t.header.clock))}get isLive(){return this.runs.some(t=>t.header.run.state==="running")}listen(t){this.listeners.push(t)}open(t){this.wanted=t.slice(0,2),this.difference=null,this.changed("runs")}setRuns(t){this.runs=t,this.changed("runs")}seek(t){this.isFollowing=!1,this.moveTo(t),this.span===null&&this.time<this.begin&&this.zoom(0,1/0)}follow(){this.isFollowing=!0,this.isPlaying=!0,this.moveTo(Math.max(this.time,this.begin)),this.followSpeed=(this.end-this.time)/cM,this.lastFrame=performance.now(),this.changed("time")}play(t){this.isPlaying=t,this.isFollowing&&=t,this.lastFrame=performance.now(),this.changed("time")}setSpeed(t){this.speed=t,this.changed("time")}select(t){this.selection=t,this.changed("selection")}zoom(t,e){let{length:n}=this,s=Math.min(Math.max(e-t,1e-6),n),r=Math.min(Math.max(t,0),n-s);this.span=s>=n&&this.begin===0?null:[r,r+s],this.changed("span")}resetZoom(){this.span=null,this.changed("span")}get view(){return this.span??[this.begin,Math.max(this.length,1e-6)]}setDifference(t){this.difference=t,this.changed("difference")}changed(t){this.changes.add(t),this.frame||=requestAnimationFrame(e=>this.tell(e))}moveTo(t){let e=Math.min(Math.max(t,0),this.end);e!==this.time&&(this.time=e,this.changed("time"))}tell(t){this.isPlaying&&(this.advance(Math.max(t-this.lastFrame,0)/1e3),this.lastFrame=t);let e=new Set(this.changes);this.changes.clear(),this.frame=0;for(let n of this.listeners)n(e);this.isPlaying&&this.time<this.end&&(this.isFollowing?setTimeout(()=>this.changed("time"),hM):this.changed("time"))}advance(t){this.moveTo(this.time+t*(this.isFollowing?this.followSpeed:this.speed)),this.time>=this.end&&!this.isLive&&(this.isPlaying=!1,this.isFollowing=!1)}};var uM="(max-width: 700px)",Vc=class{constructor(t,e,n){this.entries=t;this.moved=n;let s=l=>t.filter(c=>c.place===l),[r,...o]=s("below"),a=this.isSingle?{side:[],below:[r,...s("side"),...o]}:{side:s("side"),below:s("below")};for(let l of["side","below"])this.addTabs(l,a[l]),dM(l,n);for(let l of t.filter(({place:c})=>c==="dialog"))e.prepend(this.addDialog(l))}entries;moved;isSingle=matchMedia(uM).matches;shown=new Map;get current(){return this.shown.get(document.getElementById("below"))?.id??null}show(t){this.entries.find(n=>n.id===t)!==void 0&&document.getElementById(`open-${t}`)?.click()}update(t){for(let e of this.shown.values())e.panel.update(t)}addTabs(t,e){let n=document.getElementById(t);n.hidden=document.getElementById(`${t}-size`).hidden=e.length===0;let s=document.createElement("div");s.className="tabs",s.role="tablist",n.append(s);let r=e.map(a=>{let l=_y(a);return l.role="tab",l.setAttribute("aria-controls",`panel-${a.id}`),a.panel.element.id=`panel-${a.id}`,a.panel.element.role="tabpanel",a.panel.element.setAttribute("aria-labelledby",l.id),a.panel.element.classList.add("panel"),s.append(l),n.append(a.panel.element),l}),o=a=>{r.forEach((l,c)=>{l.ariaSelected=String(c===a),l.tabIndex=c===a?0:-1,e[c].panel.element.hidden=c!==a}),r[a].scrollIntoView({block:"nearest",inline:"nearest"}),this.shown.set(n,e[a]),e[a].panel.update(Xa),this.moved()};r.forEach((a,l)=>a.addEventListener("click",()=>o(l))),s.addEventListener("keydown",a=>{let l=a.key==="ArrowRight"?1:a.key==="ArrowLeft"?-1:0;if(l!==0){a.preventDefault(),a.stopPropagation();let c=r[(r.indexOf(a.target)+l+r.length)%r.length];c.click(),c.focus()}}),e.length>0&&o(0)}addDialog(t){let e=Kf(t.title,t.panel.element);e.addEventListener("close",()=>this.shown.delete(e));let n=_y(t);return n.ariaHasPopup="dialog",n.addEventListener("click",()=>{e.showModal(),this.shown.set(e,t),t.panel.update(Xa)}),n}};function Kf(i,t){let e=document.createElement("dialog"),n=document.createElement("header"),s=document.createElement("h2");s.textContent=i;let r=document.createElement("button");return r.type="button",r.className="icon",r.ariaLabel="Close",r.innerHTML='<svg><use href="#icon-close"/></svg>',r.addEventListener("click",()=>e.close()),n.append(s,r),t.classList.add("panel"),e.ariaLabel=i,e.append(n,t),e.addEventListener("click",o=>o.target===e&&e.close()),document.body.append(e),e}function _y(i){let t=document.createElement("button");return t.type="button",t.id=`open-${i.id}`,t.textContent=i.title,t}function dM(i,t){let e=document.getElementById(`${i}-size`),n=i==="side",s=o=>{let a=(n?innerWidth:innerHeight)*.7,l=Math.round(Math.min(Math.max(o,n?220:90),a));document.documentElement.style.setProperty(`--${i}`,`${l}px`),e.ariaValueNow=String(l),t()},r=()=>{let{width:o,height:a}=document.getElementById(i).getBoundingClientRect();return n?o:a};e.addEventListener("pointerdown",o=>{e.setPointerCapture(o.pointerId),o.preventDefault()}),e.addEventListener("pointermove",o=>{e.hasPointerCapture(o.pointerId)&&s(n?innerWidth-o.clientX:innerHeight-o.clientY)}),e.addEventListener("keydown",o=>{let a={ArrowLeft:20,ArrowUp:20,ArrowRight:-20,ArrowDown:-20}[o.key];a!==void 0&&(o.preventDefault(),o.stopPropagation(),s(r()+a))})}var Wc=class{help;actions;constructor(t,e,n){let s=a=>t.seek(t.time+a*t.speed);this.actions=[{keys:"Space, K",text:"Play or pause",on:[" ","k"],act:()=>e.toggle()},{keys:"\u2190 \u2192",text:"Back or on by one second of playing",on:["ArrowLeft","ArrowRight"],act:({key:a})=>s(a==="ArrowLeft"?-1:1)},{keys:"J L",text:"Back or on by ten seconds of playing",on:["j","l"],act:({key:a})=>s(a==="j"?-10:10)},{keys:", .",text:"Previous or next event",on:[",","."],act:({key:a})=>{e.step(a===","?-1:1)}},{keys:"[ ]",text:"Previous or next fault or loss",on:["[","]"],act:({key:a})=>e.stepMark(a==="["?-1:1)},{keys:"Home End",text:"Start or end of the run",on:["Home","End"],act:({key:a})=>a==="End"&&t.isLive?t.follow():t.seek(a==="Home"?t.begin:t.end)},{keys:"0 \u2013 9",text:"To a tenth of the run",on:[..."0123456789"],act:({key:a})=>t.seek(t.begin+Number(a)/10*(t.end-t.begin))},{keys:"< >",text:"Slower or faster",on:["<",">"],act:({key:a})=>e.changeSpeed(a==="<"?-1:1)},{keys:"C",text:"Follow the agents, or the selected one",on:["c"],act:()=>n.toggleFollow()},{keys:"W",text:"Show the whole world",on:["w"],act:()=>n.fit()},{keys:"+ \u2212",text:"Zoom",on:["+","=","-"],act:({key:a})=>n.nudge(0,0,a==="-"?.8:1.25)},{keys:"Shift + arrows",text:"Move the camera",on:[],act:()=>{}},{keys:"N P",text:"Select the next or the previous agent",on:["n","p"],act:({key:a})=>{let{selection:l,runs:c}=t,h=c[0]?.header.agents.length??0,u=l?.kind==="agent"&&l.run===0?l.index:a==="n"?-1:0;h>0&&t.select({run:0,kind:"agent",index:(u+(a==="n"?1:-1)+h)%h})}},{keys:"Escape",text:"Select nothing",on:["Escape"],act:()=>t.select(null)},{keys:"F",text:"Full screen",on:["f"],act:()=>{document.fullscreenElement?document.exitFullscreen():document.documentElement.requestFullscreen()}},{keys:"?",text:"These keys",on:["?"],act:()=>this.show()}];let r=document.createElement("dl");r.className="keys";for(let{keys:a,text:l}of this.actions){let[c,h]=[document.createElement("dt"),document.createElement("dd")];[c.textContent,h.textContent]=[a,l],r.append(c,h)}this.help=Kf("Keys",r);let o=null;document.addEventListener("pointerdown",({target:a})=>o=a.closest("button")),document.addEventListener("keydown",a=>{let l=a.key===" "&&(a.target===o||a.target.role==="tab");if(o=a.key==="Tab"?null:o,!a.ctrlKey&&!a.metaKey&&!a.altKey&&!pM(a,l)){let c=a.shiftKey?fM[a.key]:void 0,h=a.key.length===1?a.key.toLowerCase():a.key,u=this.actions.find(({on:d})=>d.includes(h));c!==void 0?n.nudge(c[0],c[1],1):u?.act(a),(c!==void 0||u!==void 0)&&a.preventDefault()}})}show(){this.help.showModal()}},fM={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,1],ArrowDown:[0,-1]};function pM(i,t){let e=i.target;return i.defaultPrevented||document.querySelector("dialog[open]")!==null||e.closest("input, textarea, select, [contenteditable]")!==null||!t&&[" ","Enter"].includes(i.key)&&e.closest("button, a, summary, [role=option]")!==null}var mM=.001;function ir(i,t,e=1/0){let n=i.column(t.times),s=e>=i.header.end?n.length-1:qe(n,0,n.length,e/i.header.tick);return i.column(t.values)[s]??NaN}function qa(i,{label:t}){return i.header.figures.find(e=>e.label===t)}function Nr({label:i,unit:t},e){return t===""&&e===1?i.replace(/(?<=[a-z][^s\W])s\b/,""):i}function $c({findings:i,undone:t}){return[...i,...t.map(({reason:e,count:n})=>`${tr(n,"task")}: ${e}`)]}function Xc(i){let{figures:t,run:{state:e,endReason:n,shortfall:s,findings:r,undone:o}}=i.header;if(e==="running")return null;let a=t.filter(x=>!Number.isNaN(ir(i,x))),[l,c,h]=["done","late","faults"].map(x=>a.find(C=>C.role===x)),u=x=>x===void 0?0:ir(i,x),d=x=>`${On(u(x),x.unit)} ${Nr(x,u(x))}`,f=a.filter(({role:x})=>x==="measure"),p=l===void 0?f.slice(0,3):[l],y=yM([...p,...[c,h].filter(x=>u(x)>0)].map(d)),m=y===""?"":`; ${y}`;if(e!=="completed")return{sentence:`${e==="failed"?`The run failed: ${n}`:"The run was interrupted"}${m}.`,tone:e==="failed"?"bad":"mixed"};if(s!==""){let x=o[0]===void 0?"":` (${o.length>1?"most often: ":""}${o[0].reason})`;return{sentence:`${r[0]===void 0?"":`${r[0]}. `}${xy(s)}${x}${m}.`,tone:"bad"}}if(l===void 0)return{sentence:y===""?`${xy(n)}.`:`Ended with ${y}.`,tone:"same"};let g=u(c)>0?`, ${ye(u(c))} of them late`:c===void 0?"":" in time",b=u(h)>0?`, ${u(c)>0?"with":"despite"} ${d(h)}`:"",T=c===void 0&&f[0]!==void 0?`; ${d(f[0])}`:"";return{sentence:`${u(l)===1?"":"All "}${d(l)}${g}${b}${T}.`,tone:u(c)>0?"mixed":"good"}}function vy(i,t){let[e,n]=[i.header.run,t.header.run];if(e.state==="running"||n.state==="running")return null;let s=i.header.figures.flatMap(u=>{let d=qa(t,u),f=ir(i,u),p=(d===void 0?NaN:ir(t,d))-f,y=u.role!=="measure";return Math.abs(p)>(y?0:mM*Math.abs(f))?[{figure:u,change:p}]:[]}),r=s.filter(({figure:u})=>u.better!==null&&u.role!=="faults"),o=r.filter(({figure:u,change:d})=>u.better==="lower"==d>0),a=[...new Set([...o,...r,...s])].map(({figure:u,change:d})=>gM(u,d)),l=n.state!=="completed"?`${n.state} before its end`:n.shortfall!==e.shortfall?n.shortfall:"",c=[l,a.join(", ")].filter(u=>u!=="").join("; "),h=o.length>0||l!=="";return{sentence:`B: ${c||`the same figures as A${n.shortfall===""?"":`, ${n.shortfall}`}`}.`,tone:r.length>o.length?h?"mixed":"good":h?"bad":"same"}}function gM(i,t){let e=Math.abs(t),n=i.unit==="1"?`${ye(100*e)} points`:On(e,i.unit),s=i.unit===""&&Nr(i,1)!==i.label;return`${n} ${t>0?"more":s?"fewer":"less"} ${Nr(i,e)}`}function yM(i){return i.length<2?i.join(""):`${i.slice(0,-1).join(", ")} and ${i.at(-1)}`}function xy(i){return i.charAt(0).toUpperCase()+i.slice(1)}var _M=125;function qc(i){let t=(i[0]?.header.figures??[]).map(s=>({figure:s,label:k("dt"),values:i.map(()=>k("b"))})),e=k("dl",{class:"figures","aria-label":"Key figures"},...t.map(({figure:s,label:r,values:o})=>k("div",{class:s.role},r,...o.map((a,l)=>k("dd",{},...i.length>1?[k("small",{},Ye[l])," "]:[],a,...xM(i.length>1?null:s))))));return e.classList.toggle("pair",i.length>1),{element:e,show:s=>t.forEach(({figure:r,label:o,values:a})=>a.forEach((l,c)=>{let h=qa(i[c],r),u=h===void 0?NaN:ir(i[c],h,s);Li(l,On(u,r.unit))&&l.classList.toggle("some",u>0),Li(o,i.length>1||r.total!==null?r.label:Nr(r,u))}))}}function Jf([i,t]){return i===void 0?null:t===void 0?Xc(i):vy(i,t)}function xM(i){return i?.total==null?[]:[" ",k("small",{},`of ${ye(i.total)}`)]}var Yc=class{constructor(t,e){this.session=t;this.tryAnother=e}session;tryAnother;element=document.getElementById("lead");description=k("p",{class:"description"});verdict=k("p",{class:"verdict",role:"status"});figures=qc([]);found=null;hasEnded=!1;shownAt=0;update(t){let{runs:e,time:n,end:s,isPlaying:r}=this.session;if(t.has("runs")&&this.arrange(e),t.has("runs")||!r||n>=s||performance.now()>this.shownAt+_M){this.shownAt=performance.now(),this.figures.show(n),this.hasEnded=n>=s||this.hasEnded&&!t.has("runs");let o=e.length>1||this.hasEnded||e[0]?.header.run.findings.length?this.found:null;Li(this.verdict,o?.sentence??"")&&(this.verdict.className=`verdict ${o?.tone??""}`,this.verdict.title=o?.sentence??"")}}arrange(t){this.figures=qc(t),this.found=Jf(t),this.description.textContent=this.description.title=t[0]?.header.run.description??"";let e=t[1]?.header.run.fork,n=e==null||this.tryAnother===null?[]:[ke("Try another",()=>{this.session.play(!1),this.session.seek(e.at),this.tryAnother()},{title:"Make another change at the same instant"})];this.element.hidden=t.length===0,this.element.replaceChildren(this.figures.element,k("div",{class:"words"},this.verdict,this.description),...n)}};var vM=1e3,bM=5e3,SM=1e4,MM=.05,Zc=class{constructor(t,e){this.session=t;this.page=e;document.addEventListener("visibilitychange",()=>{!document.hidden&&this.timer!==0&&this.plan(0)})}session;page;timer=0;loads=0;loaded=[];update(){this.loaded.join()!==this.session.wanted.join()&&(this.loaded=[...this.session.wanted],this.load())}async load(){let{backend:t,runs:e}=this.session,n=this.loaded,s=++this.loads,r=performance.now(),o=await Promise.allSettled(n.map(async c=>{let h=e.find(u=>u.header.run.id===c)??null;return await t.playback(c,h)??h}));if(s!==this.loads)return;let a=o.flatMap((c,h)=>c.status==="fulfilled"?[c.value]:e.filter(u=>u.header.run.id===n[h])),l=o.find(c=>c.status==="rejected");if(this.page.tell(l===void 0?[]:ii(l.reason)),a.length>0&&(this.show(a,e),await new Promise(c=>requestAnimationFrame(()=>setTimeout(c)))),t.isServer&&s===this.loads){let c=this.session.isLive||a.length<n.length?vM:bM;this.plan(Math.max(c,Math.min((performance.now()-r)/MM,SM)))}}show(t,e){let{session:n}=this;(t.length!==e.length||t.some((s,r)=>s!==e[r]))&&(n.setRuns(t),t[0]?.header.run.id!==e[0]?.header.run.id?this.page.opened():n.isFollowing&&n.follow(),t.filter((s,r)=>e[r]?.header.run.id===s.header.run.id&&e[r].header.run.state==="running"&&s.header.run.state!=="running").forEach(s=>this.page.ended(s)))}plan(t){clearTimeout(this.timer),this.timer=setTimeout(()=>{document.hidden||this.load()},t)}};function ii(i){return i instanceof Ai?i.messages:i instanceof ws?[i.message]:[`The run cannot be shown: ${i instanceof Error?i.message:String(i)}`]}var wM={us:1e-6,ms:.001,s:1,min:60,h:3600,d:86400},TM=/(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)\b/,by=/(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)/g;function Jc({path:i,before:t,after:e},n=s=>`${s}s`){if(e===null)return`${i} is removed`;if(i.endsWith("[]")){let r=My(e);return(i==="faults[]"?EM(r,n):null)??`${r.get("name")??e} is added to the ${i.slice(0,-2)}`}let s=t===null||t===e?"":` instead of ${jf(t)}`;return i==="allocation.strategy"?`tasks are assigned by ${e}${s}`:`${i} is ${jf(e)}${s}`}function EM(i,t){let e=h=>jf(i.get(h)??""),n=Sy(i.get("at")??""),s=n===null?i.get("at"):t(n),r=`from ${s} ${i.has("for")?`for ${e("for")}`:"on"}`,o=`${ye(100*Number(i.get("factor")))} %`,a=["crash","cut","partition","slow","silence","lie","agents"].find(h=>i.has(h)),l=i.get(a??"")??"",c=Kc(l).length>1||l.includes("*")?`each of ${Ya(l)}`:Ya(l);switch(a){case"crash":return`${c} crashes at ${s}${i.get("permanent")==="true"?" and does not come back":i.has("repair")?` and is down for ${e("repair")}`:""}`;case"cut":{let h=My(l),u=Ya(h.get("and")??"all others");return`no message passes between ${Ya(h.get("between")??"")} and ${u} ${r}`}case"partition":return`no message passes between ${Kc(l).map(Ya).join(" and ")} ${r}`;case"slow":return`${c} goes at ${o} of its speed ${r}`;case"silence":return`${c} sends no messages ${r}`;case"lie":return`${c} bids ${o} of its true cost ${r}`;case"agents":return`${c} fails at random, about every ${e("mtbf")} for ${e("mttr")}`;default:return null}}function jf(i){let t=Sy(i);return t===null?i:kn(t)}function Sy(i){return!TM.test(i)||i.replace(by,"").trim()!==""?null:[...i.matchAll(by)].reduce((t,[,e,n])=>t+Number(e)*wM[n],0)}function Ya(i){return Kc(i).join(", ")}function My(i){return new Map(Kc(i).flatMap(t=>{let e=/^["']?(\w+)["']?:\s*(.*)$/s.exec(t);return e===null?[]:[[e[1],Qf(e[2])]]}))}function Kc(i){if(!/^\s*[[{]/.test(i))return[Qf(i)];let t=[""],e=0;for(let[n]of i.trim().slice(1,-1).matchAll(/"(?:\\.|[^"\\])*"|'[^']*'|./gs))e+=n==="["||n==="{"?1:n==="]"||n==="}"?-1:0,n===","&&e===0?t.push(""):t[t.length-1]+=n;return t.map(Qf)}function Qf(i){return i.trim().replace(/^"([^"]*)"$|^'([^']*)'$/,"$1$2")}var AM=/\d+(?:\.\d+)?(?:s\b|%)|[A-Za-z0-9_][\w./#:-]*/g,CM=new RegExp("(?:\\b(?:at|until|from|[\\d.]+s to|release|due|arrived|began|departed|since|reply-by time|worthless after|assignment of) |(?:At|Until|From|Release|Due)=)$"),RM=2*86400;function zn({clock:i,end:t},e){let n=i===void 0&&e<60?.001:i===void 0&&e>=RM?60:t>3600?1:.1;return Tn(e,n,i).replace(/\.0+(?= s$)|(?<=\.\d*[1-9])0+(?= s$)/,"").replace(/( 00 (h|min|s))+$/,"")}function jc(i,t){let{clock:e,end:n}=t,s=e===void 0?n>=36e3?96:n>3600?88:n>=60?76:52:(Dc(e,n)?104:60)+(n>3600?0:12);i.style.setProperty("--times",`${s}px`)}function Io(i,t){return ke(zn(i,t),()=>{i.play(!1),i.seek(t)},{class:"link time",title:"Go to this instant"})}function Qc(i,t,e){let n=i.runs[t],s=n===void 0?null:zc(n,e);return s===null?document.createTextNode(e):ke(e,()=>i.select({run:t,...s}),{class:`link ${s.kind}`})}function Cs(i,t,e,n=""){let s=i.runs[t],r=[],o=0;for(let a of e.matchAll(AM)){let l=a[0],c=e.slice(0,a.index),h=s===void 0?null:IM(s,l),u=/^\d.*[s%]$/.test(l)&&h===null?PM(i,c,l):h===null||h===n?null:Qc(i,t,h);u!==null&&(r.push(e.slice(o,a.index),u),o=a.index+(h===null?l.length:h.length))}return r.push(e.slice(o)),r}function PM(i,t,e){let n=Number(e.slice(0,-1));return Number.isNaN(n)?null:e.endsWith("%")?document.createTextNode(`${ye(n)} %`):CM.test(t)?Io(i,n):document.createTextNode(kn(n))}function IM(i,t){for(let e=t;e.length>0;e=e.replace(/[./#:-]?[^./#:-]*$/,"")){if(zc(i,e)!==null)return e;if(!/[./#:]/.test(e))return null}return null}function sr(i,t,e){return k("div",{class:"choice",role:"group","aria-label":"Run"},...i.runs.length<2?[]:i.runs.map((n,s)=>ke(Ye[s],()=>e(s),{"aria-pressed":String(s===t),title:`Run ${n.header.run.id}`})))}var LM=1e-9,DM=5e3,tp=class{constructor(t,e){this.session=t;this.failed=e;t.listen(n=>n.has("runs")&&this.load())}session;failed;key="";askedAt=0;load(){let{runs:t,backend:e}=this.session,n=t.map(({header:o})=>o.run.id).join(" "),s=`${n} ${t.map(({header:o})=>o.end+o.run.state).join(" ")}`,r=this.key.startsWith(`${n} `);s===this.key||r&&this.session.isLive&&performance.now()<this.askedAt+DM||(this.key=s,this.askedAt=performance.now(),r||this.session.setDifference(null),t.length>1&&e.difference(t[0].header.run.id,t[1].header.run.id).then(o=>s===this.key&&this.session.setDifference(o),o=>s===this.key&&this.failed(ii(o))))}},th=class{constructor(t){this.session=t;new tp(t,e=>{this.messages=e,t.changed("difference")})}session;element=k("section",{class:"difference","aria-label":"Difference"});messages=[];update(t){(t.has("difference")||t.has("runs"))&&this.show()}show(){let{runs:t,difference:e}=this.session;if(t.length<2){this.element.replaceChildren(k("p",{class:"empty"},"Two runs are compared here: fork this one under \u201CWhat if\u201D, or open another beside it from \u201CRuns\u201D."));return}if(e===null){this.element.replaceChildren(k("p",{class:"empty"},this.messages.length>0?this.messages.join(" "):"Comparing the two runs\u2026"));return}this.messages=[];let n=s=>this.element.querySelector(`.${s} details[open]`)!==null;this.element.replaceChildren(k("div",{class:"parting"},...this.describeChanges(),...this.describeEvent(e,n("parting"))),this.listMetrics(e.metrics,n("metrics")))}describeChanges(){let t=this.session.runs.map(({header:e})=>e.run);return t.flatMap(({id:e,fork:n},s)=>{let r=t[1-s];if(n===null||r.fork?.parent===e)return[];let o=n.parent===r.id?Ye[1-s]:`run ${n.parent}`;return[k("h3",{},`What was changed in ${Ye[s]}`),k("ul",{class:"changes"},...n.changes.map(a=>k("li",{title:`${a.path}=${a.after}`},...Cs(this.session,s,Jc(a))))),k("p",{class:"faint"},n.changes.length===0?"Nothing. ":"","Until ",Io(this.session,n.at),` it is the same as ${o}.`)]})}describeEvent({event:t},e){if(t===null)return[k("h3",{},"No event differs"),k("p",{},this.session.isLive?"The two runs are alike so far.":"The two runs are alike from start to end.")];let{at:n,first:s,second:r,firstSentence:o,secondSentence:a}=t,l=[o??s,a??r].map((u,d)=>k("dd",{class:u===null?"faint":null},...u===null?["this does not happen"]:Cs(this.session,d,u))),c=u=>k("dl",{},...u.flatMap((d,f)=>[k("dt",{},Ye[f]),d])),h=l[0].textContent===l[1].textContent;return[k("h3",{},"First difference, at ",Io(this.session,n)),c(l),k("details",{open:h||e},k("summary",{},h?"They differ in a detail":"Raw"),c([s,r].map(u=>k("dd",{},k("code",{},u??"\u2013")))))]}listMetrics(t,e){let n=t.filter(l=>Za(l)!==0),s=t.filter(l=>Za(l)===0),r=({first:l,second:c})=>l!==null&&c!==null;n.sort((l,c)=>Number(r(c))-Number(r(l))||Math.abs(Za(c))-Math.abs(Za(l))||l.name.localeCompare(c.name));let o=k("thead",{},k("tr",{},k("th",{scope:"col"},"metric"),...this.session.runs.map(({header:l},c)=>k("th",{scope:"col",title:`Run ${l.run.id}`},Ye[c])),k("th",{scope:"col"},"change"),k("th",{scope:"col"},""))),a=k("details",{open:e},k("summary",{},tr(s.length,"equal metric")),k("ul",{class:"equal"},...s.map(({name:l,unit:c,first:h})=>k("li",{title:l},`${Dr(l)} `,k("span",{},On(h,c))))));return k("div",{class:"metrics"},...n.length===0?[k("p",{},"All metrics are equal.")]:[k("table",{},o,k("tbody",{},...n.map(kM)))],...s.length===0?[]:[a])}};function Za({first:i,second:t}){if(i===null||t===null)return i===t?0:1/0;let e=t-i;return Math.abs(e)<=LM*Math.max(Math.abs(i),Math.abs(t))?0:i===0?Math.sign(e)*(1/0):e/Math.abs(i)}function NM(i){return i<.001?"<0.1 %":`${ye(Math.round(1e3*i)/10)} %`}function kM(i){let{name:t,unit:e,first:n,second:s,better:r}=i,o=Za(i),a=o>0,l=r==null||n===null||s===null?"":r==="higher"===a?"better":"worse",c=Number.isFinite(o)?`${a?"+":"\u2212"}${NM(Math.abs(o))}`:n===null?"new":s===null?"gone":"from 0";return k("tr",{class:l},k("th",{scope:"row",title:t},Dr(t)),k("td",{},On(n,e)),k("td",{},On(s,e)),k("td",{},c),k("td",{class:"verdict"},l))}var OM=["crash","recovery","stop","return","wait","loss","late","fault"],wy=new WeakMap;function ep(i){let{header:t}=i,e=i.column("moment.kind"),n=i.column("moment.agent"),s=i.column("moment.task"),r=i.column("moment.text"),o=Array.from(i.column("moment.time"),(a,l)=>({time:i.seconds(a),kind:t.momentKinds[e[l]],agent:n[l],task:s[l],text:(t.texts[r[l]]??"").replace("{agent}",()=>fi(i,n[l]))}));return o.filter(({time:a,kind:l,agent:c},h)=>l!=="stop"||!o.slice(Math.max(h-8,0),h).some(u=>u.kind==="crash"&&u.agent===c&&u.time===a))}function Di(i){let t=wy.get(i);return t===void 0&&(t=ep(i).filter(({kind:e})=>OM.includes(e)),wy.set(i,t)),t}var Lo=800,Do=class{constructor(t){this.session=t}session;element=k("div",{class:"timeline"});entries=[];times=[];label="";from=0;lines=[];current;show(t,e){let n=t===this.label,s=this.element.scrollTop;this.entries=e,this.times=e.map(({at:r})=>r),this.label=t,this.make(this.indexNow()-Lo/2),n&&(this.element.scrollTop=s),this.follow(!n)}say(t){this.entries=[],this.times=[],this.lines=[],this.label="",this.element.replaceChildren(k("p",{class:"empty"},t))}follow(t=!1){let e=this.indexNow();e>=0&&(e<this.from||e>=this.from+this.lines.length)&&this.make(e-Lo/2);let n=this.lines[e-this.from];if(n===this.current&&!t)return;this.current?.removeAttribute("aria-current"),n?.setAttribute("aria-current","time"),this.current=n;let s=this.element.matches(":hover")||this.element.contains(document.activeElement);if(n!==void 0&&(t||!s)){let{clientHeight:r,scrollTop:o}=this.element,a=n.offsetTop-o;(t||a<0||a>r-60)&&(this.element.scrollTop=n.offsetTop-r/2)}}indexNow(){return qe(this.times,0,this.times.length,this.session.time+1e-6)}make(t){this.from=Math.max(Math.min(t,this.entries.length-Lo),0);let e=Math.min(this.from+Lo,this.entries.length);this.lines=this.entries.slice(this.from,e).map(({at:s,kind:r,title:o,describe:a})=>k("li",{class:`entry ${r}`},Io(this.session,s),k("span",{title:o??null},...a())));let n=(s,r,o)=>s<=0?[]:[ke(`Show ${r} ones (${ye(s)})`,()=>this.make(o),{class:"link more"})];this.element.replaceChildren(...n(this.from,"earlier",this.from-Lo/2),k("ol",{class:"entries","aria-label":this.label},...this.lines),...n(this.entries.length-e,"later",this.from+Lo/2))}};var UM={crash:["crashed"],recovery:["is back","are back"],stop:["left"],return:["taken back"],wait:["still waiting"],loss:["not done"],late:["late"]},Ey=new Set(["return","wait","loss","late"]),FM={crash:1e-6,recovery:1e-6,stop:1e-6,late:.02,wait:.02},BM=.001,np=3,Ay=/ \(.*\)$/,Ty=new WeakMap;function eh(i){return[...new Set(ip(i).values())].map(t=>nh(i,t)).filter(({kind:t})=>t!=="recovery"&&t!=="stop")}function ip(i){let t=Ty.get(i);if(t!==void 0)return t;t=new Map;let e=new Map,n=new Map;for(let s of Di(i)){let{time:r,kind:o,task:a,text:l}=s,c=o==="late"?o:`${o} ${l.replace(Ay,"")}`;if(o==="wait"&&n.get(a)===c)continue;let h=e.get(c),d=h!==void 0&&r-h[0].time<=(FM[o]??BM)*i.header.end?h:[];d.push(s),e.set(c,d),t.set(s,d),n.set(a,c)}return Ty.set(i,t),t}function nh(i,t){let{time:e,kind:n,text:s}=t[0],r=[...new Set(t.flatMap(({task:c})=>i.header.tasks[c]??[]))],o=[...new Set(t.map(({agent:c})=>fi(i,c)))],a=t.every(c=>c.text===s),l=n==="late"?t.length>1?"":s:a?s:s.replace(Ay,"");return Ey.has(n)?{at:e,kind:n,reason:l,names:r,tasks:[]}:{at:e,kind:n,reason:l,names:o,tasks:r}}function sp({kind:i,names:t,reason:e,tasks:n},s=!1){let r=t.length>2,o=r?`${ye(t.length)} ${Ey.has(i)?"tasks":"agents"}`:t.join(" and ")||"A task",a=r?s?[]:t:n,l=a.length>np+1?` and ${ye(a.length-np)} more`:"",c=a.length===0?"":` (${(l===""?a:a.slice(0,np)).join(", ")}${l})`,h=UM[i];if(h===void 0)return[t.length>1?`each of ${o}`:o,"",` ${e}${c}`];let u=e===""?"":i==="late"?` by ${e}`:`: ${e}`;return[o,` ${t.length>1&&h[1]||h[0]}`,u+c]}function No(i,t=!1){return sp(i,t).join("")}function ih(i,t){let[e,n]=[fi(i,t.agent),i.header.tasks[t.task]];switch(t.kind){case"award":return`${n??"A task"} is assigned to ${e}`;case"detection":return`${e} is found to have failed`;case"message-lost":return`a message of ${e}${n===void 0?"":` about ${n}`} is lost (${t.text})`;default:return No(nh(i,[t]))}}var sh=40,zM=250,Cy="Events around the cursor",rh=class{constructor(t){this.session=t;this.timeline=new Do(t),this.element=k("section",{class:"events","aria-label":"Events"},k("div",{class:"bar-of-tools"},k("span",{class:"steps"},k("kbd",{},",")," ",k("kbd",{},".")," step by event"),this.choice,this.raw),this.timeline.element),this.raw.hidden=!t.backend.isServer}session;element;choice=k("div",{});raw=ke("Raw",()=>this.toggleRaw(),{class:"toggle",title:"Show the names and fields of events as they are recorded","aria-pressed":"false"});timeline;events=[];run=0;covered=null;shownFor="";isAsking=!1;timer=0;update(t){if(t.has("runs")){jc(this.element,this.session),this.run=Math.min(this.run,Math.max(this.session.runs.length-1,0)),this.choice.replaceChildren(sr(this.session,this.run,s=>{this.run=s,this.update(new Set(["runs"]))}));let e=this.session.runs[this.run]?.header,n=`${e?.run.id} ${e?.run.state}`;n!==this.shownFor&&(this.shownFor=n,this.covered=null)}(t.has("time")||t.has("runs"))&&this.follow()}follow(){let{time:t}=this.session;if(this.covered===null||t<this.covered[0]||t>=this.covered[1]){this.ask();return}this.timeline.follow()}ask(){if(this.isAsking||this.timer!==0||this.session.runs[this.run]===void 0)return;if(!this.session.backend.isServer){this.showMoments();return}this.isAsking=!0;let{time:t}=this.session,{id:e}=this.session.runs[this.run].header.run;Promise.all([this.session.backend.events(e,t+1e-6,-sh),this.session.backend.events(e,t,sh)]).then(([n,s])=>{this.show([...n.filter(({at:r})=>r<=t),...s],n.length<sh,s.length<sh)},n=>{this.covered=[0,1/0],this.timeline.say(ii(n).join(" "))}).finally(()=>{this.isAsking=!1,this.timer=window.setTimeout(()=>{this.timer=0,this.follow()},zM)})}show(t,e,n){let s=this.session.runs[this.run].header,r=s.run.state==="running"?s.end+1e-6:1/0;if(this.covered=[e?0:t[0].at,n?r:t.at(-1).at],this.events=t,t.length===0){this.timeline.say("The run has no events here.");return}this.list()}list(){let t=this.raw.ariaPressed==="true";this.timeline.show(Cy,this.events.map(({at:e,agent:n,text:s,sentence:r})=>t||r===void 0?{at:e,kind:"event raw",describe:()=>[`${n}  ${s}`]}:{at:e,kind:"event",title:s,describe:()=>Cs(this.session,this.run,r)})),this.timeline.follow(!0)}toggleRaw(){this.raw.ariaPressed=String(this.raw.ariaPressed!=="true"),this.events.length>0&&this.list()}showMoments(){let t=this.session.runs[this.run],e=ep(t);if(this.covered=[-1/0,1/0],e.length===0){this.timeline.say("A report keeps assignments, faults and milestones, and this run has none.");return}this.timeline.show(Cy,e.map(n=>({at:n.time,kind:"event",describe:()=>Cs(this.session,this.run,ih(t,n))})))}};var Ry=16,GM=72,rp=5,HM=14;function Ka(i){let t=Math.max(0,...i.map(e=>en(e).highestPeak));return t>Ry?t:0}function Py(i){let t=(n,{name:s})=>s===Wa.name&&n.hasStrips&&Ka(i)>0,e=i.map(en).flatMap(n=>[...n.used.filter(s=>!t(n,s)),...n.gone.some(Number.isFinite)?[qf]:[]]);return e.filter(({name:n},s)=>n!==""&&e.findIndex(r=>r.name===n)===s)}function oh(i,t,e=0){let[n,s]=[i.length>1,Ka(i)>0];return i.map((r,o)=>{let[a,l]=[en(r),t[o]],c=l<0?1:a.lanes[l],h=c>Ry||s&&a.hasStrips&&a.peak[l]>0,u=(a.hasStrips?rp:0)+(n?1:0),d=h?n?26:34:c>1||n?Math.min(12,GM/c):18,f=h?1:c,p=Math.floor(Math.max(d,(e/i.length-u)/f));return{count:c,height:p,isCrowded:h,total:f*p+u}})}var ko=class{constructor(t,e,n,s){this.context=t;this.scale=e;this.runs=n;this.selected=s;this.fills=new Co(t,n.flatMap(r=>en(r).used)),this.crowd=Ka(n)}context;scale;runs;selected;fills;crowd;draw(t,e,n,s){let r=this.runs[t],o=en(r),a=this.selected[t],[l,c]=Fc(o,e,r.ticks(this.scale.from),r.ticks(this.scale.to));s.isCrowded&&this.drawCrowd(r,e,l,c,n,s);let h=new Float64Array(s.count);for(let d=l;d<c;d++){let f=o.lane[d],[p,y]=this.place(r,o,d);if(y<this.scale.left)continue;let m=o.activities[o.activity[d]],g=a===null?null:o.task[d]===a;m.role==="closed"?(this.context.globalCompositeOperation="destination-over",this.fill(m,p,y,n-2,s.total+4),this.context.globalCompositeOperation="source-over"):f===Ro?(this.context.clearRect(p,n,s.isCrowded?0:y-p,s.total-1),this.fill(m,p,Math.max(y,p+3),n,s.total-1)):f===Uc?this.fill(m,p,y,n+s.total-rp,rp-1):s.isCrowded&&g?this.drawBar(r,o,d,p,y,n+s.height-9,8,!0):!s.isCrowded&&(y>h[f]||g)&&(h[f]=Math.ceil(y),this.drawBar(r,o,d,p,y,n+f*s.height,s.height-1,g))}let u=this.scale.x(r.seconds(o.gone[e]));u<this.end&&this.fill(qf,Math.max(u,this.scale.left),this.end,n,s.total-1)}fill(t,e,n,s,r){this.context.fillStyle=this.fills.of(t).fill,this.context.fillRect(e,s,Math.max(n-e,.75),r)}get end(){return this.scale.left+this.scale.width}place(t,e,n){let s=Math.max(this.scale.x(t.seconds(e.from[n])),this.scale.left-4);return[s,Math.max(Math.min(this.scale.x(t.seconds(e.to[n])),this.end+8),s)]}drawBar(t,e,n,s,r,o,a,l){let{context:c}=this,h=t.header.tasks[e.task[n]],u=e.activities[e.activity[n]],d=Math.max(r-s-(h!==void 0&&r-s>4?1:0),.75);c.globalAlpha=l===!1?.22:1,this.fill(u,s,s+d,o,a),c.globalAlpha=1,l&&(c.strokeStyle=ge("--ink"),c.lineWidth=1.5,c.strokeRect(s,o,Math.max(d,2),a));let f=Math.max(s,this.scale.left)+3,p=a>=10&&r-f>=HM;l!==!1&&h!==void 0&&p&&(c.fillStyle=this.fills.of(u).ink,c.fillText(VM(h,r-f-2),f,o+a/2+.5))}drawCrowd(t,e,n,s,r,o){let a=en(t),{context:l,scale:c}=this,h=new Float64Array(Math.ceil(c.width)+2),u=y=>Math.min(Math.max(Math.round(y-c.left),0),h.length-1);for(let y=n;y<s;y++)if(a.lane[y]<Uc){let[m,g]=this.place(t,a,y);h[u(m)]+=1,h[u(g)]-=1}let d=r+o.height-1,f=0;l.beginPath(),l.moveTo(c.left,d),h.forEach((y,m)=>{f+=y,l.lineTo(c.left+m,d-f/this.crowd*(o.height-2))}),l.lineTo(this.end,d),l.fillStyle=l.strokeStyle=ge("--accent"),l.globalAlpha=.35,l.fill(),l.globalAlpha=1,l.lineWidth=1,l.stroke();let p=`up to ${ye(a.peak[e])}`;l.fillStyle=ge("--faint"),l.fillText(p,this.end-l.measureText(p).width-4,r+6)}};function VM(i,t){let e=Math.floor(t/6.3);if(i.length<=e)return i;let n=/[-_./ ]([^-_./ ].*)$/.exec(i.slice(-e-1))?.[1];return n!==void 0&&n.length>1?n:e<4?"":`\u2026${i.slice(1-e)}`}var[Iy,Ja]=[14,10];function ah(i){let t=(s,r)=>{let o=k("canvas",{"aria-hidden":"true"}),a=Lr(o,Iy,Ja);return r(a),Oc(a),k("li",{},o,s)},e=Py(i).map(s=>t(s.name,r=>{r.fillStyle=new Co(r).of(s).fill,r.fillRect(0,0,Iy,Ja)})),n=Ka(i);return n===0?e:[t(`tasks at once, 0 to ${ye(n)} in each row`,s=>{s.fillStyle=ge("--accent"),s.globalAlpha=.6,s.fill(new Path2D(`M0 ${Ja}l5-${Ja}l4 6l5-3V${Ja}z`))}),...e]}var WM=2e4,op={number:"scenario",name:"name",load:"load",failure:"first failure",parting:"first difference"};function lh(i){let[t,e]=i,n=(o,a)=>{let{first:l}=en(o);return o.agentCount<=WM||l[a+1]>l[a]},s=[],r=new Set;for(let o=0;o<t.agentCount;o++){let a=e===void 0?-1:Po(e,t,{kind:"agent",index:o});(n(t,o)||a>=0&&n(e,a))&&(r.add(a),s.push({name:fi(t,o),agents:e===void 0?[o]:[o,a],parting:1/0}))}for(let o=0;o<(e?.agentCount??0);o++)!r.has(o)&&n(e,o)&&s.push({name:fi(e,o),agents:[-1,o],parting:1/0});return ap(s,i),s}function ap(i,[t,e]){if(t!==void 0&&e!==void 0)for(let n of i){let[s,r]=n.agents;n.parting=s<0||r<0?1/0:ly(t,s,e,r)}}function Ly(i,t,e){let n=e.map(en),s=({agents:o},a)=>Math.min(...o.map((l,c)=>l<0?1/0:a(n[c],l))),r={load:o=>s(o,({load:a},l)=>-a[l]),failure:o=>s(o,({failure:a},l)=>a[l]),parting:({parting:o})=>o};if(t==="name"){let o=new Intl.Collator("en",{numeric:!0});i.sort((a,l)=>o.compare(a.name,l.name))}else if(t!=="number"){let o=new Map(i.map(a=>[a,r[t](a)]));i.sort((a,l)=>o.get(a)===o.get(l)?0:o.get(a)-o.get(l))}}var $M=300,XM="11px system-ui, sans-serif",ch=class{constructor(t){this.session=t;this.element=k("section",{class:"gantt","aria-label":"Gantt chart"},k("div",{class:"chart-head"},this.axis,k("label",{},k("span",{},"Sort by"),this.order),this.legend),k("div",{class:"gantt-chart"},this.scroller,this.cursor,this.empty,this.tip)),this.order.addEventListener("change",()=>this.arrange(!0)),this.scroller.addEventListener("scroll",()=>this.queue()),Bc(this.canvas,t,{scale:()=>this.scale,tap:e=>this.click(e),hover:e=>e===null?this.tip.hidden=!0:this.showTip(e),scroll:e=>this.scroller.scrollTop-=e}),this.names.addEventListener("keydown",e=>this.moveByKey(e))}session;element;axis=k("canvas",{class:"time-axis","aria-hidden":"true"});canvas=k("canvas",{class:"gantt-bars","aria-hidden":"true"});names=k("div",{class:"gantt-names",role:"group","aria-label":"Agents"});sheet=k("div",{class:"gantt-sheet"},this.canvas,this.names);scroller=k("div",{class:"gantt-scroll",tabindex:"-1"},this.sheet);cursor=k("div",{class:"now","aria-hidden":"true"});tip=k("div",{class:"tip",hidden:!0});empty=k("p",{class:"empty",hidden:!0});legend=k("ul",{class:"gantt-legend","aria-label":"Legend",tabindex:"-1"});order=k("select",{"aria-label":"Sort agents by"});rows=[];tops=new Float64Array(1);arrangedFor="";named=null;leastRow=0;scale=new Pi(0,1,0,1);isQueued=!1;update(t){if(t.has("runs")||t.has("layout")){this.legend.replaceChildren(...ah(this.session.runs));let e=parseFloat(getComputedStyle(this.element).getPropertyValue("--least-row"))||0;(t.has("runs")||e!==this.leastRow)&&(this.leastRow=e,this.arrange(!1))}t.has("selection")&&this.reveal(),["runs","selection","layout","span","difference"].some(e=>t.has(e))&&this.draw(),this.moveCursor()}arrange(t){let{runs:e}=this.session,n=e.map(s=>`${s.header.run.id} ${s.agentCount} ${s.header.run.state}`).join();if(e.length===0||n===this.arrangedFor&&!t){ap(this.rows,e),this.measureRows();return}n!==this.arrangedFor&&this.offerOrders(),this.arrangedFor=n,this.rows=lh(e),Ly(this.rows,this.order.value,e),this.measureRows(),this.draw()}offerOrders(){let{runs:t}=this.session,e=this.order.value,n=Object.keys(op).filter(s=>s!=="parting"||t.length>1);this.order.replaceChildren(...n.map(s=>k("option",{value:s},op[s]))),this.order.value=n.includes(e)?e:"number"}measureRows(){let{runs:t}=this.session,e=new Float64Array(this.rows.length+1);this.rows.forEach((s,r)=>{e[r+1]=e[r]+4+this.lanesIn(s).reduce((o,{total:a})=>o+a,0)}),this.tops=e,this.sheet.style.height=`${e[this.rows.length]}px`;let n=t.some(s=>en(s).from.length>0);this.empty.hidden=n||t.length===0,this.empty.textContent=this.session.isLive?"No work has begun yet.":"No agent of this run works on tasks or fails: there is nothing to chart.",this.scroller.hidden=!n}lanesIn({agents:t}){return oh(this.session.runs,t,this.leastRow)}queue(){this.isQueued||(this.isQueued=!0,requestAnimationFrame(()=>{this.isQueued=!1,this.draw(),this.moveCursor()}))}draw(){let{clientWidth:t,clientHeight:e,scrollTop:n}=this.scroller;if(t===0||e===0)return;this.scale=kc(this.element,this.session.view);let s=Lr(this.axis,t,Ii),r=er(s,this.scale,Ii,this.session.clock),o=Lr(this.canvas,t,e);this.canvas.style.marginBottom=`${-e}px`;let a=Math.max(this.rowAt(n),0),l=Math.min(this.rowAt(n+e)+1,this.rows.length);o.font=XM,o.textBaseline="middle",this.drawLetters(o,a,l),o.save(),o.beginPath(),o.rect(this.scale.left,0,this.scale.width,e),o.clip(),o.textAlign="left";let c=new ko(o,this.scale,this.session.runs,this.selectedTasks());for(let h=a;h<l;h++)this.drawRow(o,c,this.rows[h],this.tops[h]-n);this.drawParting(o,e),o.restore(),o.globalCompositeOperation="destination-over",this.drawGrid(o,r,a,l,e),o.globalCompositeOperation="source-over",this.showNames(a,l)}drawGrid(t,e,n,s,r){let{scrollTop:o,clientWidth:a}=this.scroller;t.strokeStyle=ge("--line"),t.lineWidth=1,t.beginPath();for(let c of e)t.moveTo(c+.5,0),t.lineTo(c+.5,r);let{selection:l}=this.session;for(let c=n;c<s;c++){let h=Math.round(this.tops[c+1]-o)-.5;l?.kind==="agent"&&this.rows[c].agents[l.run]===l.index&&(t.fillStyle=ge("--raised"),t.fillRect(0,this.tops[c]-o,a,this.tops[c+1]-this.tops[c])),t.moveTo(0,h),t.lineTo(a,h)}t.globalAlpha=.6,t.stroke(),t.globalAlpha=1}drawLetters(t,e,n){if(!(this.session.runs.length<2)){t.fillStyle=ge("--faint"),t.textAlign="right";for(let s=e;s<n;s++){let r=this.tops[s]-this.scroller.scrollTop+2;this.lanesIn(this.rows[s]).forEach(({total:o},a)=>{t.fillText(Ye[a],this.scale.left-5,r+o/2),r+=o})}}}selectedTasks(){let t=cs(this.session);return this.session.runs.map(e=>t?.selection.kind==="task"?Po(e,t.run,t.selection):null)}drawRow(t,e,n,s){let r=s+2;if(this.lanesIn(n).forEach((o,a)=>{n.agents[a]>=0&&e.draw(a,n.agents[a],r,o),r+=o.total}),n.parting<1/0){let o=this.scale.x(n.parting);t.fillStyle=ge("--ink"),t.beginPath(),t.moveTo(o-4,s),t.lineTo(o+4,s),t.lineTo(o,s+5),t.fill()}}drawParting(t,e){let n=this.session.runs.length>1?this.session.difference?.event?.at:void 0;if(n!==void 0){let s=Math.round(this.scale.x(n))+.5;t.strokeStyle=ge("--ink"),t.lineWidth=1,t.setLineDash([4,3]),t.beginPath(),t.moveTo(s,0),t.lineTo(s,e),t.stroke(),t.setLineDash([])}}showNames(t,e){let n=this.rows.length<=$M,[s,r]=n?[0,this.rows.length]:[t,e],{selection:o}=this.session,a=[s,r,o?.kind,o?.run,o?.index].join();if(this.named?.key===a&&this.named.tops===this.tops)return;this.named={key:a,tops:this.tops};let l=Number(document.activeElement?.dataset.row??-1);for(;this.names.childElementCount>r-s;)this.names.lastElementChild.remove();for(;this.names.childElementCount<r-s;)this.names.append(ke("",c=>this.choose(c.currentTarget)));[...this.names.children].forEach((c,h)=>{let u=c,d=s+h,{name:f,agents:p}=this.rows[d],y=o?.kind==="agent"&&p[o.run]===o.index,m=this.tops[d];u.dataset.row=String(d),u.textContent=u.title=f,u.ariaPressed=String(y),u.tabIndex=h===0||y?0:-1,u.style.transform=`translateY(${m}px)`,u.style.height=`${this.tops[d+1]-m-1}px`}),l>=s&&l<r&&this.names.children[l-s].focus({preventScroll:!0})}choose(t){let e=this.rows[Number(t.dataset.row)],n=e.agents.findIndex(s=>s>=0);this.session.select({run:n,kind:"agent",index:e.agents[n]})}moveByKey(t){let e={ArrowUp:-1,ArrowDown:1,PageUp:-10,PageDown:10}[t.key],n=Number(t.target.dataset.row);if(e===void 0||Number.isNaN(n))return;t.preventDefault(),t.stopPropagation();let s=Math.min(Math.max(n+e,0),this.rows.length-1);this.scrollTo(s),this.draw(),this.names.querySelector(`[data-row='${s}']`)?.focus({preventScroll:!0})}scrollTo(t){let{scrollTop:e,clientHeight:n}=this.scroller,[s,r]=[this.tops[t],this.tops[t+1]];(s<e||r>e+n)&&(this.scroller.scrollTop=s<e?s:r-n)}reveal(){let t=cs(this.session);if(t===null||this.scroller.contains(document.activeElement))return;let{run:e,selection:{kind:n,index:s,run:r}}=t,o=n==="agent"?s:e.taskAt(s,this.session.time)?.agent??-1,a=this.rows.findIndex(({agents:l})=>l[r]===o);o>=0&&a>=0&&this.scrollTo(a)}moveCursor(){this.scale.place(this.cursor,this.scroller.hidden?NaN:this.session.time)}rowAt(t){let e=0,n=this.rows.length;for(;e<n;){let s=e+n>>1;this.tops[s+1]<=t?e=s+1:n=s}return e}hit(t){let e=this.scroller.getBoundingClientRect(),n=t.clientX-e.left,s=t.clientY-e.top+this.scroller.scrollTop,r=this.rowAt(s),o=this.rows[r];if(o===void 0||n<this.scale.left)return null;let a=this.tops[r]+2,l=this.lanesIn(o),c=0;for(;c<l.length-1&&s>=a+l[c].total;c++)a+=l[c].total;let h=this.scale.time(n);return{row:o,run:c,time:h,bar:this.barAt(o.agents[c],c,h,s-a,l[c])}}barAt(t,e,n,s,r){if(t<0)return-1;let o=this.session.runs[e],a=en(o),l=Math.floor(s/r.height),c=2*((this.scale.to-this.scale.from)/this.scale.width),[h,u]=Fc(a,t,o.ticks(n-c),o.ticks(n+c)),d=-1;for(let f=u-1;f>=h;f--)(a.lane[f]===l&&!r.isCrowded||a.lane[f]===Ro)&&o.seconds(a.to[f])>=n-c&&(d<0||a.task[d]<0)&&(d=d<0||a.task[f]>=0?f:d);return d}click(t){let e=this.hit(t);if(e===null)return;let{row:n,run:s,bar:r,time:o}=e,a=r<0?-1:en(this.session.runs[s]).task[r];a>=0?this.session.select({run:s,kind:"task",index:a}):n.agents[s]>=0&&this.session.select({run:s,kind:"agent",index:n.agents[s]}),this.session.seek(o)}showTip(t){let e=this.hit(t);if(this.canvas.classList.toggle("on-bar",e!==null&&e.bar>=0),e===null||e.bar<0){this.tip.hidden=!0;return}let n=this.session.runs[e.run],s=en(n),[r,o]=[n.seconds(s.from[e.bar]),Math.min(n.seconds(s.to[e.bar]),n.header.end)],a=f=>Tn(f,(o-r)/20,this.session.clock);this.tip.replaceChildren(k("strong",{},n.header.tasks[s.task[e.bar]]??e.row.name),` ${s.activities[s.activity[e.bar]].name||"work"} \xB7 ${e.row.name}`,k("br"),`${a(r)} to ${a(o)}, ${kn(o-r)}`),this.tip.hidden=!1;let l=this.element.getBoundingClientRect(),c=this.tip.offsetParent.getBoundingClientRect(),h=Math.min(t.clientX-c.left+12,l.width-this.tip.offsetWidth-8),u=t.clientY-c.top+16,d=u+this.tip.offsetHeight<c.height?u:u-this.tip.offsetHeight-28;this.tip.style.transform=`translate(${Math.round(h)}px, ${Math.round(d)}px)`}};var Dy=200,hh=class{constructor(t){this.session=t;let n=k("tr",{},...["run","scenario","kind","strategy","seed","state","started",""].map(s=>k("th",{scope:"col"},s)));this.element=k("section",{class:"runs","aria-label":"Runs"},this.search,k("div",{class:"runs-table"},k("table",{},k("thead",{},n),this.rows),this.note)),this.search.addEventListener("input",()=>this.show())}session;element;search=k("input",{type:"search",placeholder:"Name, kind, strategy, id\u2026","aria-label":"Search runs",autofocus:!0});rows=k("tbody");note=k("p",{class:"empty"});entries=[];askedAt=-1/0;update(t){t.has("layout")&&performance.now()>this.askedAt+1e3?(this.askedAt=performance.now(),this.session.backend.runs().then(e=>{this.entries=e,this.show()},e=>this.note.textContent=ii(e).join(" "))):t.has("runs")&&this.show()}show(){let t=this.search.value.toLowerCase().split(/\s+/),e=this.entries.filter(s=>{let r=[s.id,s.name,s.kind,s.strategy,s.state,`seed ${s.seed}`].join(" ").toLowerCase();return t.every(o=>r.includes(o))});this.rows.replaceChildren(...e.slice(0,Dy).map(s=>this.makeRow(s)));let n=e.length-Dy;this.note.textContent=n>0?`${n} older runs are left out: search for them.`:e.length===0?"No stored run is like that.":""}makeRow(t){let e=this.session.runs.map(({header:o})=>o.run.id),n=o=>{this.session.open(o),this.element.closest("dialog")?.close()},s=e[0],r=k("td",{class:"actions"},ke("Open",()=>n([t.id]),{"aria-label":`Open ${t.id}`,disabled:e.length===1&&s===t.id}));return s!==void 0&&r.append(ke("Beside",()=>n([s,t.id]),{"aria-label":`Open ${t.id} beside ${s}`,disabled:e.includes(t.id),title:`Show it beside ${s}`})),k("tr",{"aria-current":e.includes(t.id)?"true":null},k("th",{scope:"row"},t.id),k("td",{},t.name),k("td",{},t.kind),k("td",{},t.strategy),k("td",{},t.seed),k("td",{class:t.state},t.state),k("td",{},qM(t.started)),r)}};function qM(i){let t=new Date(i),e=t.toDateString()===new Date().toDateString(),n=t.toLocaleTimeString("en-GB",{hour:"2-digit",minute:"2-digit"});return e?`today ${n}`:`${t.toLocaleDateString("en-GB",{day:"numeric",month:"short"})} ${n}`}var Oo={future:"not announced yet",open:"waiting",awarded:"assigned",started:"in progress",done:"done",lost:"not done",cancelled:"cancelled"},ja=["idle","busy","down","gone"],YM={awarded:"awarded",started:"started",completed:"done",failed:"lost",expired:"lost",cancelled:"cancelled"};function lp(i){return YM[i]??"open"}function uh(i){return Oo[lp(i)]}function Qa(i){return i.taskCount>0||i.column("status.value").includes(1)}var dh=class{constructor(t,e){this.run=t;let{header:n}=t,s=Math.max(t.column("path.first").length-1,0);this.middle=e.middle.toArray(),this.size=e.size.toArray(),this.positions=new Float32Array(3*t.agentCount),this.directions=new Float32Array(3*t.agentCount),this.status=new Uint8Array(s),this.held=new Uint16Array(s),this.lights=new Uint32Array(t.hasLights?s:0),this.isWork=Qa(t),this.moves=Array.from({length:s},(r,o)=>{let[a,l]=t.rows("path",o);return t.space!=="graph"&&l-a>1}),this.taskPositions=this.placeTasks(),this.placedTasks=n.tasks.map((r,o)=>o).filter(r=>!Number.isNaN(this.taskPositions[3*r])),this.journeys=this.placedTasks.filter(r=>t.column("task.placed")[r]===2).map(r=>({task:r,from:this.placeOf("task",r),to:this.placeOf("task",r,"to")})),this.taskStates=n.tasks.map(()=>"future"),this.taskAgents=new Int32Array(t.taskCount),this.changeStates=n.changeKinds.map(lp),this.wrecked=new Float64Array(s).fill(1/0);for(let{time:r,kind:o,agent:a}of Di(t))a>=0&&a<s&&(o==="crash"||o==="recovery")&&(this.wrecked[a]=o==="crash"?r:1/0)}run;positions;directions;status;held;lights;taskPositions;placedTasks;taskStates;taskAgents;isWork;moves;middle;size;wrecked;changeStates;journeys;moveTo(t){let{run:e,positions:n,middle:s,status:r}=this;e.positionsAt(t,n,this.directions),e.statusesAt(t,r,this.held),this.lights.forEach((c,h)=>{this.lights[h]=e.lightAt(h,t)});for(let c=0;c<r.length;c++){for(let h=0;h<3;h++)n[3*c+h]-=s[h];r[c]===3&&e.isAbsent(c,t)?n.fill(NaN,3*c,3*c+3):r[c]===3&&t>=this.wrecked[c]&&(r[c]=2)}let o=e.column("change.time"),a=e.column("change.kind"),l=e.column("change.agent");for(let c=0;c<this.taskStates.length;c++){let[h,u]=e.rows("change",c),d=qe(o,h,u,t/e.header.tick);this.taskStates[c]=d<h?"future":this.changeStates[a[d]],this.taskAgents[c]=d<h?-1:l[d]}for(let{task:c,from:h,to:u}of this.journeys){let d=this.taskStates[c];this.taskPositions.set(d==="started"||d==="done"?u:h,3*c)}}lift(t){for(let e=1;e<this.positions.length;e+=3)this.positions[e]+=t}placeOf(t,e,n="from"){return(n==="to"?["toX","toY","toZ"]:["x","y","z"]).map((s,r)=>{let o=this.run.column(`${t}.${s}`);return o.length===0?0:this.run.place(o[e],r)-this.middle[r]})}linesOf(t){let{run:e,middle:n}=this,{min:s}=e.header.box,[r,o]=[e.column(`${t}.x`),e.column(`${t}.y`)];return Array.from({length:e.column(`${t}.first`).length-1},(a,l)=>{let[c,h]=e.rows(t,l);return Array.from({length:h-c},(u,d)=>[s[0]+r[c+d]-n[0],s[1]+o[c+d]-n[1]])})}placeTasks(){let t=new Float32Array(3*this.run.taskCount).fill(NaN);return this.run.column("task.placed").forEach((e,n)=>{e>0&&t.set(this.placeOf("task",n),3*n)}),t}};var cp=12,Ny=new Set(["call","bid","refusal","defeat"]),ZM={done:"done",late:"late","not-done":"not done",unknown:"unknown",agent:""},fh=class{constructor(t){this.session=t;this.timeline=new Do(t),this.element=k("section",{class:"story","aria-label":"Story"},k("div",{class:"bar-of-tools"},this.search),this.found,this.head,this.state,this.top,this.timeline.element),this.search.addEventListener("input",()=>this.find()),this.search.addEventListener("keydown",({key:e})=>e==="Enter"&&this.found.querySelector("button")?.click())}session;element;search=k("input",{type:"search",placeholder:"Find an agent or a task","aria-label":"Find an agent or a task"});found=k("ul",{class:"found","aria-label":"Found"});head=k("header",{class:"story-head"});state=k("p",{class:"story-state"});top=k("div",{class:"story-top"});brief=ke("Bids",()=>this.toggleBids(),{class:"toggle",title:"Show calls, bids and refusals","aria-pressed":"true"});timeline;key="";askedAt=0;story=null;isBrief=!1;update(t){t.has("runs")&&jc(this.element,this.session),(t.has("selection")||t.has("runs"))&&this.load(),(t.has("time")||t.has("selection")||t.has("runs"))&&(this.showState(),this.timeline.follow())}find(){let t=this.search.value.trim().toLowerCase(),e=this.session.runs[0],n=t===""||e===void 0?[]:[...e.header.agents,...e.header.tasks].filter(r=>r.toLowerCase().includes(t));n.sort((r,o)=>Number(o.toLowerCase().startsWith(t))-Number(r.toLowerCase().startsWith(t)));let s=n.length>cp?`and ${ye(n.length-cp)} more`:t!==""&&n.length===0?"No agent or task has this name.":null;this.found.replaceChildren(...n.slice(0,cp).map(r=>k("li",{},Qc(this.session,0,r))),...s===null?[]:[k("li",{class:"faint"},s)])}load(){let t=cs(this.session);if(t===null){this.key="",this.head.replaceChildren(),this.showTroubles();return}let{run:e,selection:{kind:n,run:s},name:r}=t,o=`${e.header.run.id} ${n} ${r} ${this.session.runs.length}`,a=`${o} ${e.header.end}`,l=this.key.startsWith(`${o} `);a===this.key||l&&e.header.run.state==="running"&&performance.now()<this.askedAt+3e3||(this.key=a,this.askedAt=performance.now(),this.head.replaceChildren(k("h2",{},r),k("span",{class:"faint"},n),this.choice(s),this.brief,ke("Close",()=>this.session.select(null),{class:"link quiet"})),l||(this.search.value="",this.find(),this.say("Reading the history\u2026")),this.session.backend.story(e.header.run.id,n,r).then(c=>{a===this.key&&(this.story={story:c,run:s},this.show())},c=>a===this.key&&this.say(ii(c).join(" "))))}say(t){this.story=null,this.brief.hidden=!0,this.top.replaceChildren(),this.timeline.say(t)}toggleBids(){this.isBrief=!this.isBrief,this.brief.ariaPressed=String(!this.isBrief),this.show()}choice(t){return sr(this.session,t,e=>{let n=cs(this.session),s=this.session.runs[e];if(n!==null&&s!==void 0){let r=Po(s,n.run,n.selection);r>=0&&this.session.select({run:e,kind:n.selection.kind,index:r})}})}show(){if(this.story===null)return;let{run:t,story:{subject:e,lines:n,outcome:s,conclusion:r}}=this.story,o=h=>Cs(this.session,t,h,e),l=s==="done"&&JM(this.session.runs[t],e)?"done in time":ZM[s]??s;this.top.replaceChildren(k("p",{class:`conclusion ${s}`},...l===""?[]:[k("strong",{},l)],k("span",{},...o(r))));let c=n.filter(({kind:h})=>!this.isBrief||!Ny.has(h));this.timeline.show(`History of ${e}`,c.map(({at:h,kind:u,text:d})=>({at:h,kind:u,describe:()=>o(d)}))),this.brief.hidden=!n.some(({kind:h})=>Ny.has(h))}showState(){let t=cs(this.session);if(this.state.hidden=t===null,t===null)return;let{run:e,selection:{kind:n,index:s}}=t,r=n==="agent"?jM(e,s,this.session.time):QM(e,s,this.session);this.state.textContent!==r&&(this.state.textContent=r)}showTroubles(){let{runs:t}=this.session,e=KM(t),n=t.flatMap(({header:r},o)=>r.run.findings.map(a=>k("li",{},t.length>1?`${Ye[o]}: ${a}`:a))),s="What went wrong";this.story=null,this.top.replaceChildren(...n.length===0?[]:[k("h3",{},"What the audit found"),k("ul",{class:"findings",tabindex:0},...n)],k("p",{class:"empty"},"Select an agent or a task in the world or the chart to read its story."),...e.length===0?[]:[k("h3",{},s)]),this.timeline.show(s,e.map(r=>({at:r.at,kind:r.kind,describe:()=>this.describeTrouble(r)})))}describeTrouble(t){let[e,n,s]=sp(t),r=a=>Cs(this.session,t.run,a),o=t.names.length===1?[Qc(this.session,t.run,e)]:r(e);return[t.isShared?"":`${Ye[t.run]}: `,...o,k("strong",{},n),...r(s)]}};function KM(i){let t=new Map;return i.forEach((e,n)=>{for(let s of eh(e)){let r=[s.at.toFixed(3),s.kind,s.reason,...s.names].join(),o=t.get(r);t.set(r,{...s,run:o?.run??n,isShared:o!==void 0||i.length===1})}}),[...t.values()].sort((e,n)=>e.at-n.at)}function JM(i,t){let e=i?.column("task.due")[i.header.tasks.indexOf(t)];return e!==void 0&&Number.isFinite(i.seconds(e))}function jM(i,t,e){let{status:n,held:s}=i.statusAt(t,e);return`now ${i.isAbsent(t,e)?"not in the world":n===0&&!Qa(i)?"up":ja[n]}${s===0?"":`, with ${tr(s,"task")}`}`}function QM(i,t,e){let n=i.taskAt(t,e.time);if(n===null)return Oo.future;let s=n.agent<0?"":` (${fi(i,n.agent)})`;return`now ${uh(n.kind)}${s}, since ${zn(e,n.since)}`}var tw=["failures","kernel","negotiation","network"],ph=class{constructor(t){this.session=t}session;element=k("section",{class:"summary","aria-label":"Summary",tabindex:0});update(t){if(t.has("runs")){let{runs:e}=this.session;this.element.replaceChildren(...e.map((n,s)=>k("div",{},nw(n,e.length>1?`${Ye[s]}: `:""),...iw(n))))}}};function ew(i,{begin:t,end:e}){return`${K0(i,t)} to ${Tn(e,60,i)}`}function nw({header:i},t){let{run:e,end:n}=i,s=[["run",e.id],["kind",e.kind],["strategy",e.strategy],["seed",e.seed],...i.clock===void 0?[]:[["local time",ew(i.clock,i)]],["simulated",`${kn(n)} of ${kn(i.planned)}`],[e.state==="completed"&&e.shortfall!==""?"ended":e.state,e.endReason||"so far"],["agents",ye(i.agentCount)]];return k("div",{class:"facts"},k("h3",{},t+e.name),...e.shortfall===""?[]:[k("p",{class:"shortfall"},k("strong",{},e.shortfall)),k("ul",{},...$c(e).map(r=>k("li",{},r)))],k("dl",{},...s.flatMap(([r,o])=>[k("dt",{},r),k("dd",{},o)])),...e.reproduce===""?[]:[k("p",{class:"faint"},"The command that repeats it:"),k("code",{},e.reproduce)])}function iw(i){let t=new Map;for(let n of i.header.metrics){let s=n.name.split(".")[0];t.set(s,[...t.get(s)??[],n])}let e=n=>n==="tasks"?-2:tw.indexOf(n);return[...t].sort(([n],[s])=>e(n)-e(s)||n.localeCompare(s)).map(([n,s])=>k("table",{},k("caption",{},n),k("tbody",{},...s.map(({name:r,unit:o,column:a})=>k("tr",{},k("th",{scope:"row",title:r},Dr(r).replace(`${n} `,"")),k("td",{},On(i.column(a).at(-1),o)))))))}var sw=52;function mh(i,{header:{run:t}},e){let n=URL.createObjectURL(i);k("a",{href:n,download:`${t.name}-${t.id}${e}`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)}function ky(i,t,e){let n=k("div",{id:"saving",popover:!0,click:()=>n.hidePopover()}),s=(r,o)=>n.append(ke(r,async()=>{try{await(i.runs[0]&&o(i.runs[0]))}catch(a){e(ii(a).join(" "))}}));return s("Save picture",r=>rw(i,t).toBlob(o=>o&&mh(o,r,".png"))),i.backend.isServer&&s("Save report",async r=>{e("Writing the report\u2026"),mh(await i.backend.report(i.runs.map(({header:o})=>o.run.id)),r,".html"),e("The report is saved.")}),s("Print",()=>print()),k("div",{class:"save"},k("button",{type:"button",popovertarget:"saving"},"Save"),n)}function rw(i,t){let{runs:e,time:n}=i,s=t.copy(),r=s.width/t.element.clientWidth,o=k("canvas",{width:s.width,height:s.height+Math.round(sw*r)}),a=o.getContext("2d");a.fillStyle=ge("--paper"),a.fillRect(0,0,o.width,o.height),a.drawImage(s,0,o.height-s.height),a.scale(r,r);let l=t.element.clientWidth/e.length;return e.forEach((c,h)=>{let u=e[0].header.figures.flatMap(p=>qa(c,p)??[]).map(p=>({figure:p,value:ir(c,p,n)})).filter(({value:p})=>!Number.isNaN(p)).map(({figure:p,value:y})=>`${On(y,p.unit)} ${Nr(p,y)}`),{name:d,id:f}=c.header.run;a.fillStyle=ge("--ink"),a.font="600 14px system-ui, sans-serif",a.fillText(`${d} (${f}) at ${zn(i,n)}`,h*l+12,22,l-24),a.fillStyle=ge("--faint"),a.font="13px system-ui, sans-serif",a.fillText(u.join(" \xB7 "),h*l+12,42,l-24)}),o}function Oy(i){let[t,e,n]=[i.column("change.time"),i.column("change.kind"),i.column("task.due")],s=new Map(Di(i).filter(({kind:o})=>o==="loss").map(({task:o,text:a})=>[o,a])),r=i.header.tasks.map((o,a)=>{let[l,c]=i.rows("change",a),h=Array.from(e.subarray(l,c),g=>i.header.changeKinds[g]),u=g=>g<0?null:i.seconds(t[l+g]),d=i.taskAt(a,1/0),f=d?.kind==="completed"?d.since:null,p=Number.isFinite(i.seconds(n[a]))?i.seconds(n[a]):null,y=Number(i.column("task.late")[a].toPrecision(7))||null,m=y!==null?"late":uh(d?.kind??"announced");return[o,m,d===null||d.agent<0?null:fi(i,d.agent),u(h.indexOf("announced")),u(h.lastIndexOf("started")),f,p,y,h.filter(g=>g==="reannounced").length,m==="not done"?s.get(a)??null:null]});return{columns:[{title:"task",type:"text"},{title:"state",type:"text"},{title:"agent",type:"text"},{title:"announced",type:"instant"},{title:"started",type:"instant"},{title:"done",type:"instant"},{title:"due",type:"instant"},{title:"late by",type:"span"},{title:"taken back",type:"count"},{title:"reason",type:"text"}],rows:r}}function Uy(i){let{agents:t,squads:e,end:n,barKinds:s}=i.header,r=new Uint32Array(t.length);i.header.tasks.forEach((l,c)=>{let h=i.taskAt(c,1/0);h?.kind==="completed"&&h.agent>=0&&h.agent<t.length&&r[h.agent]++});let o=en(i),a=t.map((l,c)=>{let[h,u,d,f]=[0,0,0,0];for(let y=o.first[c];y<o.first[c+1];y++){let[m,g]=[i.seconds(o.from[y]),Math.min(i.seconds(o.to[y]),n)];s[o.kind[y]]==="down"?[u,d]=[u+g-m,d+1]:Zf(o,y)&&(h+=Math.max(g-Math.max(m,f),0),f=Math.max(f,g))}let p=e[i.column("squad")[c]]??null;return[l,p,r[c],h,n>0?h/n:0,d,u]});return{columns:[{title:"agent",type:"text"},{title:"squad",type:"text"},{title:"tasks done",type:"count"},{title:"busy",type:"span"},{title:"busy share",type:"share"},{title:"faults",type:"count"},{title:"down",type:"span"}],rows:a}}function Fy(i,t){let e=s=>{if(typeof s!="string")return s===null?"":String(Number(s.toPrecision(9)));let r=/^[=+\-@\t\r]/.test(s)?`'${s}`:s;return/[",;\n\r]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[i.map(({title:s,type:r})=>r==="span"||r==="instant"?`${s} (s)`:s),...t].map(s=>`${s.map(e).join(",")}\r
`).join("")}var hp=500,ow={task:Oy,agent:Uy},aw={count:"",share:"1",span:"s"},lw=new Intl.Collator("en",{numeric:!0}),gh=class{constructor(t){this.session=t;this.element=k("section",{class:"sheet","aria-label":"Table"},k("div",{class:"bar-of-tools"},this.kinds,this.choice,this.filter,ke("Save CSV",()=>this.save())),k("div",{class:"rows",tabindex:0},this.table,this.note))}session;element;kinds=k("div",{class:"choice",role:"group","aria-label":"Rows"});choice=k("div");filter=k("input",{type:"search",placeholder:"Filter: late, van-2","aria-label":"Filter rows",input:()=>this.show()});table=k("table");note=k("p",{class:"empty"});chosen=null;run=0;sheet={columns:[],rows:[]};order={column:-1,sign:1};update(t){t.has("runs")&&this.read()}get kind(){return this.chosen??(this.session.runs[this.run].taskCount>0?"task":"agent")}read(){let{runs:t}=this.session;this.run=Math.max(Math.min(this.run,t.length-1),0),t.length!==0&&(this.kinds.replaceChildren(...["task","agent"].map(e=>ke(e==="task"?"Tasks":"Agents",()=>{[this.chosen,this.order]=[e,{column:-1,sign:1}],this.read()},{"aria-pressed":String(e===this.kind)}))),this.choice.replaceChildren(sr(this.session,this.run,e=>{this.run=e,this.read()})),this.sheet=ow[this.kind](t[this.run]),this.show())}select(){let{rows:t}=this.sheet,e=this.filter.value.toLowerCase().split(/[\s,]+/),n=[...t.keys()].filter(o=>{let a=t[o].filter(l=>typeof l=="string").join(`
`).toLowerCase();return e.every(l=>a.includes(l))}),{column:s,sign:r}=this.order;return s<0?n:n.sort((o,a)=>{let[l,c]=[t[o][s]??null,t[a][s]??null];return l===null||c===null?+(l===null)-+(c===null):r*(typeof l=="string"?lw.compare(l,c):l-c)})}show(){let{columns:t,rows:e}=this.sheet,n=this.select(),s=[...t.keys()].filter(r=>e.some(o=>o[r]!==null));this.table.replaceChildren(k("thead",{},k("tr",{},...s.map(r=>this.makeTitle(r)))),k("tbody",{},...n.slice(0,hp).map(r=>k("tr",{},k("th",{scope:"row"},ke(String(e[r][0]),()=>this.session.select({run:this.run,kind:this.kind,index:r}),{class:"link"})),...s.slice(1).map(o=>k("td",{class:t[o].type},this.format(e[r][o]??null,o))))))),this.note.textContent=n.length===0?`No ${this.kind} ${e.length===0?"to list":"matches"}.`:n.length<=hp?"":`${ye(n.length-hp)} more rows: filter, sort or save them.`}makeTitle(t){let{title:e,type:n}=this.sheet.columns[t],s=this.order.column===t,r=()=>{this.order={column:t,sign:s?-this.order.sign:n==="text"||n==="instant"?1:-1},this.show(),this.table.querySelector("[aria-sort] button")?.focus()};return k("th",{scope:"col",class:n,"aria-sort":s&&(this.order.sign>0?"ascending":"descending")},ke(e,r,{class:"link quiet"}))}format(t,e){let{type:n}=this.sheet.columns[e];return typeof t!="number"||n==="text"?String(t??""):n==="instant"?zn(this.session,t):On(t,aw[n])}save(){let{columns:t,rows:e}=this.sheet,n=Fy(t,this.select().map(s=>e[s]));mh(new Blob(["\uFEFF",n],{type:"text/csv"}),this.session.runs[this.run],`-${this.kind}s.csv`)}};var cw=new Set(["taskswarm","kind","name","description","seed"]);function By(i){let t=[],e=(n,s)=>{if(!(t.length>=2e4))if(Array.isArray(n)&&n.some(r=>typeof r=="object"))n.forEach((r,o)=>e(r,`${s}[${o}]`));else if(typeof n=="object"&&n!==null&&!Array.isArray(n))for(let[r,o]of Object.entries(n))e(o,s===""?r:`${s}.${r}`);else cw.has(s)||t.push({path:s,value:Vi(n)})};return e(i,""),t}function zy(i,t){let e=new Set(t.header.agents),n=t.header.tasks,s=new Set(n),r=[];for(let[o,a]of Object.entries(i??{})){if(!Array.isArray(a)||a.some(u=>typeof u!="object"||u===null))continue;let l=a,c=l.map(({name:u})=>u).filter(u=>typeof u=="string"),h=c.filter(u=>s.has(u)||n.some(d=>d.startsWith(u)));h.length>0&&!c.some(u=>e.has(u))&&!Gy(i,o,new Set(h))&&r.push({path:o,entries:l,share:h.length/l.length})}return r.sort((o,a)=>a.share-o.share)}function Gy(i,t,e){return typeof i=="object"&&i!==null&&Object.entries(i).some(([n,s])=>typeof s=="string"?t===`${n}s`&&e.has(s):Gy(s,t,e))}function Vi(i){return Array.isArray(i)?`[${i.map(Vi).join(", ")}]`:typeof i=="object"&&i!==null?`{ ${Object.entries(i).map(([e,n])=>`${Vi(e)}: ${Vi(n)}`).join(", ")} }`:typeof i!="string"?String(i):!/^([-+]?[\d.]+(e[-+]?\d+)?|true|false|null|yes|no|~)$|^- |\s$/i.test(i)&&/^[\w./+-][\w ./+*?%^-]*$/.test(i)?i:JSON.stringify(i)}function up(i,t){let[,e,n]=/^(.*?)(\d*)$/.exec(i),s=n===""?`${e}-`:e;for(let r=Math.max(Number(n)+1,2);;r++){let o=`${s}${String(r).padStart(n.length,"0")}`;if(!t.has(o))return o}}function yh(i){let t=[[3600,"h"],[60,"min"],[1,"s"],[.001,"ms"],[1e-6,"us"]],[e,n]=t.find(([o])=>i>=1.5*o)??[1e-6,"us"],s=i/e,r=s>=30?10:s>=10?5:1;return`${Math.max(Math.round(s/r)*r,1)}${n}`}function dp(i){return`${Number(i.toFixed(6))}s`}var Uo=class extends Error{},Vy=[{title:"Crash",make:hw,isPossible:({agentCount:i})=>i>0},{title:"Cut link",make:uw,isPossible:({agentCount:i})=>i>1},{title:"Slow down",make:dw,isPossible:({agentCount:i})=>i>0},{title:"Add tasks",make:fw,isPossible:({tasks:i})=>i.length>0},{title:"Strategy",make:pw,isPossible:({strategies:i})=>i.length>1},{title:"Setting",make:mw,isPossible:({settings:i})=>i.length>0}];function hw(i){let t=pp(i,"Agent that crashes"),e=rr("For how long",yh(i.span)),n=k("input",{type:"checkbox",change:()=>e.disabled=n.checked});return{title:"Crash",element:Fo(t,"for",e,k("label",{},n," for good")),summary:()=>`${t.value} crashes ${n.checked?"for good":`for ${e.value}`}`,lines:s=>[fp(s,`crash: ${Vi(Rs(t))}, ${n.checked?"permanent: true":`repair: ${Rs(e)}`}`)]}}function uw(i){let t=pp(i,"Agent on one side"),e=rr("Agent on the other side; empty: everyone","","everyone");e.setAttribute("list","agent-names");let n=rr("For how long",yh(i.span));return{title:"Cut link",element:Fo("between",t,"and",e,"for",n),summary:()=>`nothing passes between ${t.value} and ${e.value||"everyone"} for ${n.value}`,lines:s=>[fp(s,`cut: { between: [${Vi(Rs(t))}]${e.value.trim()===""?"":`, and: [${Vi(e.value.trim())}]`} }, for: ${Rs(n)}`)]}}function dw(i){let t=pp(i,"Agent that slows down"),e=rr("Share of its speed","50%"),n=rr("For how long",yh(i.span)),s=()=>e.value.trim().endsWith("%")?Number.parseFloat(e.value)/100:Number(e.value);return{title:"Slow down",element:Fo(t,"to",e,"of its speed for",n),summary:()=>`${t.value} goes at ${e.value} of its speed for ${n.value}`,lines:r=>{if(!(s()>0))throw new Uo("Write a share of the speed, such as 50%.");let o=Number(s().toFixed(6));return[fp(r,`slow: ${Vi(Rs(t))}, factor: ${o}, for: ${Rs(n)}`)]}}}function fw(i){let t=i.tasks.flatMap(c=>c.entries.map(h=>({list:c,entry:h}))),e=({path:c})=>i.tasks.length>1?`${c}: `:"",n=k("select",{"aria-label":"Task to copy"},...t.map(({list:c,entry:h},u)=>k("option",{value:u},e(c)+String(h.name)))),s=k("input",{type:"number",min:1,max:100,value:1,"aria-label":"Number of tasks"}),r=k("textarea",{rows:5,spellcheck:"false","aria-label":"The new task"}),o=()=>t[Number(n.value)],a=()=>{let{entry:c}=o(),h=typeof c.name=="string"?{name:up(c.name,i.taskNames)}:{};r.value=Vi({...c,...h})},l=t.findIndex(({entry:c})=>c.name===i.task);return n.value=String(Math.max(l,0)),n.addEventListener("change",a),a(),{title:"Add tasks",element:Fo(s,"like",n,r),summary:()=>`${s.value} more in ${o().list.path}, like ${String(o().entry.name)}`,lines:()=>{let c=Math.min(Math.max(Math.floor(Number(s.value)),1),100),h=Rs(r),u=new Set(i.taskNames),d=/\bname: ("[^"]*"|[^,{}]+?)(?=\s*[,}])/.exec(h);return Array.from({length:c},(f,p)=>{let y=d?.[1]===void 0?"":d[1].replaceAll('"',""),m=p===0||y===""?y:up(y,u);return u.add(m),`${o().list.path}[]=${d===null?h:h.replace(d[0],`name: ${Vi(m)}`)}`})}}}function pw({strategies:i,settings:t}){let e=t.find(({path:s})=>s==="allocation.strategy")?.value,n=k("select",{"aria-label":"Strategy"},...i.map(s=>k("option",{value:s,disabled:s===e},s===e?`${s} (now)`:s)));return n.value=i.find(s=>s!==e)??"",{title:"Strategy",element:Fo("allocate by",n),summary:()=>`tasks are allocated by ${n.value}${e===void 0?"":` instead of ${e}`}`,lines:()=>[`allocation.strategy=${n.value}`]}}function mw({settings:i}){let t=rr("Setting","","search, such as network.loss");t.classList.add("wide"),t.type="search";let e=rr("New value","","new value"),n=k("span",{class:"faint"}),s=k("ul",{class:"found","aria-label":"Settings"}),r=()=>{let o=t.value.toLowerCase().split(/\s+/),a=i.find(c=>c.path===t.value);n.textContent=a===void 0?"":`now ${a.value}`;let l=a!==void 0?[]:i.filter(c=>o.every(h=>`${c.path} ${c.value}`.toLowerCase().includes(h))).sort((c,h)=>Hy(c.path)-Hy(h.path));s.replaceChildren(...l.slice(0,8).map(c=>k("li",{},k("button",{type:"button",class:"link",click:()=>{t.value=c.path,e.value=c.value,r(),e.select(),e.focus()}},c.path," ",k("span",{class:"value"},c.value)))))};return t.addEventListener("input",r),r(),{title:"Setting",element:Fo(t,s,"=",e,n),summary:()=>t.value===""?"a setting changes":`${t.value} becomes ${e.value||"\u2026"}`,lines:()=>[`${Rs(t)}=${Rs(e)}`]}}function fp(i,t){return`faults[]={ at: ${dp(i)}, ${t} }`}function pp({agent:i},t){let e=rr(t,i);return e.setAttribute("list","agent-names"),e.dataset.agent="",e}function rr(i,t,e=""){return k("input",{type:"text",value:t,placeholder:e,"aria-label":i,spellcheck:"false",autocomplete:"off"})}function Rs(i){let t=i.value.trim();if(t==="")throw new Uo(`Fill in: ${i.ariaLabel??"this field"}.`);return t}function Fo(...i){return k("div",{class:"fields"},...i.map(t=>typeof t=="string"?k("span",{},t):t))}function Hy(i){return i.split(/[.[]/).length}function Wy(i,t,e){let n=r=>/^[\w.=/%:-]+$/.test(r)?r:`'${r.replaceAll("'","'\\''")}'`,s=[`--at ${dp(t)}`,...e.map(r=>`--set ${n(r)}`)];return[`taskswarm fork ${i}`,...s].join(` \\
  `)}var gw=2e3,yw="Add what is to change here. The run is then simulated anew from this instant, beside this one.",_h=class{constructor(t){this.session=t;this.element=k("section",{class:"what-if","aria-label":"What if"},k("header",{},this.title,this.choice),this.timing,this.adders,this.list,this.summary,this.problem,this.simulate,this.details,this.names),this.element.addEventListener("input",()=>this.showCommand())}session;element;title=k("h2");choice=k("div");when=k("input",{type:"text",class:"wide","aria-label":"Clock time of the change",placeholder:"another time, such as 11:00",change:()=>this.goToTime()});timing=k("div",{class:"fields"});names=k("datalist",{id:"agent-names"});adders=k("div",{class:"adders",role:"group","aria-label":"Add a change"});list=k("ol",{class:"edits","aria-label":"Changes"});problem=k("p",{class:"problem",role:"alert"});simulate=ke("Simulate",()=>{this.fork()},{class:"primary"});summary=k("p",{class:"summary"});command=k("code");details=k("details",{toggle:()=>this.showCommand()},k("summary",{},"As a command"),this.command);items=[];run=0;readFor="";at=0;instant="";seen=null;scenario={settings:[],tasks:[],strategies:[]};update(t){t===Xa&&this.session.play(!1),this.at=this.session.isPlaying?this.at:this.session.time;let e=zn(this.session,this.at);this.instant!==e&&(this.instant=e,this.title.textContent=`What if, at ${e}`,this.showSummary()),t.has("runs")&&this.read(),t.has("selection")&&this.takeSelection(),this.details.open&&t.has("time")&&this.showCommand()}get parent(){return this.session.runs[Math.min(this.run,this.session.runs.length-1)]}goToTime(){let{session:t,when:e}=this,n=Z0(t.clock,e.value,t.time,t.end);this.problem.textContent=n!==null||e.value===""?"":`Write a clock time from ${zn(t,t.begin)} to ${zn(t,t.end)}.`,n!==null&&(e.value="",this.at=n,t.play(!1),t.seek(n))}read(){let t=this.parent,e=this.session.runs.map(({header:s})=>s.run.id).join(" ")+this.run;if(t===void 0||e===this.readFor)return;this.readFor=e,this.timing.replaceChildren(...this.session.clock===void 0?[]:[this.when]),this.choice.replaceChildren(sr(this.session,this.run,s=>{this.run=s,this.read()}));let n=t.header.agents.slice(0,gw);this.names.replaceChildren(...n.map(s=>k("option",{value:s}))),this.session.backend.scenario(t.header.run.id).then(({document:s,strategies:r})=>{this.scenario={settings:By(s),tasks:zy(s,t),strategies:r},this.offer()},s=>{this.problem.textContent=ii(s).join(`
`),this.offer()})}offer(){let t=this.choices(),e=Vy.filter(({isPossible:n})=>n(t));this.adders.replaceChildren(...e.map(({title:n,make:s})=>ke(n,()=>this.add(s(this.choices())),{"aria-label":`Add: ${n}`}))),this.showCommand()}choices(){let t=this.parent,e=cs(this.session),n=e?.selection.kind==="agent"?e.name:_w(t);return{...this.scenario,agentCount:t.agentCount,agent:n,span:t.header.planned/40,taskNames:new Set(t.header.tasks),task:e?.selection.kind==="task"?e.name:null}}add(t){let e=k("p",{class:"problem",role:"alert"}),n={edit:t,error:e,element:k("li",{},k("strong",{},t.title),ke("\xD7",()=>this.remove(n),{class:"link quiet","aria-label":`Remove: ${t.title}`}),t.element,e)};this.items.push(n),this.list.append(n.element),t.element.querySelector("input, select")?.focus(),this.showCommand()}remove(t){this.items=this.items.filter(e=>e!==t),t.element.remove(),this.showCommand()}takeSelection(){let t=cs(this.session);if(this.session.selection===this.seen)return;this.seen=this.session.selection;let e=this.items.at(-1)?.element.querySelector("[data-agent]");t?.selection.kind==="agent"&&e&&(e.value=t.name,this.showCommand())}showCommand(){if(this.simulate.disabled=this.items.length===0,this.details.hidden=this.items.length===0,this.showSummary(),this.parent!==void 0&&this.details.open){let t=this.items.flatMap(({edit:e})=>{try{return e.lines(this.at)}catch{return[]}});this.command.textContent=Wy(this.parent.header.run.id,this.at,t)}}showSummary(){let t=this.items.map(({edit:e})=>e.summary()).join(", and ");this.summary.textContent=t===""?yw:`At ${this.instant}, ${t}.`}async fork(){let t=this.parent,{at:e}=this,n=this.collect(e);if(!(t===void 0||n===null)){this.simulate.disabled=!0,this.simulate.textContent="Starting\u2026";try{let s=await this.session.backend.fork(t.header.run.id,e,n.flat());this.run=0,this.session.open([t.header.run.id,s]),this.session.seek(e),this.session.play(!0)}catch(s){this.showProblems(ii(s),n)}finally{this.simulate.disabled=!1,this.simulate.textContent="Simulate"}}}collect(t){this.problem.textContent="";let e=!0,n=this.items.map(({edit:s,error:r})=>{r.textContent="";try{return s.lines(t)}catch(o){if(!(o instanceof Uo))throw o;return r.textContent=o.message,e=!1,[]}});return e?n:null}showProblems(t,e){let n=[];for(let s of t){let r=h=>e.findIndex(u=>u.some(d=>s.includes(h(d)))),o=r(h=>h),a=o>=0?o:r(h=>h.slice(0,h.indexOf("=")).replace("[]","[")),l=e.length===1?0:a,c=this.items[l];if(c===void 0)n.push(s);else{let h=e[l].reduce((u,d)=>u.replace(`--set ${d}: `,""),s);c.error.textContent=[c.error.textContent,h].filter(Boolean).join(`
`)}}this.problem.textContent=n.join(`
`)}};function _w(i){let{load:t}=en(i);return i.header.agents[t.reduce((e,n,s)=>n>t[e]?s:e,0)]??""}function $y(i){let t=[{id:"story",title:"Story",place:"side",panel:new fh(i)},{id:"events",title:"Events",place:"side",panel:new rh(i)},{id:"gantt",title:"Gantt chart",place:"below",panel:new ch(i)},{id:"curves",title:"Curves",place:"below",panel:new Gc(i)},{id:"table",title:"Table",place:"below",panel:new gh(i)},{id:"summary",title:"Summary",place:"below",panel:new ph(i)},{id:"difference",title:"Difference",place:"below",panel:new th(i)}],{isServer:e,initial:n}=i.backend;return e?[...t,{id:"what-if",title:"What if",place:"side",panel:new _h(i)},{id:"runs",title:"Runs",place:"dialog",panel:new hh(i)}]:t.filter(({id:s})=>s!=="difference"||n.length>1)}var xw=12,xh=2;function Xy({runs:i,begin:t,end:e,clock:n},s,r){if(i.every(b=>en(b).from.length===0))return[];let o=lh(i).map(b=>{let T=oh(i,b.agents);return{...b,lanes:T,height:T.reduce((x,{total:C})=>x+C,4)}}),a=o.reduce((b,{height:T})=>b+T,0),l=Math.min((r-Ii)/a,1),c=Ii+a*l,h=k("canvas",{width:xh*s,height:Math.ceil(xh*c),role:"img","aria-label":"Gantt chart of the whole run"}),u=h.getContext("2d",{willReadFrequently:!0});u.scale(xh,xh);let d=12+6.5*Math.min(o.reduce((b,{name:T})=>Math.max(b,T.length),6),24),f=new Pi(t,Math.max(e,1e-6),d,s-d),p=er(u,f,Ii,n);u.fillStyle=ge("--line"),p.forEach(b=>u.fillRect(b,Ii,.5,c));let y=new ko(u,f,i,i.map(()=>null)),[m,g]=[Ii,0];for(let{name:b,agents:T,lanes:x,height:C}of o){let A=m+C*l/2;A>=g+xw&&(g=A,u.fillStyle=ge("--ink"),u.fillText(b,0,A,d-6)),u.save(),u.beginPath(),u.rect(d,0,s,c),u.clip(),u.translate(0,m),u.scale(1,l),x.reduce((_,E,F)=>(T[F]>=0&&y.draw(F,T[F],_,E),_+E.total),2),u.restore(),m+=C*l}return Oc(u),[k("ul",{class:"gantt-legend","aria-label":"Legend"},...ah(i)),h]}var qy=760,vw=500,bw=860,Sw=28,mp=40;function Yy(i,t){let e=document.getElementById("paper");addEventListener("beforeprint",()=>{i.runs.length>0&&(ty(()=>e.replaceChildren(...Mw(i,t))),i.changed("layout"))}),addEventListener("afterprint",()=>e.replaceChildren())}function Mw(i,t){let{runs:e}=i,{name:n,description:s}=e[0].header.run,r=Jf(e)??{sentence:"The run is still going on.",tone:"mixed"},o=qc(e);o.show(1/0);let l=!i.isPlaying&&i.time>i.begin&&i.time<i.end?i.time:Tw(e[0]),c=Xy(i,qy,bw),h=(u,...d)=>k("section",{},k("h2",{},u),...d);return[k("h1",{},n),k("p",{class:"description"},s),k("p",{class:`verdict ${r.tone}`},r.sentence),o.element,...e.map((u,d)=>k("p",{class:"facts"},ww(i,u,d))),h(`At ${zn(i,l)}${e.length>1?": A left, B right":""}`,t.copy({width:qy,height:vw,time:l})),...c.length===0?[]:[h(`Who did what${e.length>1?": A above B":""}`,...c)],...e.map((u,d)=>h(`What went wrong${e.length>1?` in ${Ye[d]}`:""}`,...Ew(i,u)))]}function ww(i,t,e){let{run:{id:n,strategy:s,seed:r,fork:o},end:a}=t.header,l=u=>zn(i,u),c=o===null?"":`; changed at ${l(o.at)}: ${o.changes.map(u=>Jc(u,l)).join(", ")}`,h=`Run ${n}, ${s}, seed ${r}, ${kn(a)} simulated${c}.`;return i.runs.length>1?`${Ye[e]}: ${Xc(t)?.sentence??""} ${h}`:h}function Tw(i){let[t,e]=[new Uint8Array(i.header.agents.length),new Uint16Array(i.header.agents.length)],n={time:0,score:-1/0};for(let s=1;s<mp;s++){let r=i.header.begin+(i.header.end-i.header.begin)*s/mp;i.statusesAt(r,t,e);let o=t.filter(a=>a===1).length-Math.abs(s/mp-.5);n=o>n.score?{time:r,score:o}:n}return n.time}function Ew(i,t){let{findings:e,undone:n,shortfall:s}=t.header.run,r=eh(t),o=Sw/i.runs.length,a=n.slice(0,o/2).map(({reason:u,count:d})=>`${ye(d)} not done: ${u}`),l=e.slice(0,o/2),c=r.slice(0,o-a.length-l.length),h=r.length-c.length;return r.length===0&&s===""?[k("p",{},"No fault, and no task late or taken back.")]:[k("p",{},k("strong",{},s)),k("ul",{},...l.map(u=>k("li",{},k("time",{},"audit"),u)),...a.map(u=>k("li",{},k("time",{},"at the end"),u)),...c.map(u=>k("li",{},k("time",{},zn(i,u.at)),No(u)))),k("p",{class:"facts"},h>0?`and ${ye(h)} more`:"")]}var hs=15,Ps=24,Zy=15,Aw=4,Cw={crash:"--red",recovery:"--green"},tl=[1e-4,2e-4,5e-4,.001,.002,.005,.01,.02,.05,.1,.2,.5,1,2,5,10,20,30,...[1,2,5,10,20,30].map(i=>60*i),...[1,2,4,8,12,24,48,120,240,720].map(i=>3600*i)],vh=class{constructor(t){this.session=t;let e=(s,r,o)=>{let a=document.createElement("button");return a.type="button",a.className="icon",a.ariaLabel=a.title=r,a.innerHTML=`<svg><use href="#icon-${s}"/></svg>`,a.addEventListener("click",o),a};this.playButton=e("play","Play",()=>this.toggle()),this.liveButton=document.createElement("button"),this.liveButton.type="button",this.liveButton.className="live",this.liveButton.textContent="Live",this.liveButton.title="Stay at the end of the run while it goes on",this.liveButton.addEventListener("click",()=>t.follow()),this.speeds.ariaLabel="Speed",this.speeds.title="Simulated time for each second",this.speeds.addEventListener("change",()=>t.setSpeed(Number(this.speeds.value))),this.clock.className="clock",this.track.className="track",this.track.tabIndex=0,this.track.role="slider",this.track.ariaLabel="Time",this.cursor.className="cursor",this.hint.className="hint",this.hint.hidden=!0,this.track.append(this.canvas,this.cursor,this.hint);let n=k("div",{class:"player"},e("back","Previous event (,)",()=>{this.step(-1)}),this.playButton,e("next","Next event (.)",()=>{this.step(1)}),this.speeds,this.clock,this.liveButton);this.element.append(n,this.track),this.listen(),new ResizeObserver(()=>t.changed("layout")).observe(this.track)}session;element=document.getElementById("timebar");track=document.createElement("div");canvas=document.createElement("canvas");cursor=document.createElement("div");hint=document.createElement("div");clock=document.createElement("span");playButton;liveButton;speeds=document.createElement("select");isFollowed=!0;width=0;update(t){let{session:e}=this;e.isPlaying&&this.keepInView(t.has("span")),(t.has("runs")||t.has("layout"))&&(this.width=this.track.clientWidth),(t.has("runs")||t.has("layout")||t.has("span")||t.has("difference"))&&this.draw(),this.placeCursor();let n=e.isPlaying?"pause":"play";this.playButton.ariaLabel!==(e.isPlaying?"Pause":"Play")&&(this.playButton.querySelector("use").setAttribute("href",`#icon-${n}`),this.playButton.ariaLabel=e.isPlaying?"Pause":"Play",this.playButton.title=`${this.playButton.ariaLabel} (space)`),this.liveButton.hidden=!e.isLive,this.liveButton.ariaPressed=String(e.isFollowing),this.showSpeed()}toggle(){let{session:t}=this;!t.isPlaying&&t.time>=t.end&&!t.isLive&&t.seek(t.begin),t.play(!t.isPlaying)}get sensibleSpeed(){let t=(this.whole-this.session.begin)/60,e=n=>Math.abs(Math.log(n/t));return tl.reduce((n,s)=>e(s)<e(n)?s:n)}changeSpeed(t){let e=tl.findIndex(n=>n>=this.session.speed*.999);this.session.setSpeed(tl[Math.min(Math.max(e+t,0),tl.length-1)])}async step(t){let{session:e}=this;e.play(!1);let s=e.runs.map(r=>Rw(r,"event.time",e.time,t)).filter(r=>r!==null);if(s.length>0)e.seek(t>0?Math.min(...s):Math.max(...s));else if(e.runs[0]?.column("event.time").length===0){let[r]=await e.backend.events(e.wanted[0],e.time,t).catch(()=>[]);e.seek(r?.at??e.time)}}stepMark(t){let{session:e}=this,n=e.runs.flatMap(s=>Di(s)).map(({time:s})=>s).filter(s=>(s-e.time)*t>2*e.runs[0].header.tick);n.length>0&&(e.play(!1),e.seek(t>0?Math.min(...n):Math.max(...n)))}get from(){return this.session.view[0]}get to(){return this.session.view[1]}get whole(){return this.session.length}timeAt(t){let e=this.track.getBoundingClientRect();return this.from+(t-e.left)/Math.max(e.width,1)*(this.to-this.from)}xOf(t){return(t-this.from)/Math.max(this.to-this.from,1e-9)*this.width}listen(){let{track:t,session:e}=this,n=!1;t.addEventListener("pointerdown",s=>{s.button===0&&(t.setPointerCapture(s.pointerId),n=e.isPlaying,e.play(!1),e.seek(this.markAt(s.clientX)[0]?.time??this.timeAt(s.clientX)))}),t.addEventListener("pointermove",s=>{t.hasPointerCapture(s.pointerId)&&e.seek(Math.max(this.timeAt(s.clientX),e.span===null?e.begin:0)),this.showHint(s.clientX)}),t.addEventListener("pointerup",()=>n&&e.play(!0)),t.addEventListener("pointercancel",()=>n&&e.play(!0)),t.addEventListener("pointerleave",()=>{this.hint.hidden=!0}),t.addEventListener("dblclick",()=>e.resetZoom()),t.addEventListener("wheel",s=>{if(s.preventDefault(),Math.abs(s.deltaX)>Math.abs(s.deltaY)||s.shiftKey){let r=(s.deltaX||s.deltaY)/this.width*(this.to-this.from);e.zoom(this.from+r,this.to+r)}else this.zoom(this.timeAt(s.clientX),1.0015**s.deltaY)},{passive:!1})}zoom(t,e){let n=Math.max(this.whole*1e-6,1e-6),s=Math.min(Math.max((this.to-this.from)*e,n),this.whole),r=(t-this.from)/Math.max(this.to-this.from,1e-12);this.session.zoom(t-r*s,t+(1-r)*s)}keepInView(t){let{time:e}=this.session,n=this.to-this.from,s=e>=this.from&&e<=this.to;!s&&this.isFollowed&&!t?this.session.zoom(e-.05*n,e+.95*n):this.isFollowed=s}placeCursor(){let{session:t,track:e}=this;new Pi(this.from,this.to,0,this.width).place(this.cursor,t.time);let n=Tn(t.time,this.whole/5e3,t.clock),s=t.clock===void 0?kn(t.end):Tn(t.end,60,t.clock);(this.clock.textContent!==n||this.clock.dataset.end!==s)&&(this.clock.dataset.end=s,this.clock.textContent=n,e.ariaValueMin="0",e.ariaValueMax=t.end.toPrecision(6),e.ariaValueNow=t.time.toPrecision(6),e.ariaValueText=n)}showSpeed(){let{speed:t}=this.session;if(Number(this.speeds.value)!==t){let e=tl.filter(s=>s>=this.whole/6e3&&s<=this.whole/2),n=[...new Set([...e,t])].sort((s,r)=>s-r);this.speeds.replaceChildren(...n.map(s=>{let r=new Option(s<60?`${s}\xD7`:`${kn(s)}/s`,String(s));return r.selected=s===t,r}))}}markAt(t){let e=t-this.track.getBoundingClientRect().left,n=[null],s=Aw+.01;for(let r of this.session.runs)for(let o of Di(r)){let a=Math.abs(this.xOf(o.time)-e);a<s&&(n=[o,r],s=a)}return n}showHint(t){let[e,n]=this.markAt(t),s=e?.time??this.timeAt(t);this.hint.hidden=s<0||s>this.whole,this.hint.textContent=Tn(s,(this.to-this.from)/1e3,this.session.clock)+(e===null?"":` \xB7 ${ih(n,e)}`);let r=t-this.track.getBoundingClientRect().left,o=Math.min(Math.max(r-this.hint.offsetWidth/2,0),this.width-this.hint.offsetWidth);this.hint.style.transform=`translateX(${Math.round(o)}px)`}draw(){let{canvas:t,session:e,width:n}=this,s=hs+Ps+Zy,r=devicePixelRatio;(t.width!==Math.round(n*r)||t.height!==Math.round(s*r))&&(t.width=Math.round(n*r),t.height=Math.round(s*r));let o=t.getContext("2d");if(o.setTransform(r,0,0,r,0,0),o.clearRect(0,0,n,s),n===0||e.runs.length===0)return;o.fillStyle=ge("--line"),o.fillRect(0,hs+Ps,n,1),this.drawTimes(o,n),e.runs.forEach((u,d)=>this.drawAwards(o,u,d,n)),e.runs.forEach(u=>this.drawMarks(o,u));let a=(u,d,f)=>{if(u!=null){let p=this.xOf(u);o.fillStyle=ge(d),o.fillRect(p-.75,0,1.5,hs+Ps),o.strokeStyle=ge("--panel"),o.lineWidth=4,o.lineJoin="round",o.strokeText(f,p+5,hs+9),o.fillText(f,p+5,hs+9),o.lineWidth=1}};o.textAlign="left";let l=e.runs[1]?.header.run.fork?.at,c=e.difference?.event?.at,h=l!==void 0&&c!==void 0&&Math.abs(this.xOf(c)-this.xOf(l))<30;if(a(l,"--pink",h?"":"fork"),a(c,"--ink",h?"fork, first difference":"first difference"),e.span!==null&&this.to-this.from<.999*this.whole&&(o.fillStyle=ge("--faint"),o.fillRect(n*this.from/this.whole,s-2,Math.max(n*(this.to-this.from)/this.whole,8),2)),e.isLive){let u=this.xOf(e.end);o.globalAlpha=.6,o.fillStyle=ge("--panel"),o.fillRect(u,0,n-u,hs+Ps),o.globalAlpha=1}}drawTimes(t,e){t.translate(0,hs+Ps+2);let n=er(t,new Pi(this.from,this.to,0,e),Zy,this.session.clock);t.fillStyle=ge("--line"),n.forEach(s=>t.fillRect(s,-2,1,4)),t.translate(0,-hs-Ps-2)}drawAwards(t,e,n,s){let r=new Float32Array(Math.ceil(s/3)),o=e.column("change.time"),a=e.column("change.kind"),l=e.header.changeKinds.indexOf("awarded");for(let h=0;h<o.length;h++){let u=this.xOf(o[h]*e.header.tick)/3;a[h]===l&&u>=0&&u<r.length&&r[Math.floor(u)]++}let c=Math.max(...r,3);t.fillStyle=t.strokeStyle=ge(n===0?"--accent":"--pink"),t.globalAlpha=n===0?.55:1,t.beginPath(),r.forEach((h,u)=>{let d=hs+Ps-Math.sqrt(h/c)*(Ps-2);n===0?t.fillRect(3*u,d,2,hs+Ps-d):t.lineTo(3*u+1,d)}),t.stroke(),t.globalAlpha=1}drawMarks(t,e){let n="";for(let{time:s,kind:r}of Di(e)){let o=this.xOf(s),a=r+Math.round(o);o<-5||o>this.width+5||a===n||(n=a,t.fillStyle=ge(Cw[r]??"--orange"),t.beginPath(),r==="crash"?(t.moveTo(o-4.5,2),t.lineTo(o+4.5,2),t.lineTo(o,11)):r==="recovery"?(t.moveTo(o-4,11),t.lineTo(o+4,11),t.lineTo(o,3)):t.rect(o-1,4,2,7),t.fill())}}};function Rw(i,t,e,n){let s=i.column(t),r=e/i.header.tick,o=qe(s,0,s.length,r+.5*n)+(n>0?1:0);return o<0||o>=s.length?null:i.seconds(s[o])}var Pw={running:"running",completed:"completed",failed:"failed",interrupted:"interrupted"};function Iw({state:i,shortfall:t}){return i==="completed"&&t!==""?{kind:"short",text:t}:{kind:i,text:Pw[i]}}function Ky(i){let t=document.getElementById("runs"),e=i.runs[0]?.header.run.name;document.title=e===void 0?"TaskSwarm":`${e} - TaskSwarm`,document.getElementById("title").textContent=e??"TaskSwarm",t.replaceChildren(...i.runs.map(({header:n},s)=>{let{run:r}=n,o=document.createElement("span");o.className="run";let a=document.createElement("span"),l=Iw(r);a.className=`state ${l.kind}`,a.textContent=l.text,a.title=[r.endReason,...$c(r)].join(`
`);let c=r.fork===null?"":` \xB7 fork of ${r.fork.parent} at ${Tn(r.fork.at,1,i.clock)}`,h=document.createElement("span");h.className="facts",h.textContent=`${r.strategy} \xB7 seed ${r.seed}${c}`;let u=(r.fork?.changes??[]).map(({path:d,before:f,after:p})=>`${d}: ${f??"none"} \u2192 ${p??"none"}`);if(h.title=[`Run ${r.id}`,r.reproduce,...u].join(`
`),o.append(a,h),i.runs.length>1){let d=document.createElement("b");d.textContent="AB"[s],o.prepend(d);let f=document.createElement("button");f.type="button",f.className="icon small",f.ariaLabel=f.title=`Close run ${"AB"[s]}`,f.innerHTML='<svg><use href="#icon-close"/></svg>',f.addEventListener("click",()=>i.open(i.wanted.filter((p,y)=>y!==s))),o.append(f)}return o}))}var Si={LEFT:0,MIDDLE:1,RIGHT:2,ROTATE:0,DOLLY:1,PAN:2},Oi={ROTATE:0,PAN:1,DOLLY_PAN:2,DOLLY_ROTATE:3},A_=0,Kp=1,C_=2;var Gl=1,R_=2,ha=3,xr=0,ni=1,$n=2,$r=0,ua=1,Jp=2,jp=3,Qp=4,Iu=5;var Xr=100,P_=101,I_=102,L_=103,D_=104,N_=200,Lu=201,k_=202,O_=203,tm=204,Hl=205,U_=206,F_=207,B_=208,z_=209,G_=210,H_=211,V_=212,W_=213,$_=214,Kh=0,Jh=1,jh=2,ta=3,Qh=4,tu=5,eu=6,nu=7,em=0,X_=1,q_=2,ps=0,nm=1,im=2,sm=3,rm=4,om=5,am=6,lm=7;var cm=300,qr=301,da=302,Du=303,Nu=304,iu=1e3,ds=1001,su=1002,Fn=1003,Y_=1004;var Vl=1005;var pn=1006,fa=1007;var Gs=1008;var Mi=1009,hm=1010,um=1011,pa=1012,ku=1013,Ki=1014,Ji=1015,ji=1016,Ou=1017,Uu=1018,Yr=1020,dm=35902,fm=35899,pm=1021,mm=1022,Qi=1023,Fs=1026,Hs=1027,Wl=1028,Fu=1029,vr=1030,Bu=1031;var zu=1033,$l=33776,Xl=33777,ql=33778,Yl=33779,Gu=35840,Hu=35841,Vu=35842,Wu=35843,$u=36196,Xu=37492,qu=37496,Yu=37488,Zu=37489,Zl=37490,Ku=37491,Ju=37808,ju=37809,Qu=37810,td=37811,ed=37812,nd=37813,id=37814,sd=37815,rd=37816,od=37817,ad=37818,ld=37819,cd=37820,hd=37821,ud=36492,dd=36494,fd=36495,pd=36283,md=36284,Kl=36285,gd=36286;var hl=2300,ru=2301,Yh=2302,Bp=2303,zp=2400,Gp=2401,Hp=2402;var Z_=3200;var gm=0,K_=1,wi="",Qn="srgb",ul="srgb-linear",dl="linear",Be="srgb";var Zh=7680;var J_=519,j_=512,Q_=513,tx=514,ym=515,ex=516,nx=517,_m=518,xm=519,ix=35044,vm=35048;var Jl="300 es",ki=2e3,fl=2001;function Lw(i){for(let t=i.length-1;t>=0;--t)if(i[t]>=65535)return!0;return!1}function Dw(i){return ArrayBuffer.isView(i)&&!(i instanceof DataView)}function pl(i){return document.createElementNS("http://www.w3.org/1999/xhtml",i)}function sx(){let i=pl("canvas");return i.style.display="block",i}var Jy={},ea=null;function bm(...i){let t="THREE."+i.shift();ea?ea("log",t,...i):console.log(t,...i)}function rx(i){let t=i[0];if(typeof t=="string"&&t.startsWith("TSL:")){let e=i[1];e&&e.isStackTrace?i[0]+=" "+e.getLocation():i[1]='Stack trace not available. Enable "THREE.Node.captureStackTrace" to capture stack traces.'}return i}function ne(...i){i=rx(i);let t="THREE."+i.shift();if(ea)ea("warn",t,...i);else{let e=i[0];e&&e.isStackTrace?console.warn(e.getError(t)):console.warn(t,...i)}}function ce(...i){i=rx(i);let t="THREE."+i.shift();if(ea)ea("error",t,...i);else{let e=i[0];e&&e.isStackTrace?console.error(e.getError(t)):console.error(t,...i)}}function ol(...i){let t=i.join(" ");t in Jy||(Jy[t]=!0,ne(...i))}function ox(i,t,e){return new Promise(function(n,s){function r(){switch(i.clientWaitSync(t,i.SYNC_FLUSH_COMMANDS_BIT,0)){case i.WAIT_FAILED:s();break;case i.TIMEOUT_EXPIRED:setTimeout(r,e);break;default:n()}}setTimeout(r,e)})}var ax={[Kh]:Kh,[jh]:eu,[Qh]:Qh,[ta]:tu,[Jh]:Jh,[eu]:jh,[nu]:nu,[tu]:ta},qi=class{addEventListener(t,e){this._listeners===void 0&&(this._listeners={});let n=this._listeners;n[t]===void 0&&(n[t]=[]),n[t].indexOf(e)===-1&&n[t].push(e)}hasEventListener(t,e){let n=this._listeners;return n===void 0?!1:n[t]!==void 0&&n[t].indexOf(e)!==-1}removeEventListener(t,e){let n=this._listeners;if(n===void 0)return;let s=n[t];if(s!==void 0){let r=s.indexOf(e);r!==-1&&s.splice(r,1)}}dispatchEvent(t){let e=this._listeners;if(e===void 0)return;let n=e[t.type];if(n!==void 0){t.target=this;let s=n.slice(0);for(let r=0,o=s.length;r<o;r++)s[r].call(this,t);t.target=null}}},Vn=["00","01","02","03","04","05","06","07","08","09","0a","0b","0c","0d","0e","0f","10","11","12","13","14","15","16","17","18","19","1a","1b","1c","1d","1e","1f","20","21","22","23","24","25","26","27","28","29","2a","2b","2c","2d","2e","2f","30","31","32","33","34","35","36","37","38","39","3a","3b","3c","3d","3e","3f","40","41","42","43","44","45","46","47","48","49","4a","4b","4c","4d","4e","4f","50","51","52","53","54","55","56","57","58","59","5a","5b","5c","5d","5e","5f","60","61","62","63","64","65","66","67","68","69","6a","6b","6c","6d","6e","6f","70","71","72","73","74","75","76","77","78","79","7a","7b","7c","7d","7e","7f","80","81","82","83","84","85","86","87","88","89","8a","8b","8c","8d","8e","8f","90","91","92","93","94","95","96","97","98","99","9a","9b","9c","9d","9e","9f","a0","a1","a2","a3","a4","a5","a6","a7","a8","a9","aa","ab","ac","ad","ae","af","b0","b1","b2","b3","b4","b5","b6","b7","b8","b9","ba","bb","bc","bd","be","bf","c0","c1","c2","c3","c4","c5","c6","c7","c8","c9","ca","cb","cc","cd","ce","cf","d0","d1","d2","d3","d4","d5","d6","d7","d8","d9","da","db","dc","dd","de","df","e0","e1","e2","e3","e4","e5","e6","e7","e8","e9","ea","eb","ec","ed","ee","ef","f0","f1","f2","f3","f4","f5","f6","f7","f8","f9","fa","fb","fc","fd","fe","ff"],jy=1234567,jo=Math.PI/180,na=180/Math.PI;function Zr(){let i=Math.random()*4294967295|0,t=Math.random()*4294967295|0,e=Math.random()*4294967295|0,n=Math.random()*4294967295|0;return(Vn[i&255]+Vn[i>>8&255]+Vn[i>>16&255]+Vn[i>>24&255]+"-"+Vn[t&255]+Vn[t>>8&255]+"-"+Vn[t>>16&15|64]+Vn[t>>24&255]+"-"+Vn[e&63|128]+Vn[e>>8&255]+"-"+Vn[e>>16&255]+Vn[e>>24&255]+Vn[n&255]+Vn[n>>8&255]+Vn[n>>16&255]+Vn[n>>24&255]).toLowerCase()}function be(i,t,e){return Math.max(t,Math.min(e,i))}function Sm(i,t){return(i%t+t)%t}function Nw(i,t,e,n,s){return n+(i-t)*(s-n)/(e-t)}function kw(i,t,e){return i!==t?(e-i)/(t-i):0}function al(i,t,e){return(1-e)*i+e*t}function Ow(i,t,e,n){return al(i,t,1-Math.exp(-e*n))}function Uw(i,t=1){return t-Math.abs(Sm(i,t*2)-t)}function Fw(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*(3-2*i))}function Bw(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*i*(i*(i*6-15)+10))}function zw(i,t){return i+Math.floor(Math.random()*(t-i+1))}function Gw(i,t){return i+Math.random()*(t-i)}function Hw(i){return i*(.5-Math.random())}function Vw(i){i!==void 0&&(jy=i);let t=jy+=1831565813;return t=Math.imul(t^t>>>15,t|1),t^=t+Math.imul(t^t>>>7,t|61),((t^t>>>14)>>>0)/4294967296}function Ww(i){return i*jo}function $w(i){return i*na}function Xw(i){return i>0&&Number.isInteger(i)&&2**Math.round(Math.log2(i))===i}function qw(i){return Math.pow(2,Math.ceil(Math.log(i)/Math.LN2))}function Mm(i){return Math.pow(2,Math.floor(Math.log(i)/Math.LN2))}function Yw(i,t,e,n,s){let r=Math.cos,o=Math.sin,a=r(e/2),l=o(e/2),c=r((t+n)/2),h=o((t+n)/2),u=r((t-n)/2),d=o((t-n)/2),f=r((n-t)/2),p=o((n-t)/2);switch(s){case"XYX":i.set(a*h,l*u,l*d,a*c);break;case"YZY":i.set(l*d,a*h,l*u,a*c);break;case"ZXZ":i.set(l*u,l*d,a*h,a*c);break;case"XZX":i.set(a*h,l*p,l*f,a*c);break;case"YXY":i.set(l*f,a*h,l*p,a*c);break;case"ZYZ":i.set(l*p,l*f,a*h,a*c);break;default:ne("MathUtils: .setQuaternionFromProperEuler() encountered an unknown order: "+s)}}function wm(i){switch(i.constructor){case Uint32Array:return 4294967295;case Uint16Array:return 65535;case Uint8Array:case Uint8ClampedArray:return 255;case Int32Array:return 2147483647;case Int16Array:return 32767;case Int8Array:return 127;default:return}}function lx(i,t){if(t.constructor===Float32Array)return i;let e=wm(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.max(i/e,-1)}function cx(i,t){if(t.constructor===Float32Array)return i;let e=wm(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.round(i*e)}var yd={DEG2RAD:jo,RAD2DEG:na,generateUUID:Zr,clamp:be,euclideanModulo:Sm,mapLinear:Nw,inverseLerp:kw,lerp:al,damp:Ow,pingpong:Uw,smoothstep:Fw,smootherstep:Bw,randInt:zw,randFloat:Gw,randFloatSpread:Hw,seededRandom:Vw,degToRad:Ww,radToDeg:$w,isPowerOfTwo:Xw,ceilPowerOfTwo:qw,floorPowerOfTwo:Mm,setQuaternionFromProperEuler:Yw,normalize:cx,denormalize:lx},gt=class{static{this.prototype.isVector2=!0}constructor(t=0,e=0){this.x=t,this.y=e}get width(){return this.x}set width(t){this.x=t}get height(){return this.y}set height(t){this.y=t}set(t,e){return this.x=t,this.y=e,this}setScalar(t){return this.x=t,this.y=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;default:throw new Error("THREE.Vector2: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;default:throw new Error("THREE.Vector2: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y)}copy(t){return this.x=t.x,this.y=t.y,this}add(t){return this.x+=t.x,this.y+=t.y,this}addScalar(t){return this.x+=t,this.y+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this}subScalar(t){return this.x-=t,this.y-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this}multiply(t){return this.x*=t.x,this.y*=t.y,this}multiplyScalar(t){return this.x*=t,this.y*=t,this}divide(t){return this.x/=t.x,this.y/=t.y,this}divideScalar(t){return this.multiplyScalar(1/t)}applyMatrix3(t){let e=this.x,n=this.y,s=t.elements;return this.x=s[0]*e+s[3]*n+s[6],this.y=s[1]*e+s[4]*n+s[7],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this}clamp(t,e){return this.x=be(this.x,t.x,e.x),this.y=be(this.y,t.y,e.y),this}clampScalar(t,e){return this.x=be(this.x,t,e),this.y=be(this.y,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(be(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this}negate(){return this.x=-this.x,this.y=-this.y,this}dot(t){return this.x*t.x+this.y*t.y}cross(t){return this.x*t.y-this.y*t.x}lengthSq(){return this.x*this.x+this.y*this.y}length(){return Math.sqrt(this.x*this.x+this.y*this.y)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)}normalize(){return this.divideScalar(this.length()||1)}angle(){return Math.atan2(-this.y,-this.x)+Math.PI}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(be(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y;return e*e+n*n}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this}equals(t){return t.x===this.x&&t.y===this.y}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this}rotateAround(t,e){let n=Math.cos(e),s=Math.sin(e),r=this.x-t.x,o=this.y-t.y;return this.x=r*n-o*s+t.x,this.y=r*s+o*n+t.y,this}random(){return this.x=Math.random(),this.y=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y}},yi=class{constructor(t=0,e=0,n=0,s=1){this.isQuaternion=!0,this._x=t,this._y=e,this._z=n,this._w=s}static slerpFlat(t,e,n,s,r,o,a){let l=n[s+0],c=n[s+1],h=n[s+2],u=n[s+3],d=r[o+0],f=r[o+1],p=r[o+2],y=r[o+3];if(u!==y||l!==d||c!==f||h!==p){let m=l*d+c*f+h*p+u*y;m<0&&(d=-d,f=-f,p=-p,y=-y,m=-m);let g=1-a;if(m<.9995){let b=Math.acos(m),T=Math.sin(b);g=Math.sin(g*b)/T,a=Math.sin(a*b)/T,l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a}else{l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a;let b=1/Math.sqrt(l*l+c*c+h*h+u*u);l*=b,c*=b,h*=b,u*=b}}t[e]=l,t[e+1]=c,t[e+2]=h,t[e+3]=u}static multiplyQuaternionsFlat(t,e,n,s,r,o){let a=n[s],l=n[s+1],c=n[s+2],h=n[s+3],u=r[o],d=r[o+1],f=r[o+2],p=r[o+3];return t[e]=a*p+h*u+l*f-c*d,t[e+1]=l*p+h*d+c*u-a*f,t[e+2]=c*p+h*f+a*d-l*u,t[e+3]=h*p-a*u-l*d-c*f,t}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get w(){return this._w}set w(t){this._w=t,this._onChangeCallback()}set(t,e,n,s){return this._x=t,this._y=e,this._z=n,this._w=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._w)}copy(t){return this._x=t.x,this._y=t.y,this._z=t.z,this._w=t.w,this._onChangeCallback(),this}setFromEuler(t,e=!0){let n=t._x,s=t._y,r=t._z,o=t._order,a=Math.cos,l=Math.sin,c=a(n/2),h=a(s/2),u=a(r/2),d=l(n/2),f=l(s/2),p=l(r/2);switch(o){case"XYZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"YXZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"ZXY":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"ZYX":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"YZX":this._x=d*h*u+c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u-d*f*p;break;case"XZY":this._x=d*h*u-c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u+d*f*p;break;default:ne("Quaternion: .setFromEuler() encountered an unknown order: "+o)}return e===!0&&this._onChangeCallback(),this}setFromAxisAngle(t,e){let n=e/2,s=Math.sin(n);return this._x=t.x*s,this._y=t.y*s,this._z=t.z*s,this._w=Math.cos(n),this._onChangeCallback(),this}setFromRotationMatrix(t){let e=t.elements,n=e[0],s=e[4],r=e[8],o=e[1],a=e[5],l=e[9],c=e[2],h=e[6],u=e[10],d=n+a+u;if(d>0){let f=.5/Math.sqrt(d+1);this._w=.25/f,this._x=(h-l)*f,this._y=(r-c)*f,this._z=(o-s)*f}else if(n>a&&n>u){let f=2*Math.sqrt(1+n-a-u);this._w=(h-l)/f,this._x=.25*f,this._y=(s+o)/f,this._z=(r+c)/f}else if(a>u){let f=2*Math.sqrt(1+a-n-u);this._w=(r-c)/f,this._x=(s+o)/f,this._y=.25*f,this._z=(l+h)/f}else{let f=2*Math.sqrt(1+u-n-a);this._w=(o-s)/f,this._x=(r+c)/f,this._y=(l+h)/f,this._z=.25*f}return this._onChangeCallback(),this}setFromUnitVectors(t,e){let n=t.dot(e)+1;return n<1e-8?(n=0,Math.abs(t.x)>Math.abs(t.z)?(this._x=-t.y,this._y=t.x,this._z=0,this._w=n):(this._x=0,this._y=-t.z,this._z=t.y,this._w=n)):(this._x=t.y*e.z-t.z*e.y,this._y=t.z*e.x-t.x*e.z,this._z=t.x*e.y-t.y*e.x,this._w=n),this.normalize()}angleTo(t){return 2*Math.acos(Math.abs(be(this.dot(t),-1,1)))}rotateTowards(t,e){let n=this.angleTo(t);if(n===0)return this;let s=Math.min(1,e/n);return this.slerp(t,s),this}identity(){return this.set(0,0,0,1)}invert(){return this.conjugate()}conjugate(){return this._x*=-1,this._y*=-1,this._z*=-1,this._onChangeCallback(),this}dot(t){return this._x*t._x+this._y*t._y+this._z*t._z+this._w*t._w}lengthSq(){return this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w}length(){return Math.sqrt(this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w)}normalize(){let t=this.length();return t===0?(this._x=0,this._y=0,this._z=0,this._w=1):(t=1/t,this._x=this._x*t,this._y=this._y*t,this._z=this._z*t,this._w=this._w*t),this._onChangeCallback(),this}multiply(t){return this.multiplyQuaternions(this,t)}premultiply(t){return this.multiplyQuaternions(t,this)}multiplyQuaternions(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=e._x,l=e._y,c=e._z,h=e._w;return this._x=n*h+o*a+s*c-r*l,this._y=s*h+o*l+r*a-n*c,this._z=r*h+o*c+n*l-s*a,this._w=o*h-n*a-s*l-r*c,this._onChangeCallback(),this}slerp(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=this.dot(t);a<0&&(n=-n,s=-s,r=-r,o=-o,a=-a);let l=1-e;if(a<.9995){let c=Math.acos(a),h=Math.sin(c);l=Math.sin(l*c)/h,e=Math.sin(e*c)/h,this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this._onChangeCallback()}else this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this.normalize();return this}slerpQuaternions(t,e,n){return this.copy(t).slerp(e,n)}random(){let t=2*Math.PI*Math.random(),e=2*Math.PI*Math.random(),n=Math.random(),s=Math.sqrt(1-n),r=Math.sqrt(n);return this.set(s*Math.sin(t),s*Math.cos(t),r*Math.sin(e),r*Math.cos(e))}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._w===this._w}fromArray(t,e=0){return this._x=t[e],this._y=t[e+1],this._z=t[e+2],this._w=t[e+3],this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._w,t}fromBufferAttribute(t,e){return this._x=t.getX(e),this._y=t.getY(e),this._z=t.getZ(e),this._w=t.getW(e),this._onChangeCallback(),this}toJSON(){return this.toArray()}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._w}},z=class{static{this.prototype.isVector3=!0}constructor(t=0,e=0,n=0){this.x=t,this.y=e,this.z=n}set(t,e,n){return n===void 0&&(n=this.z),this.x=t,this.y=e,this.z=n,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;default:throw new Error("THREE.Vector3: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;default:throw new Error("THREE.Vector3: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this}multiplyVectors(t,e){return this.x=t.x*e.x,this.y=t.y*e.y,this.z=t.z*e.z,this}applyEuler(t){return this.applyQuaternion(Qy.setFromEuler(t))}applyAxisAngle(t,e){return this.applyQuaternion(Qy.setFromAxisAngle(t,e))}applyMatrix3(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[3]*n+r[6]*s,this.y=r[1]*e+r[4]*n+r[7]*s,this.z=r[2]*e+r[5]*n+r[8]*s,this}applyNormalMatrix(t){return this.applyMatrix3(t).normalize()}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=t.elements,o=1/(r[3]*e+r[7]*n+r[11]*s+r[15]);return this.x=(r[0]*e+r[4]*n+r[8]*s+r[12])*o,this.y=(r[1]*e+r[5]*n+r[9]*s+r[13])*o,this.z=(r[2]*e+r[6]*n+r[10]*s+r[14])*o,this}applyQuaternion(t){let e=this.x,n=this.y,s=this.z,r=t.x,o=t.y,a=t.z,l=t.w,c=2*(o*s-a*n),h=2*(a*e-r*s),u=2*(r*n-o*e);return this.x=e+l*c+o*u-a*h,this.y=n+l*h+a*c-r*u,this.z=s+l*u+r*h-o*c,this}project(t){return this.applyMatrix4(t.matrixWorldInverse).applyMatrix4(t.projectionMatrix)}unproject(t){return this.applyMatrix4(t.projectionMatrixInverse).applyMatrix4(t.matrixWorld)}transformDirection(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[4]*n+r[8]*s,this.y=r[1]*e+r[5]*n+r[9]*s,this.z=r[2]*e+r[6]*n+r[10]*s,this.normalize()}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this}divideScalar(t){return this.multiplyScalar(1/t)}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this}clamp(t,e){return this.x=be(this.x,t.x,e.x),this.y=be(this.y,t.y,e.y),this.z=be(this.z,t.z,e.z),this}clampScalar(t,e){return this.x=be(this.x,t,e),this.y=be(this.y,t,e),this.z=be(this.z,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(be(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this}cross(t){return this.crossVectors(this,t)}crossVectors(t,e){let n=t.x,s=t.y,r=t.z,o=e.x,a=e.y,l=e.z;return this.x=s*l-r*a,this.y=r*o-n*l,this.z=n*a-s*o,this}projectOnVector(t){let e=t.lengthSq();if(e===0)return this.set(0,0,0);let n=t.dot(this)/e;return this.copy(t).multiplyScalar(n)}projectOnPlane(t){return gp.copy(this).projectOnVector(t),this.sub(gp)}reflect(t){return this.sub(gp.copy(t).multiplyScalar(2*this.dot(t)))}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(be(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y,s=this.z-t.z;return e*e+n*n+s*s}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)+Math.abs(this.z-t.z)}setFromSpherical(t){return this.setFromSphericalCoords(t.radius,t.phi,t.theta)}setFromSphericalCoords(t,e,n){let s=Math.sin(e)*t;return this.x=s*Math.sin(n),this.y=Math.cos(e)*t,this.z=s*Math.cos(n),this}setFromCylindrical(t){return this.setFromCylindricalCoords(t.radius,t.theta,t.y)}setFromCylindricalCoords(t,e,n){return this.x=t*Math.sin(e),this.y=n,this.z=t*Math.cos(e),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this}setFromMatrixScale(t){let e=this.setFromMatrixColumn(t,0).length(),n=this.setFromMatrixColumn(t,1).length(),s=this.setFromMatrixColumn(t,2).length();return this.x=e,this.y=n,this.z=s,this}setFromMatrixColumn(t,e){return this.fromArray(t.elements,e*4)}setFromMatrix3Column(t,e){return this.fromArray(t.elements,e*3)}setFromEuler(t){return this.x=t._x,this.y=t._y,this.z=t._z,this}setFromColor(t){return this.x=t.r,this.y=t.g,this.z=t.b,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this}randomDirection(){let t=Math.random()*Math.PI*2,e=Math.random()*2-1,n=Math.sqrt(1-e*e);return this.x=n*Math.cos(t),this.y=e,this.z=n*Math.sin(t),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z}},gp=new z,Qy=new yi,fe=class{static{this.prototype.isMatrix3=!0}constructor(t,e,n,s,r,o,a,l,c){this.elements=[1,0,0,0,1,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c)}set(t,e,n,s,r,o,a,l,c){let h=this.elements;return h[0]=t,h[1]=s,h[2]=a,h[3]=e,h[4]=r,h[5]=l,h[6]=n,h[7]=o,h[8]=c,this}identity(){return this.set(1,0,0,0,1,0,0,0,1),this}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],this}extractBasis(t,e,n){return t.setFromMatrix3Column(this,0),e.setFromMatrix3Column(this,1),n.setFromMatrix3Column(this,2),this}setFromMatrix4(t){let e=t.elements;return this.set(e[0],e[4],e[8],e[1],e[5],e[9],e[2],e[6],e[10]),this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[3],l=n[6],c=n[1],h=n[4],u=n[7],d=n[2],f=n[5],p=n[8],y=s[0],m=s[3],g=s[6],b=s[1],T=s[4],x=s[7],C=s[2],A=s[5],_=s[8];return r[0]=o*y+a*b+l*C,r[3]=o*m+a*T+l*A,r[6]=o*g+a*x+l*_,r[1]=c*y+h*b+u*C,r[4]=c*m+h*T+u*A,r[7]=c*g+h*x+u*_,r[2]=d*y+f*b+p*C,r[5]=d*m+f*T+p*A,r[8]=d*g+f*x+p*_,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[3]*=t,e[6]*=t,e[1]*=t,e[4]*=t,e[7]*=t,e[2]*=t,e[5]*=t,e[8]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8];return e*o*h-e*a*c-n*r*h+n*a*l+s*r*c-s*o*l}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=h*o-a*c,d=a*l-h*r,f=c*r-o*l,p=e*u+n*d+s*f;if(p===0)return this.set(0,0,0,0,0,0,0,0,0);let y=1/p;return t[0]=u*y,t[1]=(s*c-h*n)*y,t[2]=(a*n-s*o)*y,t[3]=d*y,t[4]=(h*e-s*l)*y,t[5]=(s*r-a*e)*y,t[6]=f*y,t[7]=(n*l-c*e)*y,t[8]=(o*e-n*r)*y,this}transpose(){let t,e=this.elements;return t=e[1],e[1]=e[3],e[3]=t,t=e[2],e[2]=e[6],e[6]=t,t=e[5],e[5]=e[7],e[7]=t,this}getNormalMatrix(t){return this.setFromMatrix4(t).invert().transpose()}transposeIntoArray(t){let e=this.elements;return t[0]=e[0],t[1]=e[3],t[2]=e[6],t[3]=e[1],t[4]=e[4],t[5]=e[7],t[6]=e[2],t[7]=e[5],t[8]=e[8],this}setUvTransform(t,e,n,s,r,o,a){let l=Math.cos(r),c=Math.sin(r);return this.set(n*l,n*c,-n*(l*o+c*a)+o+t,-s*c,s*l,-s*(-c*o+l*a)+a+e,0,0,1),this}scale(t,e){return ol("Matrix3: .scale() is deprecated. Use .makeScale() instead."),this.premultiply(yp.makeScale(t,e)),this}rotate(t){return ol("Matrix3: .rotate() is deprecated. Use .makeRotation() instead."),this.premultiply(yp.makeRotation(-t)),this}translate(t,e){return ol("Matrix3: .translate() is deprecated. Use .makeTranslation() instead."),this.premultiply(yp.makeTranslation(t,e)),this}makeTranslation(t,e){return t.isVector2?this.set(1,0,t.x,0,1,t.y,0,0,1):this.set(1,0,t,0,1,e,0,0,1),this}makeRotation(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,n,e,0,0,0,1),this}makeScale(t,e){return this.set(t,0,0,0,e,0,0,0,1),this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<9;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<9;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t}clone(){return new this.constructor().fromArray(this.elements)}},yp=new fe,t_=new fe().set(.4123908,.3575843,.1804808,.212639,.7151687,.0721923,.0193308,.1191948,.9505322),e_=new fe().set(3.2409699,-1.5373832,-.4986108,-.9692436,1.8759675,.0415551,.0556301,-.203977,1.0569715);function Zw(){let i={enabled:!0,workingColorSpace:ul,spaces:{},convert:function(s,r,o){return this.enabled===!1||r===o||!r||!o||(this.spaces[r].transfer===Be&&(s.r=Us(s.r),s.g=Us(s.g),s.b=Us(s.b)),this.spaces[r].primaries!==this.spaces[o].primaries&&(s.applyMatrix3(this.spaces[r].toXYZ),s.applyMatrix3(this.spaces[o].fromXYZ)),this.spaces[o].transfer===Be&&(s.r=Qo(s.r),s.g=Qo(s.g),s.b=Qo(s.b))),s},workingToColorSpace:function(s,r){return this.convert(s,this.workingColorSpace,r)},colorSpaceToWorking:function(s,r){return this.convert(s,r,this.workingColorSpace)},getPrimaries:function(s){return this.spaces[s].primaries},getTransfer:function(s){return s===wi?dl:this.spaces[s].transfer},getToneMappingMode:function(s){return this.spaces[s].outputColorSpaceConfig.toneMappingMode||"standard"},getLuminanceCoefficients:function(s,r=this.workingColorSpace){return s.fromArray(this.spaces[r].luminanceCoefficients)},define:function(s){Object.assign(this.spaces,s)},_getMatrix:function(s,r,o){return s.copy(this.spaces[o].fromXYZ).multiply(this.spaces[r].toXYZ)},_getDrawingBufferColorSpace:function(s){return this.spaces[s].outputColorSpaceConfig.drawingBufferColorSpace},_getUnpackColorSpace:function(s=this.workingColorSpace){return this.spaces[s].workingColorSpaceConfig.unpackColorSpace}},t=[.64,.33,.3,.6,.15,.06],e=[.2126,.7152,.0722],n=[.3127,.329];return i.define({[ul]:{primaries:t,whitePoint:n,transfer:dl,toXYZ:t_,fromXYZ:e_,luminanceCoefficients:e,workingColorSpaceConfig:{unpackColorSpace:Qn},outputColorSpaceConfig:{drawingBufferColorSpace:Qn}},[Qn]:{primaries:t,whitePoint:n,transfer:Be,toXYZ:t_,fromXYZ:e_,luminanceCoefficients:e,outputColorSpaceConfig:{drawingBufferColorSpace:Qn}}}),i}var Te=Zw();function Us(i){return i<.04045?i*.0773993808:Math.pow(i*.9478672986+.0521327014,2.4)}function Qo(i){return i<.0031308?i*12.92:1.055*Math.pow(i,.41666)-.055}var Bo,ou=class{static getDataURL(t,e="image/png"){if(/^data:/i.test(t.src)||typeof HTMLCanvasElement>"u")return t.src;let n;if(t instanceof HTMLCanvasElement)n=t;else{Bo===void 0&&(Bo=pl("canvas")),Bo.width=t.width,Bo.height=t.height;let s=Bo.getContext("2d");t instanceof ImageData?s.putImageData(t,0,0):s.drawImage(t,0,0,t.width,t.height),n=Bo}return n.toDataURL(e)}static sRGBToLinear(t){if(typeof HTMLImageElement<"u"&&t instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&t instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&t instanceof ImageBitmap){let e=pl("canvas");e.width=t.width,e.height=t.height;let n=e.getContext("2d");n.drawImage(t,0,0,t.width,t.height);let s=n.getImageData(0,0,t.width,t.height),r=s.data;for(let o=0;o<r.length;o++)r[o]=Us(r[o]/255)*255;return n.putImageData(s,0,0),e}else if(t.data){let e=t.data.slice(0);for(let n=0;n<e.length;n++)e instanceof Uint8Array||e instanceof Uint8ClampedArray?e[n]=Math.floor(Us(e[n]/255)*255):e[n]=Us(e[n]);return{data:e,width:t.width,height:t.height}}else return ne("ImageUtils.sRGBToLinear(): Unsupported image type. No color space conversion applied."),t}},Kw=0,ia=class{constructor(t=null){this.isTextureSource=!0,Object.defineProperty(this,"id",{value:Kw++}),this.uuid=Zr(),this.data=t,this.dataReady=!0,this.version=0}getSize(t){let e=this.data;return typeof HTMLVideoElement<"u"&&e instanceof HTMLVideoElement?t.set(e.videoWidth,e.videoHeight,0):typeof VideoFrame<"u"&&e instanceof VideoFrame?t.set(e.displayWidth,e.displayHeight,0):e!==null?t.set(e.width||0,e.height||0,e.depth||0):t.set(0,0,0),t}set needsUpdate(t){t===!0&&this.version++}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.images[this.uuid]!==void 0)return t.images[this.uuid];let n={uuid:this.uuid,url:""},s=this.data;if(s!==null){let r;if(Array.isArray(s)){r=[];for(let o=0,a=s.length;o<a;o++)s[o].isDataTexture?r.push(_p(s[o].image)):r.push(_p(s[o]))}else r=_p(s);n.url=r}return e||(t.images[this.uuid]=n),n}};function _p(i){return typeof HTMLImageElement<"u"&&i instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&i instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&i instanceof ImageBitmap?ou.getDataURL(i):i.data?{data:Array.from(i.data),width:i.width,height:i.height,type:i.data.constructor.name}:(ne("Texture: Unable to serialize Texture."),{})}var Jw=0,xp=new z,Gn=class i extends qi{constructor(t=i.DEFAULT_IMAGE,e=i.DEFAULT_MAPPING,n=ds,s=ds,r=pn,o=Gs,a=Qi,l=Mi,c=i.DEFAULT_ANISOTROPY,h=wi){super(),this.isTexture=!0,Object.defineProperty(this,"id",{value:Jw++}),this.uuid=Zr(),this.name="",this.source=new ia(t),this.mipmaps=[],this.mapping=e,this.channel=0,this.wrapS=n,this.wrapT=s,this.magFilter=r,this.minFilter=o,this.anisotropy=c,this.format=a,this.internalFormat=null,this.type=l,this.offset=new gt(0,0),this.repeat=new gt(1,1),this.center=new gt(0,0),this.rotation=0,this.matrixAutoUpdate=!0,this.matrix=new fe,this.generateMipmaps=!0,this.mipmapsAutoUpdate=!0,this.premultiplyAlpha=!1,this.flipY=!0,this.unpackAlignment=4,this.colorSpace=h,this.userData={},this.updateRanges=[],this.version=0,this.onUpdate=null,this.renderTarget=null,this.isRenderTargetTexture=!1,this.isArrayTexture=!!(t&&t.depth&&t.depth>1),this.pmremVersion=0,this.isPMREMTexture=!1,this.normalized=!1}get width(){return this.source.getSize(xp).x}get height(){return this.source.getSize(xp).y}get depth(){return this.source.getSize(xp).z}get image(){return this.source.data}set image(t){this.source.data=t}updateMatrix(){this.matrix.setUvTransform(this.offset.x,this.offset.y,this.repeat.x,this.repeat.y,this.rotation,this.center.x,this.center.y)}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}clone(){return new this.constructor().copy(this)}copy(t){return this.name=t.name,this.source=t.source,this.mipmaps=t.mipmaps.slice(0),this.mapping=t.mapping,this.channel=t.channel,this.wrapS=t.wrapS,this.wrapT=t.wrapT,this.magFilter=t.magFilter,this.minFilter=t.minFilter,this.anisotropy=t.anisotropy,this.format=t.format,this.internalFormat=t.internalFormat,this.type=t.type,this.normalized=t.normalized,this.offset.copy(t.offset),this.repeat.copy(t.repeat),this.center.copy(t.center),this.rotation=t.rotation,this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrix.copy(t.matrix),this.generateMipmaps=t.generateMipmaps,this.mipmapsAutoUpdate=t.mipmapsAutoUpdate,this.premultiplyAlpha=t.premultiplyAlpha,this.flipY=t.flipY,this.unpackAlignment=t.unpackAlignment,this.colorSpace=t.colorSpace,this.renderTarget=t.renderTarget,this.isRenderTargetTexture=t.isRenderTargetTexture,this.isPMREMTexture=t.isPMREMTexture,this.isArrayTexture=t.isArrayTexture,this.userData=JSON.parse(JSON.stringify(t.userData)),this.needsUpdate=!0,this}setValues(t){for(let e in t){let n=t[e];if(n===void 0){ne(`Texture.setValues(): parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ne(`Texture.setValues(): property '${e}' does not exist.`);continue}s&&n&&s.isVector2&&n.isVector2||s&&n&&s.isVector3&&n.isVector3||s&&n&&s.isMatrix3&&n.isMatrix3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.textures[this.uuid]!==void 0)return t.textures[this.uuid];let n={metadata:{version:4.7,type:"Texture",generator:"Texture.toJSON"},uuid:this.uuid,name:this.name,image:this.source.toJSON(t).uuid,mapping:this.mapping,channel:this.channel,repeat:[this.repeat.x,this.repeat.y],offset:[this.offset.x,this.offset.y],center:[this.center.x,this.center.y],rotation:this.rotation,wrap:[this.wrapS,this.wrapT],format:this.format,internalFormat:this.internalFormat,type:this.type,normalized:this.normalized,colorSpace:this.colorSpace,minFilter:this.minFilter,magFilter:this.magFilter,anisotropy:this.anisotropy,flipY:this.flipY,generateMipmaps:this.generateMipmaps,mipmapsAutoUpdate:this.mipmapsAutoUpdate,premultiplyAlpha:this.premultiplyAlpha,unpackAlignment:this.unpackAlignment};return Object.keys(this.userData).length>0&&(n.userData=this.userData),e||(t.textures[this.uuid]=n),n}dispose(){this.dispatchEvent({type:"dispose"})}transformUv(t){if(this.mapping!==cm)return t;if(t.applyMatrix3(this.matrix),t.x<0||t.x>1)switch(this.wrapS){case iu:t.x=t.x-Math.floor(t.x);break;case ds:t.x=t.x<0?0:1;break;case su:Math.abs(Math.floor(t.x)%2)===1?t.x=Math.ceil(t.x)-t.x:t.x=t.x-Math.floor(t.x);break}if(t.y<0||t.y>1)switch(this.wrapT){case iu:t.y=t.y-Math.floor(t.y);break;case ds:t.y=t.y<0?0:1;break;case su:Math.abs(Math.floor(t.y)%2)===1?t.y=Math.ceil(t.y)-t.y:t.y=t.y-Math.floor(t.y);break}return this.flipY&&(t.y=1-t.y),t}set needsUpdate(t){t===!0&&(this.version++,this.source.needsUpdate=!0)}set needsPMREMUpdate(t){t===!0&&this.pmremVersion++}};Gn.DEFAULT_IMAGE=null;Gn.DEFAULT_MAPPING=cm;Gn.DEFAULT_ANISOTROPY=1;var an=class{static{this.prototype.isVector4=!0}constructor(t=0,e=0,n=0,s=1){this.x=t,this.y=e,this.z=n,this.w=s}get width(){return this.z}set width(t){this.z=t}get height(){return this.w}set height(t){this.w=t}set(t,e,n,s){return this.x=t,this.y=e,this.z=n,this.w=s,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this.w=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setW(t){return this.w=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;case 3:this.w=e;break;default:throw new Error("THREE.Vector4: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;case 3:return this.w;default:throw new Error("THREE.Vector4: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z,this.w)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this.w=t.w!==void 0?t.w:1,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this.w+=t.w,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this.w+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this.w=t.w+e.w,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this.w+=t.w*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this.w-=t.w,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this.w-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this.w=t.w-e.w,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this.w*=t.w,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this.w*=t,this}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=this.w,o=t.elements;return this.x=o[0]*e+o[4]*n+o[8]*s+o[12]*r,this.y=o[1]*e+o[5]*n+o[9]*s+o[13]*r,this.z=o[2]*e+o[6]*n+o[10]*s+o[14]*r,this.w=o[3]*e+o[7]*n+o[11]*s+o[15]*r,this}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this.w/=t.w,this}divideScalar(t){return this.multiplyScalar(1/t)}setAxisAngleFromQuaternion(t){this.w=2*Math.acos(t.w);let e=Math.sqrt(1-t.w*t.w);return e<1e-4?(this.x=1,this.y=0,this.z=0):(this.x=t.x/e,this.y=t.y/e,this.z=t.z/e),this}setAxisAngleFromRotationMatrix(t){let e,n,s,r,l=t.elements,c=l[0],h=l[4],u=l[8],d=l[1],f=l[5],p=l[9],y=l[2],m=l[6],g=l[10];if(Math.abs(h-d)<.01&&Math.abs(u-y)<.01&&Math.abs(p-m)<.01){if(Math.abs(h+d)<.1&&Math.abs(u+y)<.1&&Math.abs(p+m)<.1&&Math.abs(c+f+g-3)<.1)return this.set(1,0,0,0),this;e=Math.PI;let T=(c+1)/2,x=(f+1)/2,C=(g+1)/2,A=(h+d)/4,_=(u+y)/4,E=(p+m)/4;return T>x&&T>C?T<.01?(n=0,s=.707106781,r=.707106781):(n=Math.sqrt(T),s=A/n,r=_/n):x>C?x<.01?(n=.707106781,s=0,r=.707106781):(s=Math.sqrt(x),n=A/s,r=E/s):C<.01?(n=.707106781,s=.707106781,r=0):(r=Math.sqrt(C),n=_/r,s=E/r),this.set(n,s,r,e),this}let b=Math.sqrt((m-p)*(m-p)+(u-y)*(u-y)+(d-h)*(d-h));return Math.abs(b)<.001&&(b=1),this.x=(m-p)/b,this.y=(u-y)/b,this.z=(d-h)/b,this.w=Math.acos((c+f+g-1)/2),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this.w=e[15],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this.w=Math.min(this.w,t.w),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this.w=Math.max(this.w,t.w),this}clamp(t,e){return this.x=be(this.x,t.x,e.x),this.y=be(this.y,t.y,e.y),this.z=be(this.z,t.z,e.z),this.w=be(this.w,t.w,e.w),this}clampScalar(t,e){return this.x=be(this.x,t,e),this.y=be(this.y,t,e),this.z=be(this.z,t,e),this.w=be(this.w,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(be(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this.w=Math.floor(this.w),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this.w=Math.ceil(this.w),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this.w=Math.round(this.w),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this.w=Math.trunc(this.w),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this.w=-this.w,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z+this.w*t.w}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)+Math.abs(this.w)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this.w+=(t.w-this.w)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this.w=t.w+(e.w-t.w)*n,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z&&t.w===this.w}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this.w=t[e+3],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t[e+3]=this.w,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this.w=t.getW(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this.w=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z,yield this.w}},au=class extends qi{constructor(t=1,e=1,n={}){super(),n=Object.assign({generateMipmaps:!1,internalFormat:null,minFilter:pn,depthBuffer:!0,stencilBuffer:!1,resolveColorBuffer:!0,resolveDepthBuffer:!0,resolveStencilBuffer:!0,storeMultisampledColorBuffer:!0,storeMultisampledDepthBuffer:!0,storeMultisampledStencilBuffer:!0,depthTexture:null,samples:0,count:1,depth:1,multiview:!1,useArrayDepthTexture:!1},n),this.isRenderTarget=!0,this.width=t,this.height=e,this.depth=n.depth,this.scissor=new an(0,0,t,e),this.scissorTest=!1,this.viewport=new an(0,0,t,e),this.textures=[];let s=n.count;for(let r=0;r<s;r++)this.textures[r]=new Gn({width:t,height:e,depth:n.depth}),this.textures[r].isRenderTargetTexture=!0,this.textures[r].renderTarget=this;this._setTextureOptions(n),this.depthBuffer=n.depthBuffer,this.stencilBuffer=n.stencilBuffer,this.resolveColorBuffer=n.resolveColorBuffer,this.resolveDepthBuffer=n.resolveDepthBuffer,this.resolveStencilBuffer=n.resolveStencilBuffer,this.storeMultisampledColorBuffer=n.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=n.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=n.storeMultisampledStencilBuffer,this._depthTexture=null,this.depthTexture=n.depthTexture,this.samples=n.samples,this.multiview=n.multiview,this.useArrayDepthTexture=n.useArrayDepthTexture}_setTextureOptions(t={}){let e={minFilter:pn,generateMipmaps:!1,flipY:!1,internalFormat:null};t.mapping!==void 0&&(e.mapping=t.mapping),t.wrapS!==void 0&&(e.wrapS=t.wrapS),t.wrapT!==void 0&&(e.wrapT=t.wrapT),t.wrapR!==void 0&&(e.wrapR=t.wrapR),t.magFilter!==void 0&&(e.magFilter=t.magFilter),t.minFilter!==void 0&&(e.minFilter=t.minFilter),t.format!==void 0&&(e.format=t.format),t.type!==void 0&&(e.type=t.type),t.anisotropy!==void 0&&(e.anisotropy=t.anisotropy),t.colorSpace!==void 0&&(e.colorSpace=t.colorSpace),t.flipY!==void 0&&(e.flipY=t.flipY),t.generateMipmaps!==void 0&&(e.generateMipmaps=t.generateMipmaps),t.mipmapsAutoUpdate!==void 0&&(e.mipmapsAutoUpdate=t.mipmapsAutoUpdate),t.internalFormat!==void 0&&(e.internalFormat=t.internalFormat);for(let n=0;n<this.textures.length;n++)this.textures[n].setValues(e)}get texture(){return this.textures[0]}set texture(t){this.textures[0]=t}set depthTexture(t){this._depthTexture!==null&&this._depthTexture.renderTarget===this&&(this._depthTexture.renderTarget=null),t!==null&&t.renderTarget===null&&(t.renderTarget=this),this._depthTexture=t}get depthTexture(){return this._depthTexture}setSize(t,e,n=1){if(this.width!==t||this.height!==e||this.depth!==n){this.width=t,this.height=e,this.depth=n;for(let s=0,r=this.textures.length;s<r;s++)this.textures[s].image.width=t,this.textures[s].image.height=e,this.textures[s].image.depth=n,this.textures[s].isData3DTexture!==!0&&(this.textures[s].isArrayTexture=this.textures[s].image.depth>1);this.dispose()}this.viewport.set(0,0,t,e),this.scissor.set(0,0,t,e)}clone(){return new this.constructor().copy(this)}copy(t){this.width=t.width,this.height=t.height,this.depth=t.depth,this.scissor.copy(t.scissor),this.scissorTest=t.scissorTest,this.viewport.copy(t.viewport),this.textures.length=0;for(let e=0,n=t.textures.length;e<n;e++){this.textures[e]=t.textures[e].clone(),this.textures[e].isRenderTargetTexture=!0,this.textures[e].renderTarget=this;let s=Object.assign({},t.textures[e].image);this.textures[e].source=new ia(s)}if(this.depthBuffer=t.depthBuffer,this.stencilBuffer=t.stencilBuffer,this.resolveColorBuffer=t.resolveColorBuffer,this.resolveDepthBuffer=t.resolveDepthBuffer,this.resolveStencilBuffer=t.resolveStencilBuffer,this.storeMultisampledColorBuffer=t.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=t.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=t.storeMultisampledStencilBuffer,t.depthTexture!==null)if(t.depthTexture.renderTarget===t){let e=t.depthTexture.clone();e.renderTarget=null,this.depthTexture=e}else this.depthTexture=t.depthTexture;else this.depthTexture=null;return this.samples=t.samples,this.multiview=t.multiview,this.useArrayDepthTexture=t.useArrayDepthTexture,this}dispose(){this.dispatchEvent({type:"dispose"})}},_i=class extends au{constructor(t=1,e=1,n={}){super(t,e,n),this.isWebGLRenderTarget=!0}},ml=class extends Gn{constructor(t=null,e=1,n=1,s=1){super(null),this.isDataArrayTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=Fn,this.minFilter=Fn,this.wrapR=ds,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1,this.layerUpdates=new Set}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}addLayerUpdate(t){this.layerUpdates.add(t)}clearLayerUpdates(){this.layerUpdates.clear()}};var lu=class extends Gn{constructor(t=null,e=1,n=1,s=1){super(null),this.isData3DTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=Fn,this.minFilter=Fn,this.wrapR=ds,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}};var Ze=class i{static{this.prototype.isMatrix4=!0}constructor(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){this.elements=[1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m)}set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){let g=this.elements;return g[0]=t,g[4]=e,g[8]=n,g[12]=s,g[1]=r,g[5]=o,g[9]=a,g[13]=l,g[2]=c,g[6]=h,g[10]=u,g[14]=d,g[3]=f,g[7]=p,g[11]=y,g[15]=m,this}identity(){return this.set(1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1),this}clone(){return new i().fromArray(this.elements)}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],e[9]=n[9],e[10]=n[10],e[11]=n[11],e[12]=n[12],e[13]=n[13],e[14]=n[14],e[15]=n[15],this}copyPosition(t){let e=this.elements,n=t.elements;return e[12]=n[12],e[13]=n[13],e[14]=n[14],this}setFromMatrix3(t){let e=t.elements;return this.set(e[0],e[3],e[6],0,e[1],e[4],e[7],0,e[2],e[5],e[8],0,0,0,0,1),this}extractBasis(t,e,n){return this.determinantAffine()===0?(t.set(1,0,0),e.set(0,1,0),n.set(0,0,1),this):(t.setFromMatrixColumn(this,0),e.setFromMatrixColumn(this,1),n.setFromMatrixColumn(this,2),this)}makeBasis(t,e,n){return this.set(t.x,e.x,n.x,0,t.y,e.y,n.y,0,t.z,e.z,n.z,0,0,0,0,1),this}extractRotation(t){if(t.determinantAffine()===0)return this.identity();let e=this.elements,n=t.elements,s=1/zo.setFromMatrixColumn(t,0).length(),r=1/zo.setFromMatrixColumn(t,1).length(),o=1/zo.setFromMatrixColumn(t,2).length();return e[0]=n[0]*s,e[1]=n[1]*s,e[2]=n[2]*s,e[3]=0,e[4]=n[4]*r,e[5]=n[5]*r,e[6]=n[6]*r,e[7]=0,e[8]=n[8]*o,e[9]=n[9]*o,e[10]=n[10]*o,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromEuler(t){let e=this.elements,n=t.x,s=t.y,r=t.z,o=Math.cos(n),a=Math.sin(n),l=Math.cos(s),c=Math.sin(s),h=Math.cos(r),u=Math.sin(r);if(t.order==="XYZ"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=-l*u,e[8]=c,e[1]=f+p*c,e[5]=d-y*c,e[9]=-a*l,e[2]=y-d*c,e[6]=p+f*c,e[10]=o*l}else if(t.order==="YXZ"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d+y*a,e[4]=p*a-f,e[8]=o*c,e[1]=o*u,e[5]=o*h,e[9]=-a,e[2]=f*a-p,e[6]=y+d*a,e[10]=o*l}else if(t.order==="ZXY"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d-y*a,e[4]=-o*u,e[8]=p+f*a,e[1]=f+p*a,e[5]=o*h,e[9]=y-d*a,e[2]=-o*c,e[6]=a,e[10]=o*l}else if(t.order==="ZYX"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=p*c-f,e[8]=d*c+y,e[1]=l*u,e[5]=y*c+d,e[9]=f*c-p,e[2]=-c,e[6]=a*l,e[10]=o*l}else if(t.order==="YZX"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=y-d*u,e[8]=p*u+f,e[1]=u,e[5]=o*h,e[9]=-a*h,e[2]=-c*h,e[6]=f*u+p,e[10]=d-y*u}else if(t.order==="XZY"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=-u,e[8]=c*h,e[1]=d*u+y,e[5]=o*h,e[9]=f*u-p,e[2]=p*u-f,e[6]=a*h,e[10]=y*u+d}return e[3]=0,e[7]=0,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromQuaternion(t){return this.compose(jw,t,Qw)}lookAt(t,e,n){let s=this.elements;return pi.subVectors(t,e),pi.lengthSq()===0&&(pi.z=1),pi.normalize(),or.crossVectors(n,pi),or.lengthSq()===0&&(Math.abs(n.z)===1?pi.x+=1e-4:pi.z+=1e-4,pi.normalize(),or.crossVectors(n,pi)),or.normalize(),bh.crossVectors(pi,or),s[0]=or.x,s[4]=bh.x,s[8]=pi.x,s[1]=or.y,s[5]=bh.y,s[9]=pi.y,s[2]=or.z,s[6]=bh.z,s[10]=pi.z,this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[4],l=n[8],c=n[12],h=n[1],u=n[5],d=n[9],f=n[13],p=n[2],y=n[6],m=n[10],g=n[14],b=n[3],T=n[7],x=n[11],C=n[15],A=s[0],_=s[4],E=s[8],F=s[12],L=s[1],I=s[5],V=s[9],$=s[13],D=s[2],H=s[6],q=s[10],G=s[14],ct=s[3],K=s[7],Q=s[11],et=s[15];return r[0]=o*A+a*L+l*D+c*ct,r[4]=o*_+a*I+l*H+c*K,r[8]=o*E+a*V+l*q+c*Q,r[12]=o*F+a*$+l*G+c*et,r[1]=h*A+u*L+d*D+f*ct,r[5]=h*_+u*I+d*H+f*K,r[9]=h*E+u*V+d*q+f*Q,r[13]=h*F+u*$+d*G+f*et,r[2]=p*A+y*L+m*D+g*ct,r[6]=p*_+y*I+m*H+g*K,r[10]=p*E+y*V+m*q+g*Q,r[14]=p*F+y*$+m*G+g*et,r[3]=b*A+T*L+x*D+C*ct,r[7]=b*_+T*I+x*H+C*K,r[11]=b*E+T*V+x*q+C*Q,r[15]=b*F+T*$+x*G+C*et,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[4]*=t,e[8]*=t,e[12]*=t,e[1]*=t,e[5]*=t,e[9]*=t,e[13]*=t,e[2]*=t,e[6]*=t,e[10]*=t,e[14]*=t,e[3]*=t,e[7]*=t,e[11]*=t,e[15]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[12],o=t[1],a=t[5],l=t[9],c=t[13],h=t[2],u=t[6],d=t[10],f=t[14],p=t[3],y=t[7],m=t[11],g=t[15],b=l*f-c*d,T=a*f-c*u,x=a*d-l*u,C=o*f-c*h,A=o*d-l*h,_=o*u-a*h;return e*(y*b-m*T+g*x)-n*(p*b-m*C+g*A)+s*(p*T-y*C+g*_)-r*(p*x-y*A+m*_)}determinantAffine(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[1],o=t[5],a=t[9],l=t[2],c=t[6],h=t[10];return e*(o*h-a*c)-n*(r*h-a*l)+s*(r*c-o*l)}transpose(){let t=this.elements,e;return e=t[1],t[1]=t[4],t[4]=e,e=t[2],t[2]=t[8],t[8]=e,e=t[6],t[6]=t[9],t[9]=e,e=t[3],t[3]=t[12],t[12]=e,e=t[7],t[7]=t[13],t[13]=e,e=t[11],t[11]=t[14],t[14]=e,this}setPosition(t,e,n){let s=this.elements;return t.isVector3?(s[12]=t.x,s[13]=t.y,s[14]=t.z):(s[12]=t,s[13]=e,s[14]=n),this}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=t[9],d=t[10],f=t[11],p=t[12],y=t[13],m=t[14],g=t[15],b=e*a-n*o,T=e*l-s*o,x=e*c-r*o,C=n*l-s*a,A=n*c-r*a,_=s*c-r*l,E=h*y-u*p,F=h*m-d*p,L=h*g-f*p,I=u*m-d*y,V=u*g-f*y,$=d*g-f*m,D=b*$-T*V+x*I+C*L-A*F+_*E;if(D===0)return this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0);let H=1/D;return t[0]=(a*$-l*V+c*I)*H,t[1]=(s*V-n*$-r*I)*H,t[2]=(y*_-m*A+g*C)*H,t[3]=(d*A-u*_-f*C)*H,t[4]=(l*L-o*$-c*F)*H,t[5]=(e*$-s*L+r*F)*H,t[6]=(m*x-p*_-g*T)*H,t[7]=(h*_-d*x+f*T)*H,t[8]=(o*V-a*L+c*E)*H,t[9]=(n*L-e*V-r*E)*H,t[10]=(p*A-y*x+g*b)*H,t[11]=(u*x-h*A-f*b)*H,t[12]=(a*F-o*I-l*E)*H,t[13]=(e*I-n*F+s*E)*H,t[14]=(y*T-p*C-m*b)*H,t[15]=(h*C-u*T+d*b)*H,this}scale(t){let e=this.elements,n=t.x,s=t.y,r=t.z;return e[0]*=n,e[4]*=s,e[8]*=r,e[1]*=n,e[5]*=s,e[9]*=r,e[2]*=n,e[6]*=s,e[10]*=r,e[3]*=n,e[7]*=s,e[11]*=r,this}getMaxScaleOnAxis(){let t=this.elements,e=t[0]*t[0]+t[1]*t[1]+t[2]*t[2],n=t[4]*t[4]+t[5]*t[5]+t[6]*t[6],s=t[8]*t[8]+t[9]*t[9]+t[10]*t[10];return Math.sqrt(Math.max(e,n,s))}makeTranslation(t,e,n){return t.isVector3?this.set(1,0,0,t.x,0,1,0,t.y,0,0,1,t.z,0,0,0,1):this.set(1,0,0,t,0,1,0,e,0,0,1,n,0,0,0,1),this}makeRotationX(t){let e=Math.cos(t),n=Math.sin(t);return this.set(1,0,0,0,0,e,-n,0,0,n,e,0,0,0,0,1),this}makeRotationY(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,0,n,0,0,1,0,0,-n,0,e,0,0,0,0,1),this}makeRotationZ(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,0,n,e,0,0,0,0,1,0,0,0,0,1),this}makeRotationAxis(t,e){let n=Math.cos(e),s=Math.sin(e),r=1-n,o=t.x,a=t.y,l=t.z,c=r*o,h=r*a;return this.set(c*o+n,c*a-s*l,c*l+s*a,0,c*a+s*l,h*a+n,h*l-s*o,0,c*l-s*a,h*l+s*o,r*l*l+n,0,0,0,0,1),this}makeScale(t,e,n){return this.set(t,0,0,0,0,e,0,0,0,0,n,0,0,0,0,1),this}makeShear(t,e,n,s,r,o){return this.set(1,n,r,0,t,1,o,0,e,s,1,0,0,0,0,1),this}compose(t,e,n){let s=this.elements,r=e._x,o=e._y,a=e._z,l=e._w,c=r+r,h=o+o,u=a+a,d=r*c,f=r*h,p=r*u,y=o*h,m=o*u,g=a*u,b=l*c,T=l*h,x=l*u,C=n.x,A=n.y,_=n.z;return s[0]=(1-(y+g))*C,s[1]=(f+x)*C,s[2]=(p-T)*C,s[3]=0,s[4]=(f-x)*A,s[5]=(1-(d+g))*A,s[6]=(m+b)*A,s[7]=0,s[8]=(p+T)*_,s[9]=(m-b)*_,s[10]=(1-(d+y))*_,s[11]=0,s[12]=t.x,s[13]=t.y,s[14]=t.z,s[15]=1,this}decompose(t,e,n){let s=this.elements;t.x=s[12],t.y=s[13],t.z=s[14];let r=this.determinantAffine();if(r===0)return n.set(1,1,1),e.identity(),this;let o=zo.set(s[0],s[1],s[2]).length(),a=zo.set(s[4],s[5],s[6]).length(),l=zo.set(s[8],s[9],s[10]).length();r<0&&(o=-o),Wi.copy(this);let c=1/o,h=1/a,u=1/l;return Wi.elements[0]*=c,Wi.elements[1]*=c,Wi.elements[2]*=c,Wi.elements[4]*=h,Wi.elements[5]*=h,Wi.elements[6]*=h,Wi.elements[8]*=u,Wi.elements[9]*=u,Wi.elements[10]*=u,e.setFromRotationMatrix(Wi),n.x=o,n.y=a,n.z=l,this}makePerspective(t,e,n,s,r,o,a=ki,l=!1){let c=this.elements,h=2*r/(e-t),u=2*r/(n-s),d=(e+t)/(e-t),f=(n+s)/(n-s),p,y;if(l)p=r/(o-r),y=o*r/(o-r);else if(a===ki)p=-(o+r)/(o-r),y=-2*o*r/(o-r);else if(a===fl)p=-o/(o-r),y=-o*r/(o-r);else throw new Error("THREE.Matrix4.makePerspective(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=d,c[12]=0,c[1]=0,c[5]=u,c[9]=f,c[13]=0,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=-1,c[15]=0,this}makeOrthographic(t,e,n,s,r,o,a=ki,l=!1){let c=this.elements,h=2/(e-t),u=2/(n-s),d=-(e+t)/(e-t),f=-(n+s)/(n-s),p,y;if(l)p=1/(o-r),y=o/(o-r);else if(a===ki)p=-2/(o-r),y=-(o+r)/(o-r);else if(a===fl)p=-1/(o-r),y=-r/(o-r);else throw new Error("THREE.Matrix4.makeOrthographic(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=0,c[12]=d,c[1]=0,c[5]=u,c[9]=0,c[13]=f,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=0,c[15]=1,this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<16;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<16;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t[e+9]=n[9],t[e+10]=n[10],t[e+11]=n[11],t[e+12]=n[12],t[e+13]=n[13],t[e+14]=n[14],t[e+15]=n[15],t}},zo=new z,Wi=new Ze,jw=new z(0,0,0),Qw=new z(1,1,1),or=new z,bh=new z,pi=new z,n_=new Ze,i_=new yi,ur=class i{constructor(t=0,e=0,n=0,s=i.DEFAULT_ORDER){this.isEuler=!0,this._x=t,this._y=e,this._z=n,this._order=s}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get order(){return this._order}set order(t){this._order=t,this._onChangeCallback()}set(t,e,n,s=this._order){return this._x=t,this._y=e,this._z=n,this._order=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._order)}copy(t){return this._x=t._x,this._y=t._y,this._z=t._z,this._order=t._order,this._onChangeCallback(),this}setFromRotationMatrix(t,e=this._order,n=!0){let s=t.elements,r=s[0],o=s[4],a=s[8],l=s[1],c=s[5],h=s[9],u=s[2],d=s[6],f=s[10];switch(e){case"XYZ":this._y=Math.asin(be(a,-1,1)),Math.abs(a)<.9999999?(this._x=Math.atan2(-h,f),this._z=Math.atan2(-o,r)):(this._x=Math.atan2(d,c),this._z=0);break;case"YXZ":this._x=Math.asin(-be(h,-1,1)),Math.abs(h)<.9999999?(this._y=Math.atan2(a,f),this._z=Math.atan2(l,c)):(this._y=Math.atan2(-u,r),this._z=0);break;case"ZXY":this._x=Math.asin(be(d,-1,1)),Math.abs(d)<.9999999?(this._y=Math.atan2(-u,f),this._z=Math.atan2(-o,c)):(this._y=0,this._z=Math.atan2(l,r));break;case"ZYX":this._y=Math.asin(-be(u,-1,1)),Math.abs(u)<.9999999?(this._x=Math.atan2(d,f),this._z=Math.atan2(l,r)):(this._x=0,this._z=Math.atan2(-o,c));break;case"YZX":this._z=Math.asin(be(l,-1,1)),Math.abs(l)<.9999999?(this._x=Math.atan2(-h,c),this._y=Math.atan2(-u,r)):(this._x=0,this._y=Math.atan2(a,f));break;case"XZY":this._z=Math.asin(-be(o,-1,1)),Math.abs(o)<.9999999?(this._x=Math.atan2(d,c),this._y=Math.atan2(a,r)):(this._x=Math.atan2(-h,f),this._y=0);break;default:ne("Euler: .setFromRotationMatrix() encountered an unknown order: "+e)}return this._order=e,n===!0&&this._onChangeCallback(),this}setFromQuaternion(t,e,n){return n_.makeRotationFromQuaternion(t),this.setFromRotationMatrix(n_,e,n)}setFromVector3(t,e=this._order){return this.set(t.x,t.y,t.z,e)}reorder(t){return i_.setFromEuler(this),this.setFromQuaternion(i_,t)}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._order===this._order}fromArray(t){return this._x=t[0],this._y=t[1],this._z=t[2],t[3]!==void 0&&(this._order=t[3]),this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._order,t}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._order}};ur.DEFAULT_ORDER="XYZ";var gl=class{constructor(){this.mask=1}set(t){this.mask=(1<<t|0)>>>0}enable(t){this.mask|=1<<t|0}enableAll(){this.mask=-1}toggle(t){this.mask^=1<<t|0}disable(t){this.mask&=~(1<<t|0)}disableAll(){this.mask=0}test(t){return(this.mask&t.mask)!==0}isEnabled(t){return(this.mask&(1<<t|0))!==0}},t1=0,s_=new z,Go=new yi,Is=new Ze,Sh=new z,el=new z,e1=new z,n1=new yi,r_=new z(1,0,0),o_=new z(0,1,0),a_=new z(0,0,1),l_={type:"added"},i1={type:"removed"},Ho={type:"childadded",child:null},vp={type:"childremoved",child:null},xi=class i extends qi{constructor(){super(),this.isObject3D=!0,Object.defineProperty(this,"id",{value:t1++}),this.uuid=Zr(),this.name="",this.type="Object3D",this.parent=null,this.children=[],this.up=i.DEFAULT_UP.clone();let t=new z,e=new ur,n=new yi,s=new z(1,1,1);function r(){n.setFromEuler(e,!1)}function o(){e.setFromQuaternion(n,void 0,!1)}e._onChange(r),n._onChange(o),Object.defineProperties(this,{position:{configurable:!0,enumerable:!0,value:t},rotation:{configurable:!0,enumerable:!0,value:e},quaternion:{configurable:!0,enumerable:!0,value:n},scale:{configurable:!0,enumerable:!0,value:s},modelViewMatrix:{value:new Ze},normalMatrix:{value:new fe}}),this.matrix=new Ze,this.matrixWorld=new Ze,this.matrixAutoUpdate=i.DEFAULT_MATRIX_AUTO_UPDATE,this.matrixWorldAutoUpdate=i.DEFAULT_MATRIX_WORLD_AUTO_UPDATE,this.matrixWorldNeedsUpdate=!1,this.layers=new gl,this.visible=!0,this.castShadow=!1,this.receiveShadow=!1,this.frustumCulled=!0,this.renderOrder=0,this.animations=[],this.customDepthMaterial=void 0,this.customDistanceMaterial=void 0,this.static=!1,this.userData={},this.pivot=null}onBeforeShadow(){}onAfterShadow(){}onBeforeRender(){}onAfterRender(){}applyMatrix4(t){this.matrixAutoUpdate&&this.updateMatrix(),this.matrix.premultiply(t),this.matrix.decompose(this.position,this.quaternion,this.scale),this.pivot!==null&&this.position.copy(this.pivot).applyMatrix4(this.matrix).sub(this.pivot)}applyQuaternion(t){return this.quaternion.premultiply(t),this}setRotationFromAxisAngle(t,e){this.quaternion.setFromAxisAngle(t,e)}setRotationFromEuler(t){this.quaternion.setFromEuler(t,!0)}setRotationFromMatrix(t){this.quaternion.setFromRotationMatrix(t)}setRotationFromQuaternion(t){this.quaternion.copy(t)}rotateOnAxis(t,e){return Go.setFromAxisAngle(t,e),this.quaternion.multiply(Go),this}rotateOnWorldAxis(t,e){return Go.setFromAxisAngle(t,e),this.quaternion.premultiply(Go),this}rotateX(t){return this.rotateOnAxis(r_,t)}rotateY(t){return this.rotateOnAxis(o_,t)}rotateZ(t){return this.rotateOnAxis(a_,t)}translateOnAxis(t,e){return s_.copy(t).applyQuaternion(this.quaternion),this.position.add(s_.multiplyScalar(e)),this}translateX(t){return this.translateOnAxis(r_,t)}translateY(t){return this.translateOnAxis(o_,t)}translateZ(t){return this.translateOnAxis(a_,t)}localToWorld(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(this.matrixWorld)}worldToLocal(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(Is.copy(this.matrixWorld).invert())}lookAt(t,e,n){t.isVector3?Sh.copy(t):Sh.set(t,e,n);let s=this.parent;this.updateWorldMatrix(!0,!1),el.setFromMatrixPosition(this.matrixWorld),this.isCamera||this.isLight?Is.lookAt(el,Sh,this.up):Is.lookAt(Sh,el,this.up),this.quaternion.setFromRotationMatrix(Is),s&&(Is.extractRotation(s.matrixWorld),Go.setFromRotationMatrix(Is),this.quaternion.premultiply(Go.invert()))}add(t){if(arguments.length>1){for(let e=0;e<arguments.length;e++)this.add(arguments[e]);return this}return t===this?(ce("Object3D.add: object can't be added as a child of itself.",t),this):(t&&t.isObject3D?(t.removeFromParent(),t.parent=this,this.children.push(t),t.dispatchEvent(l_),Ho.child=t,this.dispatchEvent(Ho),Ho.child=null):ce("Object3D.add: object not an instance of THREE.Object3D.",t),this)}remove(t){if(arguments.length>1){for(let n=0;n<arguments.length;n++)this.remove(arguments[n]);return this}let e=this.children.indexOf(t);return e!==-1&&(t.parent=null,this.children.splice(e,1),t.dispatchEvent(i1),vp.child=t,this.dispatchEvent(vp),vp.child=null),this}removeFromParent(){let t=this.parent;return t!==null&&t.remove(this),this}clear(){return this.remove(...this.children)}attach(t){return this.updateWorldMatrix(!0,!1),Is.copy(this.matrixWorld).invert(),t.parent!==null&&(t.parent.updateWorldMatrix(!0,!1),Is.multiply(t.parent.matrixWorld)),t.applyMatrix4(Is),t.removeFromParent(),t.parent=this,this.children.push(t),t.updateWorldMatrix(!1,!0),t.dispatchEvent(l_),Ho.child=t,this.dispatchEvent(Ho),Ho.child=null,this}getObjectById(t){return this.getObjectByProperty("id",t)}getObjectByName(t){return this.getObjectByProperty("name",t)}getObjectByProperty(t,e){if(this[t]===e)return this;for(let n=0,s=this.children.length;n<s;n++){let o=this.children[n].getObjectByProperty(t,e);if(o!==void 0)return o}}getObjectsByProperty(t,e,n=[]){this[t]===e&&n.push(this);let s=this.children;for(let r=0,o=s.length;r<o;r++)s[r].getObjectsByProperty(t,e,n);return n}getWorldPosition(t){return this.updateWorldMatrix(!0,!1),t.setFromMatrixPosition(this.matrixWorld)}getWorldQuaternion(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(el,t,e1),t}getWorldScale(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(el,n1,t),t}getWorldDirection(t){this.updateWorldMatrix(!0,!1);let e=this.matrixWorld.elements;return t.set(e[8],e[9],e[10]).normalize()}raycast(){}intersectsFrustum(){return!0}traverse(t){t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverse(t)}traverseVisible(t){if(this.visible===!1)return;t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverseVisible(t)}traverseAncestors(t){let e=this.parent;e!==null&&(t(e),e.traverseAncestors(t))}updateMatrix(){this.matrix.compose(this.position,this.quaternion,this.scale);let t=this.pivot;if(t!==null){let e=t.x,n=t.y,s=t.z,r=this.matrix.elements;r[12]+=e-r[0]*e-r[4]*n-r[8]*s,r[13]+=n-r[1]*e-r[5]*n-r[9]*s,r[14]+=s-r[2]*e-r[6]*n-r[10]*s}this.matrixWorldNeedsUpdate=!0}updateMatrixWorld(t){this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||t)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,t=!0);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].updateMatrixWorld(t)}updateWorldMatrix(t,e,n=!1){let s=this.parent;if(t===!0&&s!==null&&s.updateWorldMatrix(!0,!1),this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||n)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,n=!0),e===!0){let r=this.children;for(let o=0,a=r.length;o<a;o++)r[o].updateWorldMatrix(!1,!0,n)}}toJSON(t){let e=t===void 0||typeof t=="string",n={};e&&(t={geometries:{},materials:{},textures:{},images:{},shapes:{},skeletons:{},animations:{},nodes:{}},n.metadata={version:4.7,type:"Object",generator:"Object3D.toJSON"});let s={};s.uuid=this.uuid,s.type=this.type,s.name=this.name,s.castShadow=this.castShadow,s.receiveShadow=this.receiveShadow,s.visible=this.visible,s.frustumCulled=this.frustumCulled,s.renderOrder=this.renderOrder,s.static=this.static,s.matrixAutoUpdate=this.matrixAutoUpdate,Object.keys(this.userData).length>0&&(s.userData=this.userData),s.layers=this.layers.mask,s.matrix=this.matrix.toArray(),s.up=this.up.toArray(),this.pivot!==null&&(s.pivot=this.pivot.toArray()),this.morphTargetDictionary!==void 0&&(s.morphTargetDictionary=Object.assign({},this.morphTargetDictionary)),this.morphTargetInfluences!==void 0&&(s.morphTargetInfluences=this.morphTargetInfluences.slice()),this.isInstancedMesh&&(s.type="InstancedMesh",s.count=this.count,s.instanceMatrix=this.instanceMatrix.toJSON(),this.instanceColor!==null&&(s.instanceColor=this.instanceColor.toJSON())),this.isBatchedMesh&&(s.type="BatchedMesh",s.perObjectFrustumCulled=this.perObjectFrustumCulled,s.sortObjects=this.sortObjects,s.drawRanges=this._drawRanges,s.reservedRanges=this._reservedRanges,s.geometryInfo=this._geometryInfo.map(a=>({...a,boundingBox:a.boundingBox?a.boundingBox.toJSON():void 0,boundingSphere:a.boundingSphere?a.boundingSphere.toJSON():void 0})),s.instanceInfo=this._instanceInfo.map(a=>({...a})),s.availableInstanceIds=this._availableInstanceIds.slice(),s.availableGeometryIds=this._availableGeometryIds.slice(),s.nextIndexStart=this._nextIndexStart,s.nextVertexStart=this._nextVertexStart,s.geometryCount=this._geometryCount,s.maxInstanceCount=this._maxInstanceCount,s.maxVertexCount=this._maxVertexCount,s.maxIndexCount=this._maxIndexCount,s.geometryInitialized=this._geometryInitialized,s.matricesTexture=this._matricesTexture.toJSON(t),s.indirectTexture=this._indirectTexture.toJSON(t),this._colorsTexture!==null&&(s.colorsTexture=this._colorsTexture.toJSON(t)),this.boundingSphere!==null&&(s.boundingSphere=this.boundingSphere.toJSON()),this.boundingBox!==null&&(s.boundingBox=this.boundingBox.toJSON()));function r(a,l){return a[l.uuid]===void 0&&(a[l.uuid]=l.toJSON(t)),l.uuid}if(this.isScene)this.background&&(this.background.isColor?s.background=this.background.toJSON():this.background.isTexture&&(s.background=this.background.toJSON(t).uuid)),this.environment&&this.environment.isTexture&&this.environment.isRenderTargetTexture!==!0&&(s.environment=this.environment.toJSON(t).uuid);else if(this.isMesh||this.isLine||this.isPoints){s.geometry=r(t.geometries,this.geometry);let a=this.geometry.parameters;if(a!==void 0&&a.shapes!==void 0){let l=a.shapes;if(Array.isArray(l))for(let c=0,h=l.length;c<h;c++){let u=l[c];r(t.shapes,u)}else r(t.shapes,l)}}if(this.isSkinnedMesh&&(s.bindMode=this.bindMode,s.bindMatrix=this.bindMatrix.toArray(),this.skeleton!==void 0&&(r(t.skeletons,this.skeleton),s.skeleton=this.skeleton.uuid)),this.material!==void 0)if(Array.isArray(this.material)){let a=[];for(let l=0,c=this.material.length;l<c;l++)a.push(r(t.materials,this.material[l]));s.material=a}else s.material=r(t.materials,this.material);if(this.children.length>0){s.children=[];for(let a=0;a<this.children.length;a++)s.children.push(this.children[a].toJSON(t).object)}if(this.animations.length>0){s.animations=[];for(let a=0;a<this.animations.length;a++){let l=this.animations[a];s.animations.push(r(t.animations,l))}}if(e){let a=o(t.geometries),l=o(t.materials),c=o(t.textures),h=o(t.images),u=o(t.shapes),d=o(t.skeletons),f=o(t.animations),p=o(t.nodes);a.length>0&&(n.geometries=a),l.length>0&&(n.materials=l),c.length>0&&(n.textures=c),h.length>0&&(n.images=h),u.length>0&&(n.shapes=u),d.length>0&&(n.skeletons=d),f.length>0&&(n.animations=f),p.length>0&&(n.nodes=p)}return n.object=s,n;function o(a){let l=[];for(let c in a){let h=a[c];delete h.metadata,l.push(h)}return l}}clone(t){return new this.constructor().copy(this,t)}copy(t,e=!0){if(this.name=t.name,this.up.copy(t.up),this.position.copy(t.position),this.rotation.order=t.rotation.order,this.quaternion.copy(t.quaternion),this.scale.copy(t.scale),this.pivot=t.pivot!==null?t.pivot.clone():null,this.matrix.copy(t.matrix),this.matrixWorld.copy(t.matrixWorld),this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrixWorldAutoUpdate=t.matrixWorldAutoUpdate,this.matrixWorldNeedsUpdate=t.matrixWorldNeedsUpdate,this.layers.mask=t.layers.mask,this.visible=t.visible,this.castShadow=t.castShadow,this.receiveShadow=t.receiveShadow,this.frustumCulled=t.frustumCulled,this.renderOrder=t.renderOrder,this.static=t.static,this.animations=t.animations.slice(),this.userData=JSON.parse(JSON.stringify(t.userData)),e===!0)for(let n=0;n<t.children.length;n++){let s=t.children[n];this.add(s.clone())}return this}dispose(){this.dispatchEvent({type:"dispose"})}};xi.DEFAULT_UP=new z(0,1,0);xi.DEFAULT_MATRIX_AUTO_UPDATE=!0;xi.DEFAULT_MATRIX_WORLD_AUTO_UPDATE=!0;var Br=class extends xi{constructor(){super(),this.isGroup=!0,this.type="Group"}},s1={type:"move"},sa=class{constructor(){this._targetRay=null,this._grip=null,this._hand=null}getHandSpace(){return this._hand===null&&(this._hand=new Br,this._hand.matrixAutoUpdate=!1,this._hand.visible=!1,this._hand.joints={},this._hand.inputState={pinching:!1}),this._hand}getTargetRaySpace(){return this._targetRay===null&&(this._targetRay=new Br,this._targetRay.matrixAutoUpdate=!1,this._targetRay.visible=!1,this._targetRay.hasLinearVelocity=!1,this._targetRay.linearVelocity=new z,this._targetRay.hasAngularVelocity=!1,this._targetRay.angularVelocity=new z),this._targetRay}getGripSpace(){return this._grip===null&&(this._grip=new Br,this._grip.matrixAutoUpdate=!1,this._grip.visible=!1,this._grip.hasLinearVelocity=!1,this._grip.linearVelocity=new z,this._grip.hasAngularVelocity=!1,this._grip.angularVelocity=new z,this._grip.eventsEnabled=!1),this._grip}dispatchEvent(t){return this._targetRay!==null&&this._targetRay.dispatchEvent(t),this._grip!==null&&this._grip.dispatchEvent(t),this._hand!==null&&this._hand.dispatchEvent(t),this}connect(t){if(t&&t.hand){let e=this._hand;if(e)for(let n of t.hand.values())this._getHandJoint(e,n)}return this.dispatchEvent({type:"connected",data:t}),this}disconnect(t){return this.dispatchEvent({type:"disconnected",data:t}),this._targetRay!==null&&(this._targetRay.visible=!1),this._grip!==null&&(this._grip.visible=!1),this._hand!==null&&(this._hand.visible=!1),this}update(t,e,n){let s=null,r=null,o=null,a=this._targetRay,l=this._grip,c=this._hand;if(t&&e.session.visibilityState!=="visible-blurred"){if(c&&t.hand){o=!0;for(let y of t.hand.values()){let m=e.getJointPose(y,n),g=this._getHandJoint(c,y);m!==null&&(g.matrix.fromArray(m.transform.matrix),g.matrix.decompose(g.position,g.quaternion,g.scale),g.matrixWorldNeedsUpdate=!0,g.jointRadius=m.radius),g.visible=m!==null}let h=c.joints["index-finger-tip"],u=c.joints["thumb-tip"],d=h.position.distanceTo(u.position),f=.02,p=.005;c.inputState.pinching&&d>f+p?(c.inputState.pinching=!1,this.dispatchEvent({type:"pinchend",handedness:t.handedness,target:this})):!c.inputState.pinching&&d<=f-p&&(c.inputState.pinching=!0,this.dispatchEvent({type:"pinchstart",handedness:t.handedness,target:this}))}else l!==null&&t.gripSpace&&(r=e.getPose(t.gripSpace,n),r!==null&&(l.matrix.fromArray(r.transform.matrix),l.matrix.decompose(l.position,l.quaternion,l.scale),l.matrixWorldNeedsUpdate=!0,r.linearVelocity?(l.hasLinearVelocity=!0,l.linearVelocity.copy(r.linearVelocity)):l.hasLinearVelocity=!1,r.angularVelocity?(l.hasAngularVelocity=!0,l.angularVelocity.copy(r.angularVelocity)):l.hasAngularVelocity=!1,l.eventsEnabled&&l.dispatchEvent({type:"gripUpdated",data:t,target:this})));a!==null&&(s=e.getPose(t.targetRaySpace,n),s===null&&r!==null&&(s=r),s!==null&&(a.matrix.fromArray(s.transform.matrix),a.matrix.decompose(a.position,a.quaternion,a.scale),a.matrixWorldNeedsUpdate=!0,s.linearVelocity?(a.hasLinearVelocity=!0,a.linearVelocity.copy(s.linearVelocity)):a.hasLinearVelocity=!1,s.angularVelocity?(a.hasAngularVelocity=!0,a.angularVelocity.copy(s.angularVelocity)):a.hasAngularVelocity=!1,this.dispatchEvent(s1)))}return a!==null&&(a.visible=s!==null),l!==null&&(l.visible=r!==null),c!==null&&(c.visible=o!==null),this}_getHandJoint(t,e){if(t.joints[e.jointName]===void 0){let n=new Br;n.matrixAutoUpdate=!1,n.visible=!1,t.joints[e.jointName]=n,t.add(n)}return t.joints[e.jointName]}},hx={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074},ar={h:0,s:0,l:0},Mh={h:0,s:0,l:0};function bp(i,t,e){return e<0&&(e+=1),e>1&&(e-=1),e<1/6?i+(t-i)*6*e:e<1/2?t:e<2/3?i+(t-i)*6*(2/3-e):i}var Re=class{constructor(t,e,n){return this.isColor=!0,this.r=1,this.g=1,this.b=1,this.set(t,e,n)}set(t,e,n){if(e===void 0&&n===void 0){let s=t;s&&s.isColor?this.copy(s):typeof s=="number"?this.setHex(s):typeof s=="string"&&this.setStyle(s)}else this.setRGB(t,e,n);return this}setScalar(t){return this.r=t,this.g=t,this.b=t,this}setHex(t,e=Qn){return t=Math.floor(t),this.r=(t>>16&255)/255,this.g=(t>>8&255)/255,this.b=(t&255)/255,Te.colorSpaceToWorking(this,e),this}setRGB(t,e,n,s=Te.workingColorSpace){return this.r=t,this.g=e,this.b=n,Te.colorSpaceToWorking(this,s),this}setHSL(t,e,n,s=Te.workingColorSpace){if(t=Sm(t,1),e=be(e,0,1),n=be(n,0,1),e===0)this.r=this.g=this.b=n;else{let r=n<=.5?n*(1+e):n+e-n*e,o=2*n-r;this.r=bp(o,r,t+1/3),this.g=bp(o,r,t),this.b=bp(o,r,t-1/3)}return Te.colorSpaceToWorking(this,s),this}setStyle(t,e=Qn){function n(r){r!==void 0&&parseFloat(r)<1&&ne("Color: Alpha component of "+t+" will be ignored.")}let s;if(s=/^(\w+)\(([^\)]*)\)/.exec(t)){let r,o=s[1],a=s[2];switch(o){case"rgb":case"rgba":if(r=/^\s*(\d+)\s*,\s*(\d+)\s*,\s*(\d+)\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(255,parseInt(r[1],10))/255,Math.min(255,parseInt(r[2],10))/255,Math.min(255,parseInt(r[3],10))/255,e);if(r=/^\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(100,parseFloat(r[1]))/100,Math.min(100,parseFloat(r[2]))/100,Math.min(100,parseFloat(r[3]))/100,e);break;case"hsl":case"hsla":if(r=/^\s*([+-]?(?:\d+(?:\.\d+)?|\.\d+))\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setHSL(parseFloat(r[1])/360,parseFloat(r[2])/100,parseFloat(r[3])/100,e);break;default:ne("Color: Unknown color model "+t)}}else if(s=/^\#([A-Fa-f\d]+)$/.exec(t)){let r=s[1],o=r.length;if(o===3)return this.setRGB(parseInt(r.charAt(0),16)/15,parseInt(r.charAt(1),16)/15,parseInt(r.charAt(2),16)/15,e);if(o===6)return this.setHex(parseInt(r,16),e);ne("Color: Invalid hex color "+t)}else if(t&&t.length>0)return this.setColorName(t,e);return this}setColorName(t,e=Qn){let n=hx[t.toLowerCase()];return n!==void 0?this.setHex(n,e):ne("Color: Unknown color "+t),this}clone(){return new this.constructor(this.r,this.g,this.b)}copy(t){return this.r=t.r,this.g=t.g,this.b=t.b,this}copySRGBToLinear(t){return this.r=Us(t.r),this.g=Us(t.g),this.b=Us(t.b),this}copyLinearToSRGB(t){return this.r=Qo(t.r),this.g=Qo(t.g),this.b=Qo(t.b),this}convertSRGBToLinear(){return this.copySRGBToLinear(this),this}convertLinearToSRGB(){return this.copyLinearToSRGB(this),this}getHex(t=Qn){return Te.workingToColorSpace(Wn.copy(this),t),Math.round(be(Wn.r*255,0,255))*65536+Math.round(be(Wn.g*255,0,255))*256+Math.round(be(Wn.b*255,0,255))}getHexString(t=Qn){return("000000"+this.getHex(t).toString(16)).slice(-6)}getHSL(t,e=Te.workingColorSpace){Te.workingToColorSpace(Wn.copy(this),e);let n=Wn.r,s=Wn.g,r=Wn.b,o=Math.max(n,s,r),a=Math.min(n,s,r),l,c,h=(a+o)/2;if(a===o)l=0,c=0;else{let u=o-a;switch(c=h<=.5?u/(o+a):u/(2-o-a),o){case n:l=(s-r)/u+(s<r?6:0);break;case s:l=(r-n)/u+2;break;case r:l=(n-s)/u+4;break}l/=6}return t.h=l,t.s=c,t.l=h,t}getRGB(t,e=Te.workingColorSpace){return Te.workingToColorSpace(Wn.copy(this),e),t.r=Wn.r,t.g=Wn.g,t.b=Wn.b,t}getStyle(t=Qn){Te.workingToColorSpace(Wn.copy(this),t);let e=Wn.r,n=Wn.g,s=Wn.b;return t!==Qn?`color(${t} ${e.toFixed(3)} ${n.toFixed(3)} ${s.toFixed(3)})`:`rgb(${Math.round(e*255)},${Math.round(n*255)},${Math.round(s*255)})`}offsetHSL(t,e,n){return this.getHSL(ar),this.setHSL(ar.h+t,ar.s+e,ar.l+n)}add(t){return this.r+=t.r,this.g+=t.g,this.b+=t.b,this}addColors(t,e){return this.r=t.r+e.r,this.g=t.g+e.g,this.b=t.b+e.b,this}addScalar(t){return this.r+=t,this.g+=t,this.b+=t,this}sub(t){return this.r=Math.max(0,this.r-t.r),this.g=Math.max(0,this.g-t.g),this.b=Math.max(0,this.b-t.b),this}multiply(t){return this.r*=t.r,this.g*=t.g,this.b*=t.b,this}multiplyScalar(t){return this.r*=t,this.g*=t,this.b*=t,this}lerp(t,e){return this.r+=(t.r-this.r)*e,this.g+=(t.g-this.g)*e,this.b+=(t.b-this.b)*e,this}lerpColors(t,e,n){return this.r=t.r+(e.r-t.r)*n,this.g=t.g+(e.g-t.g)*n,this.b=t.b+(e.b-t.b)*n,this}lerpHSL(t,e){this.getHSL(ar),t.getHSL(Mh);let n=al(ar.h,Mh.h,e),s=al(ar.s,Mh.s,e),r=al(ar.l,Mh.l,e);return this.setHSL(n,s,r),this}setFromVector3(t){return this.r=t.x,this.g=t.y,this.b=t.z,this}applyMatrix3(t){let e=this.r,n=this.g,s=this.b,r=t.elements;return this.r=r[0]*e+r[3]*n+r[6]*s,this.g=r[1]*e+r[4]*n+r[7]*s,this.b=r[2]*e+r[5]*n+r[8]*s,this}equals(t){return t.r===this.r&&t.g===this.g&&t.b===this.b}fromArray(t,e=0){return this.r=t[e],this.g=t[e+1],this.b=t[e+2],this}toArray(t=[],e=0){return t[e]=this.r,t[e+1]=this.g,t[e+2]=this.b,t}fromBufferAttribute(t,e){return this.r=t.getX(e),this.g=t.getY(e),this.b=t.getZ(e),this}toJSON(){return this.getHex()}*[Symbol.iterator](){yield this.r,yield this.g,yield this.b}},Wn=new Re;Re.NAMES=hx;var yl=class extends xi{constructor(){super(),this.isScene=!0,this.type="Scene",this.background=null,this.environment=null,this.fog=null,this.backgroundBlurriness=0,this.backgroundIntensity=1,this.backgroundRotation=new ur,this.environmentIntensity=1,this.environmentRotation=new ur,this.overrideMaterial=null,typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}copy(t,e){return super.copy(t,e),this.background=t.background!==null?t.background.clone():null,this.environment=t.environment!==null?t.environment.clone():null,this.fog=t.fog!==null?t.fog.clone():null,this.backgroundBlurriness=t.backgroundBlurriness,this.backgroundIntensity=t.backgroundIntensity,this.backgroundRotation.copy(t.backgroundRotation),this.environmentIntensity=t.environmentIntensity,this.environmentRotation.copy(t.environmentRotation),this.overrideMaterial=t.overrideMaterial!==null?t.overrideMaterial.clone():null,this.matrixAutoUpdate=t.matrixAutoUpdate,this}toJSON(t){let e=super.toJSON(t);return this.fog!==null&&(e.object.fog=this.fog.toJSON()),e.object.backgroundBlurriness=this.backgroundBlurriness,e.object.backgroundIntensity=this.backgroundIntensity,e.object.backgroundRotation=this.backgroundRotation.toArray(),e.object.environmentIntensity=this.environmentIntensity,e.object.environmentRotation=this.environmentRotation.toArray(),e}},$i=new z,Ls=new z,Sp=new z,Ds=new z,Vo=new z,Wo=new z,c_=new z,Mp=new z,wp=new z,Tp=new z,Ep=new an,Ap=new an,Cp=new an,Os=class i{constructor(t=new z,e=new z,n=new z){this.a=t,this.b=e,this.c=n}static getNormal(t,e,n,s){s.subVectors(n,e),$i.subVectors(t,e),s.cross($i);let r=s.lengthSq();return r>0?s.multiplyScalar(1/Math.sqrt(r)):s.set(0,0,0)}static getBarycoord(t,e,n,s,r){$i.subVectors(s,e),Ls.subVectors(n,e),Sp.subVectors(t,e);let o=$i.dot($i),a=$i.dot(Ls),l=$i.dot(Sp),c=Ls.dot(Ls),h=Ls.dot(Sp),u=o*c-a*a;if(u===0)return r.set(0,0,0),null;let d=1/u,f=(c*l-a*h)*d,p=(o*h-a*l)*d;return r.set(1-f-p,p,f)}static containsPoint(t,e,n,s){return this.getBarycoord(t,e,n,s,Ds)===null?!1:Ds.x>=0&&Ds.y>=0&&Ds.x+Ds.y<=1}static getInterpolation(t,e,n,s,r,o,a,l){return this.getBarycoord(t,e,n,s,Ds)===null?(l.x=0,l.y=0,"z"in l&&(l.z=0),"w"in l&&(l.w=0),null):(l.setScalar(0),l.addScaledVector(r,Ds.x),l.addScaledVector(o,Ds.y),l.addScaledVector(a,Ds.z),l)}static getInterpolatedAttribute(t,e,n,s,r,o){return Ep.setScalar(0),Ap.setScalar(0),Cp.setScalar(0),Ep.fromBufferAttribute(t,e),Ap.fromBufferAttribute(t,n),Cp.fromBufferAttribute(t,s),o.setScalar(0),o.addScaledVector(Ep,r.x),o.addScaledVector(Ap,r.y),o.addScaledVector(Cp,r.z),o}static isFrontFacing(t,e,n,s){return $i.subVectors(n,e),Ls.subVectors(t,e),$i.cross(Ls).dot(s)<0}set(t,e,n){return this.a.copy(t),this.b.copy(e),this.c.copy(n),this}setFromPointsAndIndices(t,e,n,s){return this.a.copy(t[e]),this.b.copy(t[n]),this.c.copy(t[s]),this}setFromAttributeAndIndices(t,e,n,s){return this.a.fromBufferAttribute(t,e),this.b.fromBufferAttribute(t,n),this.c.fromBufferAttribute(t,s),this}clone(){return new this.constructor().copy(this)}copy(t){return this.a.copy(t.a),this.b.copy(t.b),this.c.copy(t.c),this}getArea(){return $i.subVectors(this.c,this.b),Ls.subVectors(this.a,this.b),$i.cross(Ls).length()*.5}getMidpoint(t){return t.addVectors(this.a,this.b).add(this.c).multiplyScalar(1/3)}getNormal(t){return i.getNormal(this.a,this.b,this.c,t)}getPlane(t){return t.setFromCoplanarPoints(this.a,this.b,this.c)}getBarycoord(t,e){return i.getBarycoord(t,this.a,this.b,this.c,e)}getInterpolation(t,e,n,s,r){return i.getInterpolation(t,this.a,this.b,this.c,e,n,s,r)}containsPoint(t){return i.containsPoint(t,this.a,this.b,this.c)}isFrontFacing(t){return i.isFrontFacing(this.a,this.b,this.c,t)}intersectsBox(t){return t.intersectsTriangle(this)}closestPointToPoint(t,e){let n=this.a,s=this.b,r=this.c,o,a;Vo.subVectors(s,n),Wo.subVectors(r,n),Mp.subVectors(t,n);let l=Vo.dot(Mp),c=Wo.dot(Mp);if(l<=0&&c<=0)return e.copy(n);wp.subVectors(t,s);let h=Vo.dot(wp),u=Wo.dot(wp);if(h>=0&&u<=h)return e.copy(s);let d=l*u-h*c;if(d<=0&&l>=0&&h<=0&&l-h>0)return o=l/(l-h),e.copy(n).addScaledVector(Vo,o);Tp.subVectors(t,r);let f=Vo.dot(Tp),p=Wo.dot(Tp);if(p>=0&&f<=p)return e.copy(r);let y=f*c-l*p;if(y<=0&&c>=0&&p<=0)return a=c/(c-p),e.copy(n).addScaledVector(Wo,a);let m=h*p-f*u;if(m<=0&&u-h>=0&&f-p>=0)return c_.subVectors(r,s),a=(u-h)/(u-h+(f-p)),e.copy(s).addScaledVector(c_,a);let g=1/(m+y+d);return o=y*g,a=d*g,e.copy(n).addScaledVector(Vo,o).addScaledVector(Wo,a)}equals(t){return t.a.equals(this.a)&&t.b.equals(this.b)&&t.c.equals(this.c)}},dr=class{constructor(t=new z(1/0,1/0,1/0),e=new z(-1/0,-1/0,-1/0)){this.isBox3=!0,this.min=t,this.max=e}set(t,e){return this.min.copy(t),this.max.copy(e),this}setFromArray(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e+=3)this.expandByPoint(Xi.fromArray(t,e));return this}setFromBufferAttribute(t){this.makeEmpty();for(let e=0,n=t.count;e<n;e++)this.expandByPoint(Xi.fromBufferAttribute(t,e));return this}setFromPoints(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e++)this.expandByPoint(t[e]);return this}setFromCenterAndSize(t,e){let n=Xi.copy(e).multiplyScalar(.5);return this.min.copy(t).sub(n),this.max.copy(t).add(n),this}setFromObject(t,e=!1){return this.makeEmpty(),this.expandByObject(t,e)}clone(){return new this.constructor().copy(this)}copy(t){return this.min.copy(t.min),this.max.copy(t.max),this}makeEmpty(){return this.min.x=this.min.y=this.min.z=1/0,this.max.x=this.max.y=this.max.z=-1/0,this}isEmpty(){return this.max.x<this.min.x||this.max.y<this.min.y||this.max.z<this.min.z}getCenter(t){return this.isEmpty()?t.set(0,0,0):t.addVectors(this.min,this.max).multiplyScalar(.5)}getSize(t){return this.isEmpty()?t.set(0,0,0):t.subVectors(this.max,this.min)}expandByPoint(t){return this.min.min(t),this.max.max(t),this}expandByVector(t){return this.min.sub(t),this.max.add(t),this}expandByScalar(t){return this.min.addScalar(-t),this.max.addScalar(t),this}expandByObject(t,e=!1){t.updateWorldMatrix(!1,!1);let n=t.geometry;if(n!==void 0){let r=n.getAttribute("position");if(e===!0&&r!==void 0&&t.isInstancedMesh!==!0&&t.isBatchedMesh!==!0)for(let o=0,a=r.count;o<a;o++)t.isMesh===!0?t.getVertexPosition(o,Xi):Xi.fromBufferAttribute(r,o),Xi.applyMatrix4(t.matrixWorld),this.expandByPoint(Xi);else t.boundingBox!==void 0?(t.boundingBox===null&&t.computeBoundingBox(),wh.copy(t.boundingBox)):(n.boundingBox===null&&n.computeBoundingBox(),wh.copy(n.boundingBox)),wh.applyMatrix4(t.matrixWorld),this.union(wh)}let s=t.children;for(let r=0,o=s.length;r<o;r++)this.expandByObject(s[r],e);return this}containsPoint(t){return t.x>=this.min.x&&t.x<=this.max.x&&t.y>=this.min.y&&t.y<=this.max.y&&t.z>=this.min.z&&t.z<=this.max.z}containsBox(t){return this.min.x<=t.min.x&&t.max.x<=this.max.x&&this.min.y<=t.min.y&&t.max.y<=this.max.y&&this.min.z<=t.min.z&&t.max.z<=this.max.z}getParameter(t,e){return e.set((t.x-this.min.x)/(this.max.x-this.min.x),(t.y-this.min.y)/(this.max.y-this.min.y),(t.z-this.min.z)/(this.max.z-this.min.z))}intersectsBox(t){return t.max.x>=this.min.x&&t.min.x<=this.max.x&&t.max.y>=this.min.y&&t.min.y<=this.max.y&&t.max.z>=this.min.z&&t.min.z<=this.max.z}intersectsSphere(t){return this.clampPoint(t.center,Xi),Xi.distanceToSquared(t.center)<=t.radius*t.radius}intersectsPlane(t){let e,n;return t.normal.x>0?(e=t.normal.x*this.min.x,n=t.normal.x*this.max.x):(e=t.normal.x*this.max.x,n=t.normal.x*this.min.x),t.normal.y>0?(e+=t.normal.y*this.min.y,n+=t.normal.y*this.max.y):(e+=t.normal.y*this.max.y,n+=t.normal.y*this.min.y),t.normal.z>0?(e+=t.normal.z*this.min.z,n+=t.normal.z*this.max.z):(e+=t.normal.z*this.max.z,n+=t.normal.z*this.min.z),e<=-t.constant&&n>=-t.constant}intersectsTriangle(t){if(this.isEmpty())return!1;this.getCenter(nl),Th.subVectors(this.max,nl),$o.subVectors(t.a,nl),Xo.subVectors(t.b,nl),qo.subVectors(t.c,nl),lr.subVectors(Xo,$o),cr.subVectors(qo,Xo),kr.subVectors($o,qo);let e=[0,-lr.z,lr.y,0,-cr.z,cr.y,0,-kr.z,kr.y,lr.z,0,-lr.x,cr.z,0,-cr.x,kr.z,0,-kr.x,-lr.y,lr.x,0,-cr.y,cr.x,0,-kr.y,kr.x,0];return!Rp(e,$o,Xo,qo,Th)||(e=[1,0,0,0,1,0,0,0,1],!Rp(e,$o,Xo,qo,Th))?!1:(Eh.crossVectors(lr,cr),e=[Eh.x,Eh.y,Eh.z],Rp(e,$o,Xo,qo,Th))}clampPoint(t,e){return e.copy(t).clamp(this.min,this.max)}distanceToPoint(t){return this.clampPoint(t,Xi).distanceTo(t)}getBoundingSphere(t){return this.isEmpty()?t.makeEmpty():(this.getCenter(t.center),t.radius=this.getSize(Xi).length()*.5),t}intersect(t){return this.min.max(t.min),this.max.min(t.max),this.isEmpty()&&this.makeEmpty(),this}union(t){return this.min.min(t.min),this.max.max(t.max),this}applyMatrix4(t){return this.isEmpty()?this:(Ns[0].set(this.min.x,this.min.y,this.min.z).applyMatrix4(t),Ns[1].set(this.min.x,this.min.y,this.max.z).applyMatrix4(t),Ns[2].set(this.min.x,this.max.y,this.min.z).applyMatrix4(t),Ns[3].set(this.min.x,this.max.y,this.max.z).applyMatrix4(t),Ns[4].set(this.max.x,this.min.y,this.min.z).applyMatrix4(t),Ns[5].set(this.max.x,this.min.y,this.max.z).applyMatrix4(t),Ns[6].set(this.max.x,this.max.y,this.min.z).applyMatrix4(t),Ns[7].set(this.max.x,this.max.y,this.max.z).applyMatrix4(t),this.setFromPoints(Ns),this)}translate(t){return this.min.add(t),this.max.add(t),this}equals(t){return t.min.equals(this.min)&&t.max.equals(this.max)}toJSON(){return{min:this.min.toArray(),max:this.max.toArray()}}fromJSON(t){return this.min.fromArray(t.min),this.max.fromArray(t.max),this}},Ns=[new z,new z,new z,new z,new z,new z,new z,new z],Xi=new z,wh=new dr,$o=new z,Xo=new z,qo=new z,lr=new z,cr=new z,kr=new z,nl=new z,Th=new z,Eh=new z,Or=new z;function Rp(i,t,e,n,s){for(let r=0,o=i.length-3;r<=o;r+=3){Or.fromArray(i,r);let a=s.x*Math.abs(Or.x)+s.y*Math.abs(Or.y)+s.z*Math.abs(Or.z),l=t.dot(Or),c=e.dot(Or),h=n.dot(Or);if(Math.max(-Math.max(l,c,h),Math.min(l,c,h))>a)return!1}return!0}var vn=new z,Ah=new gt,r1=0,ei=class extends qi{constructor(t,e,n=!1){if(super(),Array.isArray(t))throw new TypeError("THREE.BufferAttribute: array should be a Typed Array.");this.isBufferAttribute=!0,Object.defineProperty(this,"id",{value:r1++}),this.name="",this.array=t,this.itemSize=e,this.count=t!==void 0?t.length/e:0,this.normalized=n,this.usage=ix,this.updateRanges=[],this.gpuType=Ji,this.version=0,this._normalizationScale=t!==void 0?wm(t):void 0}onUploadCallback(){}set needsUpdate(t){t===!0&&this.version++}setUsage(t){return this.usage=t,this}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}copy(t){return this.name=t.name,this.array=new t.array.constructor(t.array),this.itemSize=t.itemSize,this.count=t.count,this.normalized=t.normalized,this.usage=t.usage,this.gpuType=t.gpuType,this._normalizationScale=t._normalizationScale,this}copyAt(t,e,n){t*=this.itemSize,n*=e.itemSize;for(let s=0,r=this.itemSize;s<r;s++)this.array[t+s]=e.array[n+s];return this}copyArray(t){return this.array.set(t),this}applyMatrix3(t){if(this.itemSize===2)for(let e=0,n=this.count;e<n;e++)Ah.fromBufferAttribute(this,e),Ah.applyMatrix3(t),this.setXY(e,Ah.x,Ah.y);else if(this.itemSize===3)for(let e=0,n=this.count;e<n;e++)vn.fromBufferAttribute(this,e),vn.applyMatrix3(t),this.setXYZ(e,vn.x,vn.y,vn.z);return this}applyMatrix4(t){for(let e=0,n=this.count;e<n;e++)vn.fromBufferAttribute(this,e),vn.applyMatrix4(t),this.setXYZ(e,vn.x,vn.y,vn.z);return this}applyNormalMatrix(t){for(let e=0,n=this.count;e<n;e++)vn.fromBufferAttribute(this,e),vn.applyNormalMatrix(t),this.setXYZ(e,vn.x,vn.y,vn.z);return this}transformDirection(t){for(let e=0,n=this.count;e<n;e++)vn.fromBufferAttribute(this,e),vn.transformDirection(t),this.setXYZ(e,vn.x,vn.y,vn.z);return this}set(t,e=0){return this.array.set(t,e),this}getComponent(t,e){let n=this.array[t*this.itemSize+e];return this.normalized&&(n=this._denormalize(n)),n}setComponent(t,e,n){return this.normalized&&(n=this._normalize(n)),this.array[t*this.itemSize+e]=n,this}getX(t){let e=this.array[t*this.itemSize];return this.normalized&&(e=this._denormalize(e)),e}setX(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize]=e,this}getY(t){let e=this.array[t*this.itemSize+1];return this.normalized&&(e=this._denormalize(e)),e}setY(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+1]=e,this}getZ(t){let e=this.array[t*this.itemSize+2];return this.normalized&&(e=this._denormalize(e)),e}setZ(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+2]=e,this}getW(t){let e=this.array[t*this.itemSize+3];return this.normalized&&(e=this._denormalize(e)),e}setW(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+3]=e,this}setXY(t,e,n){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n)),this.array[t+0]=e,this.array[t+1]=n,this}setXYZ(t,e,n,s){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this}setXYZW(t,e,n,s,r){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s),r=this._normalize(r)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this.array[t+3]=r,this}onUpload(t){return this.onUploadCallback=t,this}clone(){return new this.constructor(this.array,this.itemSize).copy(this)}toJSON(){let t={itemSize:this.itemSize,type:this.array.constructor.name,array:Array.from(this.array),normalized:this.normalized};return t.name=this.name,t.usage=this.usage,t.gpuType=this.gpuType,t}dispose(){this.dispatchEvent({type:"dispose"})}_denormalize(t){let e=this._normalizationScale;return e!==void 0?Math.max(t/e,-1):lx(t,this.array)}_normalize(t){let e=this._normalizationScale;return e!==void 0?Math.round(t*e):cx(t,this.array)}};var _l=class extends ei{constructor(t,e,n){super(new Uint16Array(t),e,n)}};var xl=class extends ei{constructor(t,e,n){super(new Uint32Array(t),e,n)}};var We=class extends ei{constructor(t,e,n){super(new Float32Array(t),e,n)}},o1=new dr,il=new z,Pp=new z,Bs=class{constructor(t=new z,e=-1){this.isSphere=!0,this.center=t,this.radius=e}set(t,e){return this.center.copy(t),this.radius=e,this}setFromPoints(t,e){let n=this.center;e!==void 0?n.copy(e):o1.setFromPoints(t).getCenter(n);let s=0;for(let r=0,o=t.length;r<o;r++)s=Math.max(s,n.distanceToSquared(t[r]));return this.radius=Math.sqrt(s),this}copy(t){return this.center.copy(t.center),this.radius=t.radius,this}isEmpty(){return this.radius<0}makeEmpty(){return this.center.set(0,0,0),this.radius=-1,this}containsPoint(t){return t.distanceToSquared(this.center)<=this.radius*this.radius}distanceToPoint(t){return t.distanceTo(this.center)-this.radius}intersectsSphere(t){let e=this.radius+t.radius;return t.center.distanceToSquared(this.center)<=e*e}intersectsBox(t){return t.intersectsSphere(this)}intersectsPlane(t){return Math.abs(t.distanceToPoint(this.center))<=this.radius}clampPoint(t,e){let n=this.center.distanceToSquared(t);return e.copy(t),n>this.radius*this.radius&&(e.sub(this.center).normalize(),e.multiplyScalar(this.radius).add(this.center)),e}getBoundingBox(t){return this.isEmpty()?(t.makeEmpty(),t):(t.set(this.center,this.center),t.expandByScalar(this.radius),t)}applyMatrix4(t){return this.center.applyMatrix4(t),this.radius=this.radius*t.getMaxScaleOnAxis(),this}translate(t){return this.center.add(t),this}expandByPoint(t){if(this.isEmpty())return this.center.copy(t),this.radius=0,this;il.subVectors(t,this.center);let e=il.lengthSq();if(e>this.radius*this.radius){let n=Math.sqrt(e),s=(n-this.radius)*.5;this.center.addScaledVector(il,s/n),this.radius+=s}return this}union(t){return t.isEmpty()?this:this.isEmpty()?(this.copy(t),this):(this.center.equals(t.center)===!0?this.radius=Math.max(this.radius,t.radius):(Pp.subVectors(t.center,this.center).setLength(t.radius),this.expandByPoint(il.copy(t.center).add(Pp)),this.expandByPoint(il.copy(t.center).sub(Pp))),this)}equals(t){return t.center.equals(this.center)&&t.radius===this.radius}clone(){return new this.constructor().copy(this)}toJSON(){return{radius:this.radius,center:this.center.toArray()}}fromJSON(t){return this.radius=t.radius,this.center.fromArray(t.center),this}},a1=0,Ni=new Ze,Ip=new xi,Yo=new z,mi=new dr,sl=new dr,Un=new z,En=class i extends qi{constructor(){super(),this.isBufferGeometry=!0,Object.defineProperty(this,"id",{value:a1++}),this.uuid=Zr(),this.name="",this.type="BufferGeometry",this.index=null,this.indirect=null,this.indirectOffset=0,this.attributes={},this.morphAttributes={},this.morphTargetsRelative=!1,this.groups=[],this.boundingBox=null,this.boundingSphere=null,this.drawRange={start:0,count:1/0},this.userData={},this._transformed=!1}getIndex(){return this.index}setIndex(t){return Array.isArray(t)?this.index=new(Lw(t)?xl:_l)(t,1):this.index=t,this}setIndirect(t,e=0){return this.indirect=t,this.indirectOffset=e,this}getIndirect(){return this.indirect}getAttribute(t){return this.attributes[t]}setAttribute(t,e){return this.attributes[t]=e,this}deleteAttribute(t){return delete this.attributes[t],this}hasAttribute(t){return this.attributes[t]!==void 0}addGroup(t,e,n=0){this.groups.push({start:t,count:e,materialIndex:n})}clearGroups(){this.groups=[]}setDrawRange(t,e){this.drawRange.start=t,this.drawRange.count=e}applyMatrix4(t){let e=this.attributes.position;e!==void 0&&(e.applyMatrix4(t),e.needsUpdate=!0);let n=this.attributes.normal;if(n!==void 0){let r=new fe().getNormalMatrix(t);n.applyNormalMatrix(r),n.needsUpdate=!0}let s=this.attributes.tangent;return s!==void 0&&(s.transformDirection(t),s.needsUpdate=!0),this.boundingBox!==null&&this.computeBoundingBox(),this.boundingSphere!==null&&this.computeBoundingSphere(),this._transformed=!0,this}applyQuaternion(t){return Ni.makeRotationFromQuaternion(t),this.applyMatrix4(Ni),this}rotateX(t){return Ni.makeRotationX(t),this.applyMatrix4(Ni),this}rotateY(t){return Ni.makeRotationY(t),this.applyMatrix4(Ni),this}rotateZ(t){return Ni.makeRotationZ(t),this.applyMatrix4(Ni),this}translate(t,e,n){return Ni.makeTranslation(t,e,n),this.applyMatrix4(Ni),this}scale(t,e,n){return Ni.makeScale(t,e,n),this.applyMatrix4(Ni),this}lookAt(t){return Ip.lookAt(t),Ip.updateMatrix(),this.applyMatrix4(Ip.matrix),this}center(){return this.computeBoundingBox(),this.boundingBox.getCenter(Yo).negate(),this.translate(Yo.x,Yo.y,Yo.z),this}setFromPoints(t){let e=this.getAttribute("position");if(e===void 0){let n=[];for(let s=0,r=t.length;s<r;s++){let o=t[s];n.push(o.x,o.y,o.z||0)}this.setAttribute("position",new We(n,3))}else{let n=Math.min(t.length,e.count);for(let s=0;s<n;s++){let r=t[s];e.setXYZ(s,r.x,r.y,r.z||0)}t.length>e.count&&ne("BufferGeometry: Buffer size too small for points data. Use .dispose() and create a new geometry."),e.needsUpdate=!0}return this}computeBoundingBox(){this.boundingBox===null&&(this.boundingBox=new dr);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){ce("BufferGeometry.computeBoundingBox(): GLBufferAttribute requires a manual bounding box.",this),this.boundingBox.set(new z(-1/0,-1/0,-1/0),new z(1/0,1/0,1/0));return}if(t!==void 0){if(this.boundingBox.setFromBufferAttribute(t),e)for(let n=0,s=e.length;n<s;n++){let r=e[n];mi.setFromBufferAttribute(r),this.morphTargetsRelative?(Un.addVectors(this.boundingBox.min,mi.min),this.boundingBox.expandByPoint(Un),Un.addVectors(this.boundingBox.max,mi.max),this.boundingBox.expandByPoint(Un)):(this.boundingBox.expandByPoint(mi.min),this.boundingBox.expandByPoint(mi.max))}}else this.boundingBox.makeEmpty();(isNaN(this.boundingBox.min.x)||isNaN(this.boundingBox.min.y)||isNaN(this.boundingBox.min.z))&&ce('BufferGeometry.computeBoundingBox(): Computed min/max have NaN values. The "position" attribute is likely to have NaN values.',this)}computeBoundingSphere(){this.boundingSphere===null&&(this.boundingSphere=new Bs);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){ce("BufferGeometry.computeBoundingSphere(): GLBufferAttribute requires a manual bounding sphere.",this),this.boundingSphere.set(new z,1/0);return}if(t){let n=this.boundingSphere.center;if(mi.setFromBufferAttribute(t),e)for(let r=0,o=e.length;r<o;r++){let a=e[r];sl.setFromBufferAttribute(a),this.morphTargetsRelative?(Un.addVectors(mi.min,sl.min),mi.expandByPoint(Un),Un.addVectors(mi.max,sl.max),mi.expandByPoint(Un)):(mi.expandByPoint(sl.min),mi.expandByPoint(sl.max))}mi.getCenter(n);let s=0;for(let r=0,o=t.count;r<o;r++)Un.fromBufferAttribute(t,r),s=Math.max(s,n.distanceToSquared(Un));if(e)for(let r=0,o=e.length;r<o;r++){let a=e[r],l=this.morphTargetsRelative;for(let c=0,h=a.count;c<h;c++)Un.fromBufferAttribute(a,c),l&&(Yo.fromBufferAttribute(t,c),Un.add(Yo)),s=Math.max(s,n.distanceToSquared(Un))}this.boundingSphere.radius=Math.sqrt(s),isNaN(this.boundingSphere.radius)&&ce('BufferGeometry.computeBoundingSphere(): Computed radius is NaN. The "position" attribute is likely to have NaN values.',this)}}computeTangents(){let t=this.index,e=this.attributes;if(t===null||e.position===void 0||e.normal===void 0||e.uv===void 0){ce("BufferGeometry: .computeTangents() failed. Missing required attributes (index, position, normal or uv)");return}let n=e.position,s=e.normal,r=e.uv,o=this.getAttribute("tangent");(o===void 0||o.count!==n.count)&&(o=new ei(new Float32Array(4*n.count),4),this.setAttribute("tangent",o));let a=[],l=[],c=new Uint8Array(n.count);for(let F=0;F<n.count;F++)a[F]=new z,l[F]=new z;let h=new z,u=new z,d=new z,f=new gt,p=new gt,y=new gt,m=new z,g=new z;function b(F,L,I){c[F]=c[L]=c[I]=1,h.fromBufferAttribute(n,F),u.fromBufferAttribute(n,L),d.fromBufferAttribute(n,I),f.fromBufferAttribute(r,F),p.fromBufferAttribute(r,L),y.fromBufferAttribute(r,I),u.sub(h),d.sub(h),p.sub(f),y.sub(f);let V=1/(p.x*y.y-y.x*p.y);isFinite(V)&&(m.copy(u).multiplyScalar(y.y).addScaledVector(d,-p.y).multiplyScalar(V),g.copy(d).multiplyScalar(p.x).addScaledVector(u,-y.x).multiplyScalar(V),a[F].add(m),a[L].add(m),a[I].add(m),l[F].add(g),l[L].add(g),l[I].add(g))}let T=this.groups;T.length===0&&(T=[{start:0,count:t.count}]);for(let F=0,L=T.length;F<L;++F){let I=T[F],V=I.start,$=I.count;for(let D=V,H=V+$;D<H;D+=3)b(t.getX(D+0),t.getX(D+1),t.getX(D+2))}let x=new z,C=new z,A=new z,_=new z;function E(F){A.fromBufferAttribute(s,F),_.copy(A);let L=a[F];x.copy(L),x.sub(A.multiplyScalar(A.dot(L))).normalize(),C.crossVectors(_,L);let V=C.dot(l[F])<0?-1:1;o.setXYZW(F,x.x,x.y,x.z,V)}for(let F=0,L=n.count;F<L;++F)c[F]&&E(F);this._transformed=!0}computeVertexNormals(){let t=this.index,e=this.getAttribute("position");if(e!==void 0){let n=this.getAttribute("normal");if(n===void 0||n.count!==e.count)n=new ei(new Float32Array(e.count*3),3),this.setAttribute("normal",n);else for(let d=0,f=n.count;d<f;d++)n.setXYZ(d,0,0,0);let s=new z,r=new z,o=new z,a=new z,l=new z,c=new z,h=new z,u=new z;if(t)for(let d=0,f=t.count;d<f;d+=3){let p=t.getX(d+0),y=t.getX(d+1),m=t.getX(d+2);s.fromBufferAttribute(e,p),r.fromBufferAttribute(e,y),o.fromBufferAttribute(e,m),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),a.fromBufferAttribute(n,p),l.fromBufferAttribute(n,y),c.fromBufferAttribute(n,m),a.add(h),l.add(h),c.add(h),n.setXYZ(p,a.x,a.y,a.z),n.setXYZ(y,l.x,l.y,l.z),n.setXYZ(m,c.x,c.y,c.z)}else for(let d=0,f=e.count;d<f;d+=3)s.fromBufferAttribute(e,d+0),r.fromBufferAttribute(e,d+1),o.fromBufferAttribute(e,d+2),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),n.setXYZ(d+0,h.x,h.y,h.z),n.setXYZ(d+1,h.x,h.y,h.z),n.setXYZ(d+2,h.x,h.y,h.z);this.normalizeNormals(),n.needsUpdate=!0}}normalizeNormals(){let t=this.attributes.normal;for(let e=0,n=t.count;e<n;e++)Un.fromBufferAttribute(t,e),Un.normalize(),t.setXYZ(e,Un.x,Un.y,Un.z)}toNonIndexed(){function t(a,l){let c=a.array,h=a.itemSize,u=a.normalized,d=new c.constructor(l.length*h),f=0,p=0;for(let y=0,m=l.length;y<m;y++){a.isInterleavedBufferAttribute?f=l[y]*a.data.stride+a.offset:f=l[y]*h;for(let g=0;g<h;g++)d[p++]=c[f++]}return new ei(d,h,u)}if(this.index===null)return ne("BufferGeometry.toNonIndexed(): BufferGeometry is already non-indexed."),this;let e=new i,n=this.index.array,s=this.attributes;for(let a in s){let l=s[a],c=t(l,n);e.setAttribute(a,c)}let r=this.morphAttributes;for(let a in r){let l=[],c=r[a];for(let h=0,u=c.length;h<u;h++){let d=c[h],f=t(d,n);l.push(f)}e.morphAttributes[a]=l}e.morphTargetsRelative=this.morphTargetsRelative;let o=this.groups;for(let a=0,l=o.length;a<l;a++){let c=o[a];e.addGroup(c.start,c.count,c.materialIndex)}return e}toJSON(){let t={metadata:{version:4.7,type:"BufferGeometry",generator:"BufferGeometry.toJSON"}};if(t.uuid=this.uuid,t.type=this.parameters!==void 0&&this._transformed===!0?"BufferGeometry":this.type,t.name=this.name,Object.keys(this.userData).length>0&&(t.userData=this.userData),this.parameters!==void 0&&this._transformed!==!0){let l=this.parameters;for(let c in l)l[c]!==void 0&&(t[c]=l[c]);return t}t.data={attributes:{}};let e=this.index;e!==null&&(t.data.index={type:e.array.constructor.name,array:Array.prototype.slice.call(e.array)});let n=this.attributes;for(let l in n){let c=n[l];t.data.attributes[l]=c.toJSON(t.data)}let s={},r=!1;for(let l in this.morphAttributes){let c=this.morphAttributes[l],h=[];for(let u=0,d=c.length;u<d;u++){let f=c[u];h.push(f.toJSON(t.data))}h.length>0&&(s[l]=h,r=!0)}r&&(t.data.morphAttributes=s,t.data.morphTargetsRelative=this.morphTargetsRelative);let o=this.groups;o.length>0&&(t.data.groups=JSON.parse(JSON.stringify(o)));let a=this.boundingSphere;return a!==null&&(t.data.boundingSphere=a.toJSON()),t}clone(){return new this.constructor().copy(this)}copy(t){this.index=null,this.attributes={},this.morphAttributes={},this.groups=[],this.boundingBox=null,this.boundingSphere=null;let e={};this.name=t.name;let n=t.index;n!==null&&this.setIndex(n.clone());let s=t.attributes;for(let c in s){let h=s[c];this.setAttribute(c,h.clone(e))}let r=t.morphAttributes;for(let c in r){let h=[],u=r[c];for(let d=0,f=u.length;d<f;d++)h.push(u[d].clone(e));this.morphAttributes[c]=h}this.morphTargetsRelative=t.morphTargetsRelative;let o=t.groups;for(let c=0,h=o.length;c<h;c++){let u=o[c];this.addGroup(u.start,u.count,u.materialIndex)}let a=t.boundingBox;a!==null&&(this.boundingBox=a.clone());let l=t.boundingSphere;return l!==null&&(this.boundingSphere=l.clone()),this.drawRange.start=t.drawRange.start,this.drawRange.count=t.drawRange.count,this.userData=t.userData,this._transformed=t._transformed,this}dispose(){this.dispatchEvent({type:"dispose"})}};var Lp=new z,l1=new z,c1=new fe,gi=class{constructor(t=new z(1,0,0),e=0){this.isPlane=!0,this.normal=t,this.constant=e}set(t,e){return this.normal.copy(t),this.constant=e,this}setComponents(t,e,n,s){return this.normal.set(t,e,n),this.constant=s,this}setFromNormalAndCoplanarPoint(t,e){return this.normal.copy(t),this.constant=-e.dot(this.normal),this}setFromCoplanarPoints(t,e,n){let s=Lp.subVectors(n,e).cross(l1.subVectors(t,e)).normalize();return this.setFromNormalAndCoplanarPoint(s,t),this}copy(t){return this.normal.copy(t.normal),this.constant=t.constant,this}normalize(){let t=1/this.normal.length();return this.normal.multiplyScalar(t),this.constant*=t,this}negate(){return this.constant*=-1,this.normal.negate(),this}distanceToPoint(t){return this.normal.dot(t)+this.constant}distanceToSphere(t){return this.distanceToPoint(t.center)-t.radius}projectPoint(t,e){return e.copy(t).addScaledVector(this.normal,-this.distanceToPoint(t))}intersectLine(t,e,n=!0){let s=t.delta(Lp),r=this.normal.dot(s);if(r===0)return this.distanceToPoint(t.start)===0?e.copy(t.start):null;let o=-(t.start.dot(this.normal)+this.constant)/r;return n===!0&&(o<0||o>1)?null:e.copy(t.start).addScaledVector(s,o)}intersectsLine(t){let e=this.distanceToPoint(t.start),n=this.distanceToPoint(t.end);return e<0&&n>0||n<0&&e>0}intersectsBox(t){return t.intersectsPlane(this)}intersectsSphere(t){return t.intersectsPlane(this)}coplanarPoint(t){return t.copy(this.normal).multiplyScalar(-this.constant)}applyMatrix4(t,e){let n=e||c1.getNormalMatrix(t),s=this.coplanarPoint(Lp).applyMatrix4(t),r=this.normal.applyMatrix3(n).normalize();return this.constant=-s.dot(r),this}translate(t){return this.constant-=t.dot(this.normal),this}equals(t){return t.normal.equals(this.normal)&&t.constant===this.constant}clone(){return new this.constructor().copy(this)}toJSON(){return{normal:this.normal.toArray(),constant:this.constant}}fromJSON(t){return this.normal.fromArray(t.normal),this.constant=t.constant,this}},h1=0,fr=class extends qi{constructor(){super(),this.isMaterial=!0,Object.defineProperty(this,"id",{value:h1++}),this.uuid=Zr(),this.name="",this.type="Material",this.blending=ua,this.side=xr,this.vertexColors=!1,this.opacity=1,this.transparent=!1,this.alphaHash=!1,this.blendSrc=tm,this.blendDst=Hl,this.blendEquation=Xr,this.blendSrcAlpha=null,this.blendDstAlpha=null,this.blendEquationAlpha=null,this.blendColor=new Re(0,0,0),this.blendAlpha=0,this.depthFunc=ta,this.depthTest=!0,this.depthWrite=!0,this.stencilWriteMask=255,this.stencilFunc=J_,this.stencilRef=0,this.stencilFuncMask=255,this.stencilFail=Zh,this.stencilZFail=Zh,this.stencilZPass=Zh,this.stencilWrite=!1,this.clippingPlanes=null,this.clipIntersection=!1,this.clipShadows=!1,this.shadowSide=null,this.colorWrite=!0,this.precision=null,this.polygonOffset=!1,this.polygonOffsetFactor=0,this.polygonOffsetUnits=0,this.dithering=!1,this.alphaToCoverage=!1,this.premultipliedAlpha=!1,this.forceSinglePass=!1,this.allowOverride=!0,this.visible=!0,this.toneMapped=!0,this.userData={},this.version=0,this._alphaTest=0}get alphaTest(){return this._alphaTest}set alphaTest(t){this._alphaTest>0!=t>0&&this.version++,this._alphaTest=t}onBeforeRender(){}onBeforeCompile(){}customProgramCacheKey(){return this.onBeforeCompile.toString()}setValues(t){if(t!==void 0)for(let e in t){let n=t[e];if(n===void 0){ne(`Material: parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ne(`Material: '${e}' is not a property of THREE.${this.type}.`);continue}s&&s.isColor?s.set(n):s&&s.isVector2&&n&&n.isVector2||s&&s.isEuler&&n&&n.isEuler||s&&s.isVector3&&n&&n.isVector3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";e&&(t={textures:{},images:{}});let n={metadata:{version:4.7,type:"Material",generator:"Material.toJSON"}};n.uuid=this.uuid,n.type=this.type,n.blending=this.blending,n.side=this.side,n.shadowSide=this.shadowSide,n.vertexColors=this.vertexColors,n.opacity=this.opacity,n.transparent=this.transparent,n.blendSrc=this.blendSrc,n.blendDst=this.blendDst,n.blendEquation=this.blendEquation,n.blendSrcAlpha=this.blendSrcAlpha,n.blendDstAlpha=this.blendDstAlpha,n.blendEquationAlpha=this.blendEquationAlpha,n.blendColor=this.blendColor.getHex(),n.blendAlpha=this.blendAlpha,n.depthFunc=this.depthFunc,n.depthTest=this.depthTest,n.depthWrite=this.depthWrite,n.colorWrite=this.colorWrite,n.clipIntersection=this.clipIntersection,n.clipShadows=this.clipShadows,n.stencilWriteMask=this.stencilWriteMask,n.stencilFunc=this.stencilFunc,n.stencilRef=this.stencilRef,n.stencilFuncMask=this.stencilFuncMask,n.stencilFail=this.stencilFail,n.stencilZFail=this.stencilZFail,n.stencilZPass=this.stencilZPass,n.stencilWrite=this.stencilWrite,n.polygonOffset=this.polygonOffset,n.polygonOffsetFactor=this.polygonOffsetFactor,n.polygonOffsetUnits=this.polygonOffsetUnits,n.dithering=this.dithering,n.alphaTest=this.alphaTest,n.alphaHash=this.alphaHash,n.alphaToCoverage=this.alphaToCoverage,n.premultipliedAlpha=this.premultipliedAlpha,n.forceSinglePass=this.forceSinglePass,n.allowOverride=this.allowOverride,n.visible=this.visible,n.toneMapped=this.toneMapped,n.name=this.name,this.color&&this.color.isColor&&(n.color=this.color.getHex()),this.roughness!==void 0&&(n.roughness=this.roughness),this.metalness!==void 0&&(n.metalness=this.metalness),this.sheen!==void 0&&(n.sheen=this.sheen),this.sheenColor&&this.sheenColor.isColor&&(n.sheenColor=this.sheenColor.getHex()),this.sheenRoughness!==void 0&&(n.sheenRoughness=this.sheenRoughness),this.emissive&&this.emissive.isColor&&(n.emissive=this.emissive.getHex()),this.emissiveIntensity!==void 0&&(n.emissiveIntensity=this.emissiveIntensity),this.specular&&this.specular.isColor&&(n.specular=this.specular.getHex()),this.specularIntensity!==void 0&&(n.specularIntensity=this.specularIntensity),this.specularColor&&this.specularColor.isColor&&(n.specularColor=this.specularColor.getHex()),this.shininess!==void 0&&(n.shininess=this.shininess),this.clearcoat!==void 0&&(n.clearcoat=this.clearcoat),this.clearcoatRoughness!==void 0&&(n.clearcoatRoughness=this.clearcoatRoughness),this.diffuseRoughness!==void 0&&(n.diffuseRoughness=this.diffuseRoughness),this.diffuseRoughnessMap&&this.diffuseRoughnessMap.isTexture&&(n.diffuseRoughnessMap=this.diffuseRoughnessMap.toJSON(t).uuid),this.clearcoatMap&&this.clearcoatMap.isTexture&&(n.clearcoatMap=this.clearcoatMap.toJSON(t).uuid),this.clearcoatRoughnessMap&&this.clearcoatRoughnessMap.isTexture&&(n.clearcoatRoughnessMap=this.clearcoatRoughnessMap.toJSON(t).uuid),this.clearcoatNormalMap&&this.clearcoatNormalMap.isTexture&&(n.clearcoatNormalMap=this.clearcoatNormalMap.toJSON(t).uuid,n.clearcoatNormalScale=this.clearcoatNormalScale.toArray()),this.sheenColorMap&&this.sheenColorMap.isTexture&&(n.sheenColorMap=this.sheenColorMap.toJSON(t).uuid),this.sheenRoughnessMap&&this.sheenRoughnessMap.isTexture&&(n.sheenRoughnessMap=this.sheenRoughnessMap.toJSON(t).uuid),this.dispersion!==void 0&&(n.dispersion=this.dispersion),this.retroreflectivity!==void 0&&(n.retroreflectivity=this.retroreflectivity),this.iridescence!==void 0&&(n.iridescence=this.iridescence),this.iridescenceIOR!==void 0&&(n.iridescenceIOR=this.iridescenceIOR),this.iridescenceThicknessMinimum!==void 0&&(n.iridescenceThicknessMinimum=this.iridescenceThicknessMinimum),this.iridescenceThicknessMaximum!==void 0&&(n.iridescenceThicknessMaximum=this.iridescenceThicknessMaximum),this.iridescenceMap&&this.iridescenceMap.isTexture&&(n.iridescenceMap=this.iridescenceMap.toJSON(t).uuid),this.iridescenceThicknessMap&&this.iridescenceThicknessMap.isTexture&&(n.iridescenceThicknessMap=this.iridescenceThicknessMap.toJSON(t).uuid),this.anisotropy!==void 0&&(n.anisotropy=this.anisotropy),this.anisotropyRotation!==void 0&&(n.anisotropyRotation=this.anisotropyRotation),this.anisotropyMap&&this.anisotropyMap.isTexture&&(n.anisotropyMap=this.anisotropyMap.toJSON(t).uuid),this.map&&this.map.isTexture&&(n.map=this.map.toJSON(t).uuid),this.matcap&&this.matcap.isTexture&&(n.matcap=this.matcap.toJSON(t).uuid),this.alphaMap&&this.alphaMap.isTexture&&(n.alphaMap=this.alphaMap.toJSON(t).uuid),this.lightMap&&this.lightMap.isTexture&&(n.lightMap=this.lightMap.toJSON(t).uuid,n.lightMapIntensity=this.lightMapIntensity),this.aoMap&&this.aoMap.isTexture&&(n.aoMap=this.aoMap.toJSON(t).uuid,n.aoMapIntensity=this.aoMapIntensity),this.bumpMap&&this.bumpMap.isTexture&&(n.bumpMap=this.bumpMap.toJSON(t).uuid,n.bumpScale=this.bumpScale),this.normalMap&&this.normalMap.isTexture&&(n.normalMap=this.normalMap.toJSON(t).uuid,n.normalMapType=this.normalMapType,n.normalScale=this.normalScale.toArray()),this.displacementMap&&this.displacementMap.isTexture&&(n.displacementMap=this.displacementMap.toJSON(t).uuid,n.displacementScale=this.displacementScale,n.displacementBias=this.displacementBias),this.roughnessMap&&this.roughnessMap.isTexture&&(n.roughnessMap=this.roughnessMap.toJSON(t).uuid),this.metalnessMap&&this.metalnessMap.isTexture&&(n.metalnessMap=this.metalnessMap.toJSON(t).uuid),this.emissiveMap&&this.emissiveMap.isTexture&&(n.emissiveMap=this.emissiveMap.toJSON(t).uuid),this.specularMap&&this.specularMap.isTexture&&(n.specularMap=this.specularMap.toJSON(t).uuid),this.specularIntensityMap&&this.specularIntensityMap.isTexture&&(n.specularIntensityMap=this.specularIntensityMap.toJSON(t).uuid),this.specularColorMap&&this.specularColorMap.isTexture&&(n.specularColorMap=this.specularColorMap.toJSON(t).uuid),this.envMap&&this.envMap.isTexture&&(n.envMap=this.envMap.toJSON(t).uuid,this.combine!==void 0&&(n.combine=this.combine)),this.envMapRotation!==void 0&&(n.envMapRotation=this.envMapRotation.toArray()),this.envMapIntensity!==void 0&&(n.envMapIntensity=this.envMapIntensity),this.reflectivity!==void 0&&(n.reflectivity=this.reflectivity),this.refractionRatio!==void 0&&(n.refractionRatio=this.refractionRatio),this.gradientMap&&this.gradientMap.isTexture&&(n.gradientMap=this.gradientMap.toJSON(t).uuid),this.transmission!==void 0&&(n.transmission=this.transmission),this.transmissionMap&&this.transmissionMap.isTexture&&(n.transmissionMap=this.transmissionMap.toJSON(t).uuid),this.thickness!==void 0&&(n.thickness=this.thickness),this.thicknessMap&&this.thicknessMap.isTexture&&(n.thicknessMap=this.thicknessMap.toJSON(t).uuid),this.attenuationDistance!==void 0&&(n.attenuationDistance=this.attenuationDistance),this.attenuationColor!==void 0&&(n.attenuationColor=this.attenuationColor.getHex()),this.size!==void 0&&(n.size=this.size),this.sizeAttenuation!==void 0&&(n.sizeAttenuation=this.sizeAttenuation),Array.isArray(this.clippingPlanes)&&this.clippingPlanes.length>0&&(n.clippingPlanes=this.clippingPlanes.map(r=>r.toJSON())),this.rotation!==void 0&&(n.rotation=this.rotation),this.depthPacking!==void 0&&(n.depthPacking=this.depthPacking),this.linewidth!==void 0&&(n.linewidth=this.linewidth),this.linecap!==void 0&&(n.linecap=this.linecap),this.linejoin!==void 0&&(n.linejoin=this.linejoin),this.dashSize!==void 0&&(n.dashSize=this.dashSize),this.gapSize!==void 0&&(n.gapSize=this.gapSize),this.scale!==void 0&&(n.scale=this.scale),this.wireframe!==void 0&&(n.wireframe=this.wireframe),this.wireframeLinewidth!==void 0&&(n.wireframeLinewidth=this.wireframeLinewidth),this.wireframeLinecap!==void 0&&(n.wireframeLinecap=this.wireframeLinecap),this.wireframeLinejoin!==void 0&&(n.wireframeLinejoin=this.wireframeLinejoin),this.flatShading!==void 0&&(n.flatShading=this.flatShading),this.fog!==void 0&&(n.fog=this.fog),Object.keys(this.userData).length>0&&(n.userData=this.userData);function s(r){let o=[];for(let a in r){let l=r[a];delete l.metadata,o.push(l)}return o}if(e){let r=s(t.textures),o=s(t.images);r.length>0&&(n.textures=r),o.length>0&&(n.images=o)}return n}fromJSON(t,e){if(t.uuid!==void 0&&(this.uuid=t.uuid),t.name!==void 0&&(this.name=t.name),t.color!==void 0&&this.color!==void 0&&this.color.setHex(t.color),t.roughness!==void 0&&(this.roughness=t.roughness),t.metalness!==void 0&&(this.metalness=t.metalness),t.sheen!==void 0&&(this.sheen=t.sheen),t.sheenColor!==void 0&&(this.sheenColor=new Re().setHex(t.sheenColor)),t.sheenRoughness!==void 0&&(this.sheenRoughness=t.sheenRoughness),t.emissive!==void 0&&this.emissive!==void 0&&this.emissive.setHex(t.emissive),t.specular!==void 0&&this.specular!==void 0&&this.specular.setHex(t.specular),t.specularIntensity!==void 0&&(this.specularIntensity=t.specularIntensity),t.specularColor!==void 0&&this.specularColor!==void 0&&this.specularColor.setHex(t.specularColor),t.shininess!==void 0&&(this.shininess=t.shininess),t.clearcoat!==void 0&&(this.clearcoat=t.clearcoat),t.clearcoatRoughness!==void 0&&(this.clearcoatRoughness=t.clearcoatRoughness),t.diffuseRoughness!==void 0&&(this.diffuseRoughness=t.diffuseRoughness),t.dispersion!==void 0&&(this.dispersion=t.dispersion),t.retroreflectivity!==void 0&&(this.retroreflectivity=t.retroreflectivity),t.iridescence!==void 0&&(this.iridescence=t.iridescence),t.iridescenceIOR!==void 0&&(this.iridescenceIOR=t.iridescenceIOR),t.iridescenceThicknessMinimum!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessMinimum),t.iridescenceThicknessMaximum!==void 0&&(this.iridescenceThicknessMaximum=t.iridescenceThicknessMaximum),t.iridescenceThicknessRange!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessRange[0],this.iridescenceThicknessMaximum=t.iridescenceThicknessRange[1]),t.transmission!==void 0&&(this.transmission=t.transmission),t.thickness!==void 0&&(this.thickness=t.thickness),t.attenuationDistance!==void 0&&(this.attenuationDistance=t.attenuationDistance),t.attenuationColor!==void 0&&this.attenuationColor!==void 0&&this.attenuationColor.setHex(t.attenuationColor),t.anisotropy!==void 0&&(this.anisotropy=t.anisotropy),t.anisotropyRotation!==void 0&&(this.anisotropyRotation=t.anisotropyRotation),t.fog!==void 0&&(this.fog=t.fog),t.flatShading!==void 0&&(this.flatShading=t.flatShading),t.blending!==void 0&&(this.blending=t.blending),t.combine!==void 0&&(this.combine=t.combine),t.side!==void 0&&(this.side=t.side),t.shadowSide!==void 0&&(this.shadowSide=t.shadowSide),t.opacity!==void 0&&(this.opacity=t.opacity),t.transparent!==void 0&&(this.transparent=t.transparent),t.alphaTest!==void 0&&(this.alphaTest=t.alphaTest),t.alphaHash!==void 0&&(this.alphaHash=t.alphaHash),t.depthFunc!==void 0&&(this.depthFunc=t.depthFunc),t.depthTest!==void 0&&(this.depthTest=t.depthTest),t.depthWrite!==void 0&&(this.depthWrite=t.depthWrite),t.colorWrite!==void 0&&(this.colorWrite=t.colorWrite),t.clippingPlanes!==void 0&&(this.clippingPlanes=t.clippingPlanes.map(n=>new gi().fromJSON(n))),t.clipIntersection!==void 0&&(this.clipIntersection=t.clipIntersection),t.clipShadows!==void 0&&(this.clipShadows=t.clipShadows),t.depthPacking!==void 0&&(this.depthPacking=t.depthPacking),t.blendSrc!==void 0&&(this.blendSrc=t.blendSrc),t.blendDst!==void 0&&(this.blendDst=t.blendDst),t.blendEquation!==void 0&&(this.blendEquation=t.blendEquation),t.blendSrcAlpha!==void 0&&(this.blendSrcAlpha=t.blendSrcAlpha),t.blendDstAlpha!==void 0&&(this.blendDstAlpha=t.blendDstAlpha),t.blendEquationAlpha!==void 0&&(this.blendEquationAlpha=t.blendEquationAlpha),t.blendColor!==void 0&&this.blendColor!==void 0&&this.blendColor.setHex(t.blendColor),t.blendAlpha!==void 0&&(this.blendAlpha=t.blendAlpha),t.stencilWriteMask!==void 0&&(this.stencilWriteMask=t.stencilWriteMask),t.stencilFunc!==void 0&&(this.stencilFunc=t.stencilFunc),t.stencilRef!==void 0&&(this.stencilRef=t.stencilRef),t.stencilFuncMask!==void 0&&(this.stencilFuncMask=t.stencilFuncMask),t.stencilFail!==void 0&&(this.stencilFail=t.stencilFail),t.stencilZFail!==void 0&&(this.stencilZFail=t.stencilZFail),t.stencilZPass!==void 0&&(this.stencilZPass=t.stencilZPass),t.stencilWrite!==void 0&&(this.stencilWrite=t.stencilWrite),t.wireframe!==void 0&&(this.wireframe=t.wireframe),t.wireframeLinewidth!==void 0&&(this.wireframeLinewidth=t.wireframeLinewidth),t.wireframeLinecap!==void 0&&(this.wireframeLinecap=t.wireframeLinecap),t.wireframeLinejoin!==void 0&&(this.wireframeLinejoin=t.wireframeLinejoin),t.rotation!==void 0&&(this.rotation=t.rotation),t.linewidth!==void 0&&(this.linewidth=t.linewidth),t.linecap!==void 0&&(this.linecap=t.linecap),t.linejoin!==void 0&&(this.linejoin=t.linejoin),t.dashSize!==void 0&&(this.dashSize=t.dashSize),t.gapSize!==void 0&&(this.gapSize=t.gapSize),t.scale!==void 0&&(this.scale=t.scale),t.polygonOffset!==void 0&&(this.polygonOffset=t.polygonOffset),t.polygonOffsetFactor!==void 0&&(this.polygonOffsetFactor=t.polygonOffsetFactor),t.polygonOffsetUnits!==void 0&&(this.polygonOffsetUnits=t.polygonOffsetUnits),t.dithering!==void 0&&(this.dithering=t.dithering),t.alphaToCoverage!==void 0&&(this.alphaToCoverage=t.alphaToCoverage),t.premultipliedAlpha!==void 0&&(this.premultipliedAlpha=t.premultipliedAlpha),t.forceSinglePass!==void 0&&(this.forceSinglePass=t.forceSinglePass),t.allowOverride!==void 0&&(this.allowOverride=t.allowOverride),t.visible!==void 0&&(this.visible=t.visible),t.toneMapped!==void 0&&(this.toneMapped=t.toneMapped),t.userData!==void 0&&(this.userData=t.userData),t.vertexColors!==void 0&&(typeof t.vertexColors=="number"?this.vertexColors=t.vertexColors>0:this.vertexColors=t.vertexColors),t.size!==void 0&&(this.size=t.size),t.sizeAttenuation!==void 0&&(this.sizeAttenuation=t.sizeAttenuation),t.map!==void 0&&(this.map=e[t.map]||null),t.matcap!==void 0&&(this.matcap=e[t.matcap]||null),t.alphaMap!==void 0&&(this.alphaMap=e[t.alphaMap]||null),t.bumpMap!==void 0&&(this.bumpMap=e[t.bumpMap]||null),t.bumpScale!==void 0&&(this.bumpScale=t.bumpScale),t.normalMap!==void 0&&(this.normalMap=e[t.normalMap]||null),t.normalMapType!==void 0&&(this.normalMapType=t.normalMapType),t.normalScale!==void 0){let n=t.normalScale;Array.isArray(n)===!1&&(n=[n,n]),this.normalScale=new gt().fromArray(n)}return t.displacementMap!==void 0&&(this.displacementMap=e[t.displacementMap]||null),t.displacementScale!==void 0&&(this.displacementScale=t.displacementScale),t.displacementBias!==void 0&&(this.displacementBias=t.displacementBias),t.roughnessMap!==void 0&&(this.roughnessMap=e[t.roughnessMap]||null),t.metalnessMap!==void 0&&(this.metalnessMap=e[t.metalnessMap]||null),t.emissiveMap!==void 0&&(this.emissiveMap=e[t.emissiveMap]||null),t.emissiveIntensity!==void 0&&(this.emissiveIntensity=t.emissiveIntensity),t.specularMap!==void 0&&(this.specularMap=e[t.specularMap]||null),t.specularIntensityMap!==void 0&&(this.specularIntensityMap=e[t.specularIntensityMap]||null),t.specularColorMap!==void 0&&(this.specularColorMap=e[t.specularColorMap]||null),t.envMap!==void 0&&(this.envMap=e[t.envMap]||null),t.envMapRotation!==void 0&&this.envMapRotation.fromArray(t.envMapRotation),t.envMapIntensity!==void 0&&(this.envMapIntensity=t.envMapIntensity),t.reflectivity!==void 0&&(this.reflectivity=t.reflectivity),t.refractionRatio!==void 0&&(this.refractionRatio=t.refractionRatio),t.lightMap!==void 0&&(this.lightMap=e[t.lightMap]||null),t.lightMapIntensity!==void 0&&(this.lightMapIntensity=t.lightMapIntensity),t.aoMap!==void 0&&(this.aoMap=e[t.aoMap]||null),t.aoMapIntensity!==void 0&&(this.aoMapIntensity=t.aoMapIntensity),t.gradientMap!==void 0&&(this.gradientMap=e[t.gradientMap]||null),t.clearcoatMap!==void 0&&(this.clearcoatMap=e[t.clearcoatMap]||null),t.clearcoatRoughnessMap!==void 0&&(this.clearcoatRoughnessMap=e[t.clearcoatRoughnessMap]||null),t.clearcoatNormalMap!==void 0&&(this.clearcoatNormalMap=e[t.clearcoatNormalMap]||null),t.clearcoatNormalScale!==void 0&&(this.clearcoatNormalScale=new gt().fromArray(t.clearcoatNormalScale)),t.diffuseRoughnessMap!==void 0&&(this.diffuseRoughnessMap=e[t.diffuseRoughnessMap]||null),t.iridescenceMap!==void 0&&(this.iridescenceMap=e[t.iridescenceMap]||null),t.iridescenceThicknessMap!==void 0&&(this.iridescenceThicknessMap=e[t.iridescenceThicknessMap]||null),t.transmissionMap!==void 0&&(this.transmissionMap=e[t.transmissionMap]||null),t.thicknessMap!==void 0&&(this.thicknessMap=e[t.thicknessMap]||null),t.anisotropyMap!==void 0&&(this.anisotropyMap=e[t.anisotropyMap]||null),t.sheenColorMap!==void 0&&(this.sheenColorMap=e[t.sheenColorMap]||null),t.sheenRoughnessMap!==void 0&&(this.sheenRoughnessMap=e[t.sheenRoughnessMap]||null),this}clone(){return new this.constructor().copy(this)}copy(t){this.name=t.name,this.blending=t.blending,this.side=t.side,this.vertexColors=t.vertexColors,this.opacity=t.opacity,this.transparent=t.transparent,this.blendSrc=t.blendSrc,this.blendDst=t.blendDst,this.blendEquation=t.blendEquation,this.blendSrcAlpha=t.blendSrcAlpha,this.blendDstAlpha=t.blendDstAlpha,this.blendEquationAlpha=t.blendEquationAlpha,this.blendColor.copy(t.blendColor),this.blendAlpha=t.blendAlpha,this.depthFunc=t.depthFunc,this.depthTest=t.depthTest,this.depthWrite=t.depthWrite,this.stencilWriteMask=t.stencilWriteMask,this.stencilFunc=t.stencilFunc,this.stencilRef=t.stencilRef,this.stencilFuncMask=t.stencilFuncMask,this.stencilFail=t.stencilFail,this.stencilZFail=t.stencilZFail,this.stencilZPass=t.stencilZPass,this.stencilWrite=t.stencilWrite;let e=t.clippingPlanes,n=null;if(e!==null){let s=e.length;n=new Array(s);for(let r=0;r!==s;++r)n[r]=e[r].clone()}return this.clippingPlanes=n,this.clipIntersection=t.clipIntersection,this.clipShadows=t.clipShadows,this.shadowSide=t.shadowSide,this.colorWrite=t.colorWrite,this.precision=t.precision,this.polygonOffset=t.polygonOffset,this.polygonOffsetFactor=t.polygonOffsetFactor,this.polygonOffsetUnits=t.polygonOffsetUnits,this.dithering=t.dithering,this.alphaTest=t.alphaTest,this.alphaHash=t.alphaHash,this.alphaToCoverage=t.alphaToCoverage,this.premultipliedAlpha=t.premultipliedAlpha,this.forceSinglePass=t.forceSinglePass,this.allowOverride=t.allowOverride,this.visible=t.visible,this.toneMapped=t.toneMapped,this.userData=JSON.parse(JSON.stringify(t.userData)),this}dispose(){this.dispatchEvent({type:"dispose"})}set needsUpdate(t){t===!0&&this.version++}};var ks=new z,Dp=new z,Ch=new z,Rh=new z,zr=class{constructor(t=new z,e=new z(0,0,-1)){this.origin=t,this.direction=e}set(t,e){return this.origin.copy(t),this.direction.copy(e),this}copy(t){return this.origin.copy(t.origin),this.direction.copy(t.direction),this}at(t,e){return e.copy(this.origin).addScaledVector(this.direction,t)}lookAt(t){return this.direction.copy(t).sub(this.origin).normalize(),this}recast(t){return this.origin.copy(this.at(t,ks)),this}closestPointToPoint(t,e){e.subVectors(t,this.origin);let n=e.dot(this.direction);return n<0?e.copy(this.origin):e.copy(this.origin).addScaledVector(this.direction,n)}distanceToPoint(t){return Math.sqrt(this.distanceSqToPoint(t))}distanceSqToPoint(t){let e=ks.subVectors(t,this.origin).dot(this.direction);return e<0?this.origin.distanceToSquared(t):(ks.copy(this.origin).addScaledVector(this.direction,e),ks.distanceToSquared(t))}distanceSqToSegment(t,e,n,s){Dp.copy(t).add(e).multiplyScalar(.5),Ch.copy(e).sub(t).normalize(),Rh.copy(this.origin).sub(Dp);let r=t.distanceTo(e)*.5,o=-this.direction.dot(Ch),a=Rh.dot(this.direction),l=-Rh.dot(Ch),c=Rh.lengthSq(),h=Math.abs(1-o*o),u,d,f,p;if(h>0)if(u=o*l-a,d=o*a-l,p=r*h,u>=0)if(d>=-p)if(d<=p){let y=1/h;u*=y,d*=y,f=u*(u+o*d+2*a)+d*(o*u+d+2*l)+c}else d=r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d=-r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d<=-p?(u=Math.max(0,-(-o*r+a)),d=u>0?-r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c):d<=p?(u=0,d=Math.min(Math.max(-r,-l),r),f=d*(d+2*l)+c):(u=Math.max(0,-(o*r+a)),d=u>0?r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c);else d=o>0?-r:r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;return n&&n.copy(this.origin).addScaledVector(this.direction,u),s&&s.copy(Dp).addScaledVector(Ch,d),f}intersectSphere(t,e){if(t.radius<0)return null;ks.subVectors(t.center,this.origin);let n=ks.dot(this.direction),s=ks.dot(ks)-n*n,r=t.radius*t.radius;if(s>r)return null;let o=Math.sqrt(r-s),a=n-o,l=n+o;return l<0?null:a<0?this.at(l,e):this.at(a,e)}intersectsSphere(t){return t.radius<0?!1:this.distanceSqToPoint(t.center)<=t.radius*t.radius}distanceToPlane(t){let e=t.normal.dot(this.direction);if(e===0)return t.distanceToPoint(this.origin)===0?0:null;let n=-(this.origin.dot(t.normal)+t.constant)/e;return n>=0?n:null}intersectPlane(t,e){let n=this.distanceToPlane(t);return n===null?null:this.at(n,e)}intersectsPlane(t){let e=t.distanceToPoint(this.origin);return e===0||t.normal.dot(this.direction)*e<0}intersectBox(t,e){let n,s,r,o,a,l,c=1/this.direction.x,h=1/this.direction.y,u=1/this.direction.z,d=this.origin;return c>=0?(n=(t.min.x-d.x)*c,s=(t.max.x-d.x)*c):(n=(t.max.x-d.x)*c,s=(t.min.x-d.x)*c),h>=0?(r=(t.min.y-d.y)*h,o=(t.max.y-d.y)*h):(r=(t.max.y-d.y)*h,o=(t.min.y-d.y)*h),n>o||r>s||((r>n||isNaN(n))&&(n=r),(o<s||isNaN(s))&&(s=o),u>=0?(a=(t.min.z-d.z)*u,l=(t.max.z-d.z)*u):(a=(t.max.z-d.z)*u,l=(t.min.z-d.z)*u),n>l||a>s)||((a>n||n!==n)&&(n=a),(l<s||s!==s)&&(s=l),s<0)?null:this.at(n>=0?n:s,e)}intersectsBox(t){return this.intersectBox(t,ks)!==null}intersectTriangle(t,e,n,s,r){let o=this.origin,a=this.direction,l=a.x,c=a.y,h=a.z,u=t.x-o.x,d=t.y-o.y,f=t.z-o.z,p=e.x-o.x,y=e.y-o.y,m=e.z-o.z,g=n.x-o.x,b=n.y-o.y,T=n.z-o.z,x=Math.abs(l),C=Math.abs(c),A=Math.abs(h),_,E,F,L,I,V,$,D,H,q,G,ct;if(x>=C&&x>=A?(F=l,V=u,H=p,ct=g,l>=0?(_=c,E=h,L=d,I=f,$=y,D=m,q=b,G=T):(_=h,E=c,L=f,I=d,$=m,D=y,q=T,G=b)):C>=A?(F=c,V=d,H=y,ct=b,c>=0?(_=h,E=l,L=f,I=u,$=m,D=p,q=T,G=g):(_=l,E=h,L=u,I=f,$=p,D=m,q=g,G=T)):(F=h,V=f,H=m,ct=T,h>=0?(_=l,E=c,L=u,I=d,$=p,D=y,q=g,G=b):(_=c,E=l,L=d,I=u,$=y,D=p,q=b,G=g)),F===0)return null;let K=_/F,Q=E/F,et=1/F,ft=L-K*V,ht=I-Q*V,tt=$-K*H,yt=D-Q*H,xt=q-K*ct,Lt=G-Q*ct,wt=xt*yt-Lt*tt,Ht=ft*Lt-ht*xt,se=tt*ht-yt*ft;if(s){if(wt<0||Ht<0||se<0)return null}else if((wt<0||Ht<0||se<0)&&(wt>0||Ht>0||se>0))return null;let Kt=wt+Ht+se;if(Kt===0)return null;let re=et*(wt*V+Ht*H+se*ct);return(Kt>0?re<0:re>0)?null:this.at(re/Kt,r)}applyMatrix4(t){return this.origin.applyMatrix4(t),this.direction.transformDirection(t),this}equals(t){return t.origin.equals(this.origin)&&t.direction.equals(this.direction)}clone(){return new this.constructor().copy(this)}},pr=class extends fr{constructor(t){super(),this.isMeshBasicMaterial=!0,this.type="MeshBasicMaterial",this.color=new Re(16777215),this.map=null,this.lightMap=null,this.lightMapIntensity=1,this.aoMap=null,this.aoMapIntensity=1,this.specularMap=null,this.alphaMap=null,this.envMap=null,this.envMapRotation=new ur,this.combine=em,this.reflectivity=1,this.refractionRatio=.98,this.wireframe=!1,this.wireframeLinewidth=1,this.wireframeLinecap="round",this.wireframeLinejoin="round",this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.lightMap=t.lightMap,this.lightMapIntensity=t.lightMapIntensity,this.aoMap=t.aoMap,this.aoMapIntensity=t.aoMapIntensity,this.specularMap=t.specularMap,this.alphaMap=t.alphaMap,this.envMap=t.envMap,this.envMapRotation.copy(t.envMapRotation),this.combine=t.combine,this.reflectivity=t.reflectivity,this.refractionRatio=t.refractionRatio,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.wireframeLinecap=t.wireframeLinecap,this.wireframeLinejoin=t.wireframeLinejoin,this.fog=t.fog,this}},h_=new Ze,Ur=new zr,Ph=new Bs,u_=new z,Ih=new z,Lh=new z,Dh=new z,Np=new z,Nh=new z,d_=new z,kh=new z,An=class extends xi{constructor(t=new En,e=new pr){super(),this.isMesh=!0,this.type="Mesh",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.count=1,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}getVertexPosition(t,e){let n=this.geometry,s=n.attributes.position,r=n.morphAttributes.position,o=n.morphTargetsRelative;e.fromBufferAttribute(s,t);let a=this.morphTargetInfluences;if(r&&a){Nh.set(0,0,0);for(let l=0,c=r.length;l<c;l++){let h=a[l],u=r[l];h!==0&&(Np.fromBufferAttribute(u,t),o?Nh.addScaledVector(Np,h):Nh.addScaledVector(Np.sub(e),h))}e.add(Nh)}return e}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.material,r=this.matrixWorld;s!==void 0&&(n.boundingSphere===null&&n.computeBoundingSphere(),Ph.copy(n.boundingSphere),Ph.applyMatrix4(r),Ur.copy(t.ray).recast(t.near),!(Ph.containsPoint(Ur.origin)===!1&&(Ur.intersectSphere(Ph,u_)===null||Ur.origin.distanceToSquared(u_)>(t.far-t.near)**2))&&(h_.copy(r).invert(),Ur.copy(t.ray).applyMatrix4(h_),!(n.boundingBox!==null&&Ur.intersectsBox(n.boundingBox)===!1)&&this._computeIntersections(t,e,Ur)))}_computeIntersections(t,e,n){let s,r=this.geometry,o=this.material,a=r.index,l=r.attributes.position,c=r.attributes.uv,h=r.attributes.uv1,u=r.attributes.normal,d=r.groups,f=r.drawRange;if(a!==null)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],b=Math.max(m.start,f.start),T=Math.min(a.count,Math.min(m.start+m.count,f.start+f.count));for(let x=b,C=T;x<C;x+=3){let A=a.getX(x),_=a.getX(x+1),E=a.getX(x+2);s=Oh(this,g,t,n,c,h,u,A,_,E),s&&(s.faceIndex=Math.floor(x/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(a.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let b=a.getX(m),T=a.getX(m+1),x=a.getX(m+2);s=Oh(this,o,t,n,c,h,u,b,T,x),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}else if(l!==void 0)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],b=Math.max(m.start,f.start),T=Math.min(l.count,Math.min(m.start+m.count,f.start+f.count));for(let x=b,C=T;x<C;x+=3){let A=x,_=x+1,E=x+2;s=Oh(this,g,t,n,c,h,u,A,_,E),s&&(s.faceIndex=Math.floor(x/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(l.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let b=m,T=m+1,x=m+2;s=Oh(this,o,t,n,c,h,u,b,T,x),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}}};function u1(i,t,e,n,s,r,o,a){let l;if(t.side===ni?l=n.intersectTriangle(o,r,s,!0,a):l=n.intersectTriangle(s,r,o,t.side===xr,a),l===null)return null;kh.copy(a),kh.applyMatrix4(i.matrixWorld);let c=e.ray.origin.distanceTo(kh);return c<e.near||c>e.far?null:{distance:c,point:kh.clone(),object:i}}function Oh(i,t,e,n,s,r,o,a,l,c){i.getVertexPosition(a,Ih),i.getVertexPosition(l,Lh),i.getVertexPosition(c,Dh);let h=u1(i,t,e,n,Ih,Lh,Dh,d_);if(h){let u=new z;Os.getBarycoord(d_,Ih,Lh,Dh,u),s&&(h.uv=Os.getInterpolatedAttribute(s,a,l,c,u,new gt)),r&&(h.uv1=Os.getInterpolatedAttribute(r,a,l,c,u,new gt)),o&&(h.normal=Os.getInterpolatedAttribute(o,a,l,c,u,new z),h.normal.dot(n.direction)>0&&h.normal.multiplyScalar(-1));let d={a,b:l,c,normal:new z,materialIndex:0};Os.getNormal(Ih,Lh,Dh,d.normal),h.face=d,h.barycoord=u}return h}var ra=class extends Gn{constructor(t=null,e=1,n=1,s,r,o,a,l,c=Fn,h=Fn,u,d){super(null,o,a,l,c,h,s,r,u,d),this.isDataTexture=!0,this.image={data:t,width:e,height:n},this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}};var Fr=new Bs,d1=new gt(.5,.5),Uh=new z,Gr=class{constructor(t=new gi,e=new gi,n=new gi,s=new gi,r=new gi,o=new gi){this.planes=[t,e,n,s,r,o]}set(t,e,n,s,r,o){let a=this.planes;return a[0].copy(t),a[1].copy(e),a[2].copy(n),a[3].copy(s),a[4].copy(r),a[5].copy(o),this}copy(t){let e=this.planes;for(let n=0;n<6;n++)e[n].copy(t.planes[n]);return this}setFromProjectionMatrix(t,e=ki,n=!1){let s=this.planes,r=t.elements,o=r[0],a=r[1],l=r[2],c=r[3],h=r[4],u=r[5],d=r[6],f=r[7],p=r[8],y=r[9],m=r[10],g=r[11],b=r[12],T=r[13],x=r[14],C=r[15];if(s[0].setComponents(c-o,f-h,g-p,C-b).normalize(),s[1].setComponents(c+o,f+h,g+p,C+b).normalize(),s[2].setComponents(c+a,f+u,g+y,C+T).normalize(),s[3].setComponents(c-a,f-u,g-y,C-T).normalize(),n)s[4].setComponents(l,d,m,x).normalize(),s[5].setComponents(c-l,f-d,g-m,C-x).normalize();else if(s[4].setComponents(c-l,f-d,g-m,C-x).normalize(),e===ki)s[5].setComponents(c+l,f+d,g+m,C+x).normalize();else if(e===fl)s[5].setComponents(l,d,m,x).normalize();else throw new Error("THREE.Frustum.setFromProjectionMatrix(): Invalid coordinate system: "+e);return this}intersectsObject(t){if(t.boundingSphere!==void 0)t.boundingSphere===null&&t.computeBoundingSphere(),Fr.copy(t.boundingSphere).applyMatrix4(t.matrixWorld);else{let e=t.geometry;e.boundingSphere===null&&e.computeBoundingSphere(),Fr.copy(e.boundingSphere).applyMatrix4(t.matrixWorld)}return this.intersectsSphere(Fr)}intersectsSprite(t){Fr.center.set(0,0,0);let e=d1.distanceTo(t.center);return Fr.radius=.7071067811865476+e,Fr.applyMatrix4(t.matrixWorld),this.intersectsSphere(Fr)}intersectsSphere(t){let e=this.planes,n=t.center,s=-t.radius;for(let r=0;r<6;r++)if(e[r].distanceToPoint(n)<s)return!1;return!0}intersectsBox(t){let e=this.planes;for(let n=0;n<6;n++){let s=e[n];if(Uh.x=s.normal.x>0?t.max.x:t.min.x,Uh.y=s.normal.y>0?t.max.y:t.min.y,Uh.z=s.normal.z>0?t.max.z:t.min.z,s.distanceToPoint(Uh)<0)return!1}return!0}containsPoint(t){let e=this.planes;for(let n=0;n<6;n++)if(e[n].distanceToPoint(t)<0)return!1;return!0}clone(){return new this.constructor().copy(this)}},f_=new Ze,cu=class i{constructor(){this.coordinateSystem=ki,this._frustums=[],this._count=0}setFromArrayCamera(t){let e=t.cameras,n=this._frustums;for(let s=0;s<e.length;s++){let r=e[s];f_.multiplyMatrices(r.projectionMatrix,r.matrixWorldInverse),n[s]===void 0&&(n[s]=new Gr),n[s].setFromProjectionMatrix(f_,r.coordinateSystem,r.reversedDepth)}return this._count=e.length,this}getFrustum(t){return this._frustums[t]}intersectsObject(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsObject(t))return!0;return!1}intersectsSprite(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSprite(t))return!0;return!1}intersectsSphere(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSphere(t))return!0;return!1}intersectsBox(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsBox(t))return!0;return!1}containsPoint(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].containsPoint(t))return!0;return!1}copy(t){this.coordinateSystem=t.coordinateSystem;let e=this._frustums,n=t._frustums;for(let s=0;s<t._count;s++)e[s]===void 0&&(e[s]=new Gr),e[s].copy(n[s]);return this._count=t._count,this}clone(){return new i().copy(this)}};var hu=class extends fr{constructor(t){super(),this.isPointsMaterial=!0,this.type="PointsMaterial",this.color=new Re(16777215),this.map=null,this.alphaMap=null,this.size=1,this.sizeAttenuation=!0,this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.alphaMap=t.alphaMap,this.size=t.size,this.sizeAttenuation=t.sizeAttenuation,this.fog=t.fog,this}},p_=new Ze,Vp=new zr,Fh=new Bs,Bh=new z,vl=class extends xi{constructor(t=new En,e=new hu){super(),this.isPoints=!0,this.type="Points",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.matrixWorld,r=t.params.Points.threshold,o=n.drawRange;if(n.boundingSphere===null&&n.computeBoundingSphere(),Fh.copy(n.boundingSphere),Fh.applyMatrix4(s),Fh.radius+=r,t.ray.intersectsSphere(Fh)===!1)return;p_.copy(s).invert(),Vp.copy(t.ray).applyMatrix4(p_);let a=r/((this.scale.x+this.scale.y+this.scale.z)/3),l=a*a,c=n.index,u=n.attributes.position;if(c!==null){let d=Math.max(0,o.start),f=Math.min(c.count,o.start+o.count);for(let p=d,y=f;p<y;p++){let m=c.getX(p);Bh.fromBufferAttribute(u,m),m_(Bh,m,l,s,t,e,this)}}else{let d=Math.max(0,o.start),f=Math.min(u.count,o.start+o.count);for(let p=d,y=f;p<y;p++)Bh.fromBufferAttribute(u,p),m_(Bh,p,l,s,t,e,this)}}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}};function m_(i,t,e,n,s,r,o){let a=Vp.distanceSqToPoint(i);if(a<e){let l=new z;Vp.closestPointToPoint(i,l),l.applyMatrix4(n);let c=s.ray.origin.distanceTo(l);if(c<s.near||c>s.far)return;r.push({distance:c,distanceToRay:Math.sqrt(a),point:l,index:t,face:null,faceIndex:null,barycoord:null,object:o})}}var bl=class extends Gn{constructor(t=[],e=qr,n,s,r,o,a,l,c,h){super(t,e,n,s,r,o,a,l,c,h),this.isCubeTexture=!0,this.flipY=!1}get images(){return this.image}set images(t){this.image=t}},Hr=class extends Gn{constructor(t,e,n,s,r,o,a,l,c){super(t,e,n,s,r,o,a,l,c),this.isCanvasTexture=!0,this.needsUpdate=!0}};var zs=class extends Gn{constructor(t,e,n=Ki,s,r,o,a=Fn,l=Fn,c,h=Fs,u=1){if(h!==Fs&&h!==Hs)throw new Error("THREE.DepthTexture: format must be either THREE.DepthFormat or THREE.DepthStencilFormat");let d={width:t,height:e,depth:u};super(d,s,r,o,a,l,h,n,c),this.isDepthTexture=!0,this.flipY=!1,this.generateMipmaps=!1,this.compareFunction=null}copy(t){return super.copy(t),this.source=new ia(Object.assign({},t.image)),this.compareFunction=t.compareFunction,this}toJSON(t){let e=super.toJSON(t);return e.compareFunction=this.compareFunction,e}},Sl=class extends zs{constructor(t,e=Ki,n=qr,s,r,o=Fn,a=Fn,l,c=Fs){let h={width:t,height:t,depth:1},u=[h,h,h,h,h,h];super(t,t,e,n,s,r,o,a,l,c),this.image=u,this.isCubeDepthTexture=!0,this.isCubeTexture=!0}get images(){return this.image}set images(t){this.image=t}},Ml=class extends Gn{constructor(t=null){super(),this.sourceTexture=t,this.isExternalTexture=!0}copy(t){return super.copy(t),this.sourceTexture=t.sourceTexture,this}},mr=class i extends En{constructor(t=1,e=1,n=1,s=1,r=1,o=1){super(),this.type="BoxGeometry",this.parameters={width:t,height:e,depth:n,widthSegments:s,heightSegments:r,depthSegments:o};let a=this;s=Math.floor(s),r=Math.floor(r),o=Math.floor(o);let l=[],c=[],h=[],u=[],d=0,f=0;p("z","y","x",-1,-1,n,e,t,o,r,0),p("z","y","x",1,-1,n,e,-t,o,r,1),p("x","z","y",1,1,t,n,e,s,o,2),p("x","z","y",1,-1,t,n,-e,s,o,3),p("x","y","z",1,-1,t,e,n,s,r,4),p("x","y","z",-1,-1,t,e,-n,s,r,5),this.setIndex(l),this.setAttribute("position",new We(c,3)),this.setAttribute("normal",new We(h,3)),this.setAttribute("uv",new We(u,2));function p(y,m,g,b,T,x,C,A,_,E,F){let L=x/_,I=C/E,V=x/2,$=C/2,D=A/2,H=_+1,q=E+1,G=0,ct=0,K=new z;for(let Q=0;Q<q;Q++){let et=Q*I-$;for(let ft=0;ft<H;ft++){let ht=ft*L-V;K[y]=ht*b,K[m]=et*T,K[g]=D,c.push(K.x,K.y,K.z),K[y]=0,K[m]=0,K[g]=A>0?1:-1,h.push(K.x,K.y,K.z),u.push(ft/_),u.push(1-Q/E),G+=1}}for(let Q=0;Q<E;Q++)for(let et=0;et<_;et++){let ft=d+et+H*Q,ht=d+et+H*(Q+1),tt=d+(et+1)+H*(Q+1),yt=d+(et+1)+H*Q;l.push(ft,ht,yt),l.push(ht,tt,yt),ct+=6}a.addGroup(f,ct,F),f+=ct,d+=G}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.depth,t.widthSegments,t.heightSegments,t.depthSegments)}};var wl=class i extends En{constructor(t=1,e=32,n=0,s=Math.PI*2){super(),this.type="CircleGeometry",this.parameters={radius:t,segments:e,thetaStart:n,thetaLength:s},e=Math.max(3,e);let r=[],o=[],a=[],l=[],c=new z,h=new gt;o.push(0,0,0),a.push(0,0,1),l.push(.5,.5);for(let u=0,d=3;u<=e;u++,d+=3){let f=n+u/e*s;c.x=t*Math.cos(f),c.y=t*Math.sin(f),o.push(c.x,c.y,c.z),a.push(0,0,1),h.x=(o[d]/t+1)/2,h.y=(o[d+1]/t+1)/2,l.push(h.x,h.y)}for(let u=1;u<=e;u++)r.push(u,u+1,0);this.setIndex(r),this.setAttribute("position",new We(o,3)),this.setAttribute("normal",new We(a,3)),this.setAttribute("uv",new We(l,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.segments,t.thetaStart,t.thetaLength)}},Tl=class i extends En{constructor(t=1,e=1,n=1,s=32,r=1,o=!1,a=0,l=Math.PI*2){super(),this.type="CylinderGeometry",this.parameters={radiusTop:t,radiusBottom:e,height:n,radialSegments:s,heightSegments:r,openEnded:o,thetaStart:a,thetaLength:l};let c=this;s=Math.floor(s),r=Math.floor(r);let h=[],u=[],d=[],f=[],p=0,y=[],m=n/2,g=0;b(),o===!1&&(t>0&&T(!0),e>0&&T(!1)),this.setIndex(h),this.setAttribute("position",new We(u,3)),this.setAttribute("normal",new We(d,3)),this.setAttribute("uv",new We(f,2));function b(){let x=new z,C=new z,A=0,_=(e-t)/n;for(let E=0;E<=r;E++){let F=[],L=E/r,I=L*(e-t)+t;for(let V=0;V<=s;V++){let $=V/s,D=$*l+a,H=Math.sin(D),q=Math.cos(D);C.x=I*H,C.y=-L*n+m,C.z=I*q,u.push(C.x,C.y,C.z),x.set(H,_,q).normalize(),d.push(x.x,x.y,x.z),f.push($,1-L),F.push(p++)}y.push(F)}for(let E=0;E<s;E++)for(let F=0;F<r;F++){let L=y[F][E],I=y[F+1][E],V=y[F+1][E+1],$=y[F][E+1];(t>0||F!==0)&&(h.push(L,I,$),A+=3),(e>0||F!==r-1)&&(h.push(I,V,$),A+=3)}c.addGroup(g,A,0),g+=A}function T(x){let C=p,A=new gt,_=new z,E=0,F=x===!0?t:e,L=x===!0?1:-1;for(let V=1;V<=s;V++)u.push(0,m*L,0),d.push(0,L,0),f.push(.5,.5),p++;let I=p;for(let V=0;V<=s;V++){let D=V/s*l+a,H=Math.cos(D),q=Math.sin(D);_.x=F*q,_.y=m*L,_.z=F*H,u.push(_.x,_.y,_.z),d.push(0,L,0),A.x=H*.5+.5,A.y=q*.5*L+.5,f.push(A.x,A.y),p++}for(let V=0;V<s;V++){let $=C+V,D=I+V;x===!0?h.push(D,D+1,$):h.push(D+1,D,$),E+=3}c.addGroup(g,E,x===!0?1:2),g+=E}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radiusTop,t.radiusBottom,t.height,t.radialSegments,t.heightSegments,t.openEnded,t.thetaStart,t.thetaLength)}};var zh=new z,Gh=new z,kp=new z,Hh=new Os,El=class extends En{constructor(t=null,e=1){if(super(),this.type="EdgesGeometry",this.parameters={geometry:t,thresholdAngle:e},t!==null){let s=Math.pow(10,4),r=Math.cos(jo*e),o=t.getIndex(),a=t.getAttribute("position"),l=o?o.count:a.count,c=[0,0,0],h=["a","b","c"],u=new Array(3),d=new Map,f=[];for(let p=0;p<l;p+=3){o?(c[0]=o.getX(p),c[1]=o.getX(p+1),c[2]=o.getX(p+2)):(c[0]=p,c[1]=p+1,c[2]=p+2);let{a:y,b:m,c:g}=Hh;if(y.fromBufferAttribute(a,c[0]),m.fromBufferAttribute(a,c[1]),g.fromBufferAttribute(a,c[2]),Hh.getNormal(kp),u[0]=`${Math.round(y.x*s)},${Math.round(y.y*s)},${Math.round(y.z*s)}`,u[1]=`${Math.round(m.x*s)},${Math.round(m.y*s)},${Math.round(m.z*s)}`,u[2]=`${Math.round(g.x*s)},${Math.round(g.y*s)},${Math.round(g.z*s)}`,!(u[0]===u[1]||u[1]===u[2]||u[2]===u[0]))for(let b=0;b<3;b++){let T=(b+1)%3,x=u[b],C=u[T],A=Hh[h[b]],_=Hh[h[T]],E=`${x}_${C}`,F=`${C}_${x}`,L=d.get(F);L?(kp.dot(L.normal)<=r&&(f.push(A.x,A.y,A.z),f.push(_.x,_.y,_.z)),d.set(F,null)):d.has(E)||d.set(E,{index0:c[b],index1:c[T],normal:kp.clone()})}}for(let p of d.values())if(p){let{index0:y,index1:m}=p;zh.fromBufferAttribute(a,y),Gh.fromBufferAttribute(a,m),f.push(zh.x,zh.y,zh.z),f.push(Gh.x,Gh.y,Gh.z)}this.setAttribute("position",new We(f,3))}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}},vi=class{constructor(){this.type="Curve",this.arcLengthDivisions=200,this.needsUpdate=!1,this.cacheArcLengths=null}getPoint(){ne("Curve: .getPoint() not implemented.")}getPointAt(t,e){let n=this.getUtoTmapping(t);return this.getPoint(n,e)}getPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return e}getSpacedPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPointAt(n/t));return e}getLength(){let t=this.getLengths();return t[t.length-1]}getLengths(t=this.arcLengthDivisions){if(this.cacheArcLengths&&this.cacheArcLengths.length===t+1&&!this.needsUpdate)return this.cacheArcLengths;this.needsUpdate=!1;let e=[],n,s=this.getPoint(0),r=0;e.push(0);for(let o=1;o<=t;o++)n=this.getPoint(o/t),r+=n.distanceTo(s),e.push(r),s=n;return this.cacheArcLengths=e,e}updateArcLengths(){this.needsUpdate=!0,this.getLengths()}getUtoTmapping(t,e=null){let n=this.getLengths(),s=0,r=n.length,o;e?o=e:o=t*n[r-1];let a=0,l=r-1,c;for(;a<=l;)if(s=Math.floor(a+(l-a)/2),c=n[s]-o,c<0)a=s+1;else if(c>0)l=s-1;else{l=s;break}if(s=l,n[s]===o)return s/(r-1);let h=n[s],d=n[s+1]-h,f=(o-h)/d;return(s+f)/(r-1)}getTangent(t,e){let s=t-1e-4,r=t+1e-4;s<0&&(s=0),r>1&&(r=1);let o=this.getPoint(s),a=this.getPoint(r),l=e||(o.isVector2?new gt:new z);return l.copy(a).sub(o).normalize(),l}getTangentAt(t,e){let n=this.getUtoTmapping(t);return this.getTangent(n,e)}computeFrenetFrames(t,e=!1){let n=new z,s=[],r=[],o=[],a=new z,l=new Ze;for(let f=0;f<=t;f++){let p=f/t;s[f]=this.getTangentAt(p,new z)}r[0]=new z,o[0]=new z;let c=Number.MAX_VALUE,h=Math.abs(s[0].x),u=Math.abs(s[0].y),d=Math.abs(s[0].z);h<=c&&(c=h,n.set(1,0,0)),u<=c&&(c=u,n.set(0,1,0)),d<=c&&n.set(0,0,1),a.crossVectors(s[0],n).normalize(),r[0].crossVectors(s[0],a),o[0].crossVectors(s[0],r[0]);for(let f=1;f<=t;f++){if(r[f]=r[f-1].clone(),o[f]=o[f-1].clone(),a.crossVectors(s[f-1],s[f]),a.length()>Number.EPSILON){a.normalize();let p=Math.acos(be(s[f-1].dot(s[f]),-1,1));r[f].applyMatrix4(l.makeRotationAxis(a,p))}o[f].crossVectors(s[f],r[f])}if(e===!0){let f=Math.acos(be(r[0].dot(r[t]),-1,1));f/=t,s[0].dot(a.crossVectors(r[0],r[t]))>0&&(f=-f);for(let p=1;p<=t;p++)r[p].applyMatrix4(l.makeRotationAxis(s[p],f*p)),o[p].crossVectors(s[p],r[p])}return{tangents:s,normals:r,binormals:o}}clone(){return new this.constructor().copy(this)}copy(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}toJSON(){let t={metadata:{version:4.7,type:"Curve",generator:"Curve.toJSON"}};return t.arcLengthDivisions=this.arcLengthDivisions,t.type=this.type,t}fromJSON(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}},oa=class extends vi{constructor(t=0,e=0,n=1,s=1,r=0,o=Math.PI*2,a=!1,l=0){super(),this.isEllipseCurve=!0,this.type="EllipseCurve",this.aX=t,this.aY=e,this.xRadius=n,this.yRadius=s,this.aStartAngle=r,this.aEndAngle=o,this.aClockwise=a,this.aRotation=l}getPoint(t,e=new gt){let n=e,s=Math.PI*2,r=this.aEndAngle-this.aStartAngle,o=Math.abs(r)<Number.EPSILON;for(;r<0;)r+=s;for(;r>s;)r-=s;r<Number.EPSILON&&(o?r=0:r=s),this.aClockwise===!0&&!o&&(r===s?r=-s:r=r-s);let a=this.aStartAngle+t*r,l=this.aX+this.xRadius*Math.cos(a),c=this.aY+this.yRadius*Math.sin(a);if(this.aRotation!==0){let h=Math.cos(this.aRotation),u=Math.sin(this.aRotation),d=l-this.aX,f=c-this.aY;l=d*h-f*u+this.aX,c=d*u+f*h+this.aY}return n.set(l,c)}copy(t){return super.copy(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}toJSON(){let t=super.toJSON();return t.aX=this.aX,t.aY=this.aY,t.xRadius=this.xRadius,t.yRadius=this.yRadius,t.aStartAngle=this.aStartAngle,t.aEndAngle=this.aEndAngle,t.aClockwise=this.aClockwise,t.aRotation=this.aRotation,t}fromJSON(t){return super.fromJSON(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}},uu=class extends oa{constructor(t,e,n,s,r,o){super(t,e,n,n,s,r,o),this.isArcCurve=!0,this.type="ArcCurve"}};function Tm(){let i=0,t=0,e=0,n=0;function s(r,o,a,l){i=r,t=a,e=-3*r+3*o-2*a-l,n=2*r-2*o+a+l}return{initCatmullRom:function(r,o,a,l,c){s(o,a,c*(a-r),c*(l-o))},initNonuniformCatmullRom:function(r,o,a,l,c,h,u){let d=(o-r)/c-(a-r)/(c+h)+(a-o)/h,f=(a-o)/h-(l-o)/(h+u)+(l-a)/u;d*=h,f*=h,s(o,a,d,f)},calc:function(r){let o=r*r,a=o*r;return i+t*r+e*o+n*a}}}var g_=new z,y_=new z,Op=new Tm,Up=new Tm,Fp=new Tm,du=class extends vi{constructor(t=[],e=!1,n="centripetal",s=.5){super(),this.isCatmullRomCurve3=!0,this.type="CatmullRomCurve3",this.points=t,this.closed=e,this.curveType=n,this.tension=s}getPoint(t,e=new z){let n=e,s=this.points,r=s.length,o=(r-(this.closed?0:1))*t,a=Math.floor(o),l=o-a;this.closed?a+=a>0?0:(Math.floor(Math.abs(a)/r)+1)*r:l===0&&a===r-1&&(a=r-2,l=1);let c,h;this.closed||a>0?c=s[(a-1)%r]:(y_.subVectors(s[0],s[1]).add(s[0]),c=y_);let u=s[a%r],d=s[(a+1)%r];if(this.closed||a+2<r?h=s[(a+2)%r]:(g_.subVectors(s[r-1],s[r-2]).add(s[r-1]),h=g_),this.curveType==="centripetal"||this.curveType==="chordal"){let f=this.curveType==="chordal"?.5:.25,p=Math.pow(c.distanceToSquared(u),f),y=Math.pow(u.distanceToSquared(d),f),m=Math.pow(d.distanceToSquared(h),f);y<1e-4&&(y=1),p<1e-4&&(p=y),m<1e-4&&(m=y),Op.initNonuniformCatmullRom(c.x,u.x,d.x,h.x,p,y,m),Up.initNonuniformCatmullRom(c.y,u.y,d.y,h.y,p,y,m),Fp.initNonuniformCatmullRom(c.z,u.z,d.z,h.z,p,y,m)}else this.curveType==="catmullrom"&&(Op.initCatmullRom(c.x,u.x,d.x,h.x,this.tension),Up.initCatmullRom(c.y,u.y,d.y,h.y,this.tension),Fp.initCatmullRom(c.z,u.z,d.z,h.z,this.tension));return n.set(Op.calc(l),Up.calc(l),Fp.calc(l)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t.closed=this.closed,t.curveType=this.curveType,t.tension=this.tension,t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new z().fromArray(s))}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}};function __(i,t,e,n,s){let r=(n-t)*.5,o=(s-e)*.5,a=i*i,l=i*a;return(2*e-2*n+r+o)*l+(-3*e+3*n-2*r-o)*a+r*i+e}function f1(i,t){let e=1-i;return e*e*t}function p1(i,t){return 2*(1-i)*i*t}function m1(i,t){return i*i*t}function ll(i,t,e,n){return f1(i,t)+p1(i,e)+m1(i,n)}function g1(i,t){let e=1-i;return e*e*e*t}function y1(i,t){let e=1-i;return 3*e*e*i*t}function _1(i,t){return 3*(1-i)*i*i*t}function x1(i,t){return i*i*i*t}function cl(i,t,e,n,s){return g1(i,t)+y1(i,e)+_1(i,n)+x1(i,s)}var Al=class extends vi{constructor(t=new gt,e=new gt,n=new gt,s=new gt){super(),this.isCubicBezierCurve=!0,this.type="CubicBezierCurve",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new gt){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(cl(t,s.x,r.x,o.x,a.x),cl(t,s.y,r.y,o.y,a.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},fu=class extends vi{constructor(t=new z,e=new z,n=new z,s=new z){super(),this.isCubicBezierCurve3=!0,this.type="CubicBezierCurve3",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new z){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(cl(t,s.x,r.x,o.x,a.x),cl(t,s.y,r.y,o.y,a.y),cl(t,s.z,r.z,o.z,a.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},Cl=class extends vi{constructor(t=new gt,e=new gt){super(),this.isLineCurve=!0,this.type="LineCurve",this.v1=t,this.v2=e}getPoint(t,e=new gt){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new gt){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},pu=class extends vi{constructor(t=new z,e=new z){super(),this.isLineCurve3=!0,this.type="LineCurve3",this.v1=t,this.v2=e}getPoint(t,e=new z){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new z){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},Rl=class extends vi{constructor(t=new gt,e=new gt,n=new gt){super(),this.isQuadraticBezierCurve=!0,this.type="QuadraticBezierCurve",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new gt){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(ll(t,s.x,r.x,o.x),ll(t,s.y,r.y,o.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},mu=class extends vi{constructor(t=new z,e=new z,n=new z){super(),this.isQuadraticBezierCurve3=!0,this.type="QuadraticBezierCurve3",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new z){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(ll(t,s.x,r.x,o.x),ll(t,s.y,r.y,o.y),ll(t,s.z,r.z,o.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},Pl=class extends vi{constructor(t=[]){super(),this.isSplineCurve=!0,this.type="SplineCurve",this.points=t}getPoint(t,e=new gt){let n=e,s=this.points,r=(s.length-1)*t,o=Math.floor(r),a=r-o,l=s[o===0?o:o-1],c=s[o],h=s[o>s.length-2?s.length-1:o+1],u=s[o>s.length-3?s.length-1:o+2];return n.set(__(a,l.x,c.x,h.x,u.x),__(a,l.y,c.y,h.y,u.y)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new gt().fromArray(s))}return this}},Wp=Object.freeze({__proto__:null,ArcCurve:uu,CatmullRomCurve3:du,CubicBezierCurve:Al,CubicBezierCurve3:fu,EllipseCurve:oa,LineCurve:Cl,LineCurve3:pu,QuadraticBezierCurve:Rl,QuadraticBezierCurve3:mu,SplineCurve:Pl}),gu=class extends vi{constructor(){super(),this.type="CurvePath",this.curves=[],this.autoClose=!1,this.cacheLengths=null}add(t){this.curves.push(t)}closePath(){let t=this.curves[0].getPoint(0),e=this.curves[this.curves.length-1].getPoint(1);if(!t.equals(e)){let n=t.isVector2===!0?"LineCurve":"LineCurve3";this.curves.push(new Wp[n](e,t))}return this}getPoint(t,e){let n=t*this.getLength(),s=this.getCurveLengths(),r=0;for(;r<s.length;){if(s[r]>=n){let o=s[r]-n,a=this.curves[r],l=a.getLength(),c=l===0?0:1-o/l;return a.getPointAt(c,e)}r++}return null}getLength(){let t=this.getCurveLengths();return t[t.length-1]}updateArcLengths(){this.needsUpdate=!0,this.cacheLengths=null,this.getCurveLengths()}getCurveLengths(){if(this.cacheLengths&&this.cacheLengths.length===this.curves.length)return this.cacheLengths;let t=[],e=0;for(let n=0,s=this.curves.length;n<s;n++)e+=this.curves[n].getLength(),t.push(e);return this.cacheLengths=t,t}getSpacedPoints(t=40){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return this.autoClose&&e.push(e[0]),e}getPoints(t=12){let e=[],n;for(let s=0,r=this.curves;s<r.length;s++){let o=r[s],a=o.isEllipseCurve?t*2:o.isLineCurve||o.isLineCurve3?1:o.isSplineCurve?t*o.points.length:t,l=o.getPoints(a);for(let c=0;c<l.length;c++){let h=l[c];n&&n.equals(h)||(e.push(h),n=h)}}return this.autoClose&&e.length>1&&!e[e.length-1].equals(e[0])&&e.push(e[0]),e}copy(t){super.copy(t),this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(s.clone())}return this.autoClose=t.autoClose,this.cacheLengths=null,this}toJSON(){let t=super.toJSON();t.autoClose=this.autoClose,t.curves=[];for(let e=0,n=this.curves.length;e<n;e++){let s=this.curves[e];t.curves.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.autoClose=t.autoClose,this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(new Wp[s.type]().fromJSON(s))}return this.cacheLengths=null,this}},Il=class extends gu{constructor(t){super(),this.type="Path",this.currentPoint=new gt,t&&this.setFromPoints(t)}setFromPoints(t){this.moveTo(t[0].x,t[0].y);for(let e=1,n=t.length;e<n;e++)this.lineTo(t[e].x,t[e].y);return this}moveTo(t,e){return this.currentPoint.set(t,e),this}lineTo(t,e){let n=new Cl(this.currentPoint.clone(),new gt(t,e));return this.curves.push(n),this.currentPoint.set(t,e),this}quadraticCurveTo(t,e,n,s){let r=new Rl(this.currentPoint.clone(),new gt(t,e),new gt(n,s));return this.curves.push(r),this.currentPoint.set(n,s),this}bezierCurveTo(t,e,n,s,r,o){let a=new Al(this.currentPoint.clone(),new gt(t,e),new gt(n,s),new gt(r,o));return this.curves.push(a),this.currentPoint.set(r,o),this}splineThru(t){let e=[this.currentPoint.clone()].concat(t),n=new Pl(e);return this.curves.push(n),this.currentPoint.copy(t[t.length-1]),this}arc(t,e,n,s,r,o){let a=this.currentPoint.x,l=this.currentPoint.y;return this.absarc(t+a,e+l,n,s,r,o),this}absarc(t,e,n,s,r,o){return this.absellipse(t,e,n,n,s,r,o),this}ellipse(t,e,n,s,r,o,a,l){let c=this.currentPoint.x,h=this.currentPoint.y;return this.absellipse(t+c,e+h,n,s,r,o,a,l),this}absellipse(t,e,n,s,r,o,a,l){let c=new oa(t,e,n,s,r,o,a,l);if(this.curves.length>0){let u=c.getPoint(0);u.equals(this.currentPoint)||this.lineTo(u.x,u.y)}this.curves.push(c);let h=c.getPoint(1);return this.currentPoint.copy(h),this}copy(t){return super.copy(t),this.currentPoint.copy(t.currentPoint),this}toJSON(){let t=super.toJSON();return t.currentPoint=this.currentPoint.toArray(),t}fromJSON(t){return super.fromJSON(t),this.currentPoint.fromArray(t.currentPoint),this}},Vr=class extends Il{constructor(t){super(t),this.uuid=Zr(),this.type="Shape",this.holes=[]}getPointsHoles(t){let e=[];for(let n=0,s=this.holes.length;n<s;n++)e[n]=this.holes[n].getPoints(t);return e}extractPoints(t){return{shape:this.getPoints(t),holes:this.getPointsHoles(t)}}copy(t){super.copy(t),this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.uuid=this.uuid,t.holes=[];for(let e=0,n=this.holes.length;e<n;e++){let s=this.holes[e];t.holes.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.uuid=t.uuid,this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(new Il().fromJSON(s))}return this}};function v1(i,t,e=2){let n=t&&t.length,s=n?t[0]*e:i.length,r=ux(i,0,s,e,!0),o=[];if(!r||r.next===r.prev)return o;let a,l,c;if(n&&(r=T1(i,t,r,e)),i.length>80*e){a=i[0],l=i[1];let h=a,u=l;for(let d=e;d<s;d+=e){let f=i[d],p=i[d+1];f<a&&(a=f),p<l&&(l=p),f>h&&(h=f),p>u&&(u=p)}c=Math.max(h-a,u-l),c=c!==0?32767/c:0}return Ll(r,o,e,a,l,c,0),o}function ux(i,t,e,n,s){let r;if(s===O1(i,t,e,n)>0)for(let o=t;o<e;o+=n)r=x_(o/n|0,i[o],i[o+1],r);else for(let o=e-n;o>=t;o-=n)r=x_(o/n|0,i[o],i[o+1],r);return r&&aa(r,r.next)&&(Nl(r),r=r.next),r}function Wr(i,t){if(!i)return i;t||(t=i);let e=i,n;do if(n=!1,!e.steiner&&(aa(e,e.next)||on(e.prev,e,e.next)===0)){if(Nl(e),e=t=e.prev,e===e.next)break;n=!0}else e=e.next;while(n||e!==t);return t}function Ll(i,t,e,n,s,r,o){if(!i)return;!o&&r&&P1(i,n,s,r);let a=i;for(;i.prev!==i.next;){let l=i.prev,c=i.next;if(r?S1(i,n,s,r):b1(i)){t.push(l.i,i.i,c.i),Nl(i),i=c.next,a=c.next;continue}if(i=c,i===a){o?o===1?(i=M1(Wr(i),t),Ll(i,t,e,n,s,r,2)):o===2&&w1(i,t,e,n,s,r):Ll(Wr(i),t,e,n,s,r,1);break}}}function b1(i){let t=i.prev,e=i,n=i.next;if(on(t,e,n)>=0)return!1;let s=t.x,r=e.x,o=n.x,a=t.y,l=e.y,c=n.y,h=Math.min(s,r,o),u=Math.min(a,l,c),d=Math.max(s,r,o),f=Math.max(a,l,c),p=n.next;for(;p!==t;){if(p.x>=h&&p.x<=d&&p.y>=u&&p.y<=f&&rl(s,a,r,l,o,c,p.x,p.y)&&on(p.prev,p,p.next)>=0)return!1;p=p.next}return!0}function S1(i,t,e,n){let s=i.prev,r=i,o=i.next;if(on(s,r,o)>=0)return!1;let a=s.x,l=r.x,c=o.x,h=s.y,u=r.y,d=o.y,f=Math.min(a,l,c),p=Math.min(h,u,d),y=Math.max(a,l,c),m=Math.max(h,u,d),g=$p(f,p,t,e,n),b=$p(y,m,t,e,n),T=i.prevZ,x=i.nextZ;for(;T&&T.z>=g&&x&&x.z<=b;){if(T.x>=f&&T.x<=y&&T.y>=p&&T.y<=m&&T!==s&&T!==o&&rl(a,h,l,u,c,d,T.x,T.y)&&on(T.prev,T,T.next)>=0||(T=T.prevZ,x.x>=f&&x.x<=y&&x.y>=p&&x.y<=m&&x!==s&&x!==o&&rl(a,h,l,u,c,d,x.x,x.y)&&on(x.prev,x,x.next)>=0))return!1;x=x.nextZ}for(;T&&T.z>=g;){if(T.x>=f&&T.x<=y&&T.y>=p&&T.y<=m&&T!==s&&T!==o&&rl(a,h,l,u,c,d,T.x,T.y)&&on(T.prev,T,T.next)>=0)return!1;T=T.prevZ}for(;x&&x.z<=b;){if(x.x>=f&&x.x<=y&&x.y>=p&&x.y<=m&&x!==s&&x!==o&&rl(a,h,l,u,c,d,x.x,x.y)&&on(x.prev,x,x.next)>=0)return!1;x=x.nextZ}return!0}function M1(i,t){let e=i;do{let n=e.prev,s=e.next.next;!aa(n,s)&&fx(n,e,e.next,s)&&Dl(n,s)&&Dl(s,n)&&(t.push(n.i,e.i,s.i),Nl(e),Nl(e.next),e=i=s),e=e.next}while(e!==i);return Wr(e)}function w1(i,t,e,n,s,r){let o=i;do{let a=o.next.next;for(;a!==o.prev;){if(o.i!==a.i&&D1(o,a)){let l=px(o,a);o=Wr(o,o.next),l=Wr(l,l.next),Ll(o,t,e,n,s,r,0),Ll(l,t,e,n,s,r,0);return}a=a.next}o=o.next}while(o!==i)}function T1(i,t,e,n){let s=[];for(let r=0,o=t.length;r<o;r++){let a=t[r]*n,l=r<o-1?t[r+1]*n:i.length,c=ux(i,a,l,n,!1);c===c.next&&(c.steiner=!0),s.push(L1(c))}s.sort(E1);for(let r=0;r<s.length;r++)e=A1(s[r],e);return e}function E1(i,t){let e=i.x-t.x;if(e===0&&(e=i.y-t.y,e===0)){let n=(i.next.y-i.y)/(i.next.x-i.x),s=(t.next.y-t.y)/(t.next.x-t.x);e=n-s}return e}function A1(i,t){let e=C1(i,t);if(!e)return t;let n=px(e,i);return Wr(n,n.next),Wr(e,e.next)}function C1(i,t){let e=t,n=i.x,s=i.y,r=-1/0,o;if(aa(i,e))return e;do{if(aa(i,e.next))return e.next;if(s<=e.y&&s>=e.next.y&&e.next.y!==e.y){let u=e.x+(s-e.y)*(e.next.x-e.x)/(e.next.y-e.y);if(u<=n&&u>r&&(r=u,o=e.x<e.next.x?e:e.next,u===n))return o}e=e.next}while(e!==t);if(!o)return null;let a=o,l=o.x,c=o.y,h=1/0;e=o;do{if(n>=e.x&&e.x>=l&&n!==e.x&&dx(s<c?n:r,s,l,c,s<c?r:n,s,e.x,e.y)){let u=Math.abs(s-e.y)/(n-e.x);Dl(e,i)&&(u<h||u===h&&(e.x>o.x||e.x===o.x&&R1(o,e)))&&(o=e,h=u)}e=e.next}while(e!==a);return o}function R1(i,t){return on(i.prev,i,t.prev)<0&&on(t.next,i,i.next)<0}function P1(i,t,e,n){let s=i;do s.z===0&&(s.z=$p(s.x,s.y,t,e,n)),s.prevZ=s.prev,s.nextZ=s.next,s=s.next;while(s!==i);s.prevZ.nextZ=null,s.prevZ=null,I1(s)}function I1(i){let t,e=1;do{let n=i,s;i=null;let r=null;for(t=0;n;){t++;let o=n,a=0;for(let c=0;c<e&&(a++,o=o.nextZ,!!o);c++);let l=e;for(;a>0||l>0&&o;)a!==0&&(l===0||!o||n.z<=o.z)?(s=n,n=n.nextZ,a--):(s=o,o=o.nextZ,l--),r?r.nextZ=s:i=s,s.prevZ=r,r=s;n=o}r.nextZ=null,e*=2}while(t>1);return i}function $p(i,t,e,n,s){return i=(i-e)*s|0,t=(t-n)*s|0,i=(i|i<<8)&16711935,i=(i|i<<4)&252645135,i=(i|i<<2)&858993459,i=(i|i<<1)&1431655765,t=(t|t<<8)&16711935,t=(t|t<<4)&252645135,t=(t|t<<2)&858993459,t=(t|t<<1)&1431655765,i|t<<1}function L1(i){let t=i,e=i;do(t.x<e.x||t.x===e.x&&t.y<e.y)&&(e=t),t=t.next;while(t!==i);return e}function dx(i,t,e,n,s,r,o,a){return(s-o)*(t-a)>=(i-o)*(r-a)&&(i-o)*(n-a)>=(e-o)*(t-a)&&(e-o)*(r-a)>=(s-o)*(n-a)}function rl(i,t,e,n,s,r,o,a){return!(i===o&&t===a)&&dx(i,t,e,n,s,r,o,a)}function D1(i,t){return i.next.i!==t.i&&i.prev.i!==t.i&&!N1(i,t)&&(Dl(i,t)&&Dl(t,i)&&k1(i,t)&&(on(i.prev,i,t.prev)||on(i,t.prev,t))||aa(i,t)&&on(i.prev,i,i.next)>0&&on(t.prev,t,t.next)>0)}function on(i,t,e){return(t.y-i.y)*(e.x-t.x)-(t.x-i.x)*(e.y-t.y)}function aa(i,t){return i.x===t.x&&i.y===t.y}function fx(i,t,e,n){let s=Wh(on(i,t,e)),r=Wh(on(i,t,n)),o=Wh(on(e,n,i)),a=Wh(on(e,n,t));return!!(s!==r&&o!==a||s===0&&Vh(i,e,t)||r===0&&Vh(i,n,t)||o===0&&Vh(e,i,n)||a===0&&Vh(e,t,n))}function Vh(i,t,e){return t.x<=Math.max(i.x,e.x)&&t.x>=Math.min(i.x,e.x)&&t.y<=Math.max(i.y,e.y)&&t.y>=Math.min(i.y,e.y)}function Wh(i){return i>0?1:i<0?-1:0}function N1(i,t){let e=i;do{if(e.i!==i.i&&e.next.i!==i.i&&e.i!==t.i&&e.next.i!==t.i&&fx(e,e.next,i,t))return!0;e=e.next}while(e!==i);return!1}function Dl(i,t){return on(i.prev,i,i.next)<0?on(i,t,i.next)>=0&&on(i,i.prev,t)>=0:on(i,t,i.prev)<0||on(i,i.next,t)<0}function k1(i,t){let e=i,n=!1,s=(i.x+t.x)/2,r=(i.y+t.y)/2;do e.y>r!=e.next.y>r&&e.next.y!==e.y&&s<(e.next.x-e.x)*(r-e.y)/(e.next.y-e.y)+e.x&&(n=!n),e=e.next;while(e!==i);return n}function px(i,t){let e=Xp(i.i,i.x,i.y),n=Xp(t.i,t.x,t.y),s=i.next,r=t.prev;return i.next=t,t.prev=i,e.next=s,s.prev=e,n.next=e,e.prev=n,r.next=n,n.prev=r,n}function x_(i,t,e,n){let s=Xp(i,t,e);return n?(s.next=n.next,s.prev=n,n.next.prev=s,n.next=s):(s.prev=s,s.next=s),s}function Nl(i){i.next.prev=i.prev,i.prev.next=i.next,i.prevZ&&(i.prevZ.nextZ=i.nextZ),i.nextZ&&(i.nextZ.prevZ=i.prevZ)}function Xp(i,t,e){return{i,x:t,y:e,prev:null,next:null,z:0,prevZ:null,nextZ:null,steiner:!1}}function O1(i,t,e,n){let s=0;for(let r=t,o=e-n;r<e;r+=n)s+=(i[o]-i[r])*(i[r+1]+i[o+1]),o=r;return s}var qp=class{static triangulate(t,e,n=2){return v1(t,e,n)}},fs=class i{static area(t){let e=t.length,n=0;for(let s=e-1,r=0;r<e;s=r++)n+=t[s].x*t[r].y-t[r].x*t[s].y;return n*.5}static isClockWise(t){return i.area(t)<0}static triangulateShape(t,e){let n=[],s=[],r=[];v_(t),b_(n,t);let o=t.length;e.forEach(v_);for(let l=0;l<e.length;l++)s.push(o),o+=e[l].length,b_(n,e[l]);let a=qp.triangulate(n,s);for(let l=0;l<a.length;l+=3)r.push(a.slice(l,l+3));return r}};function v_(i){let t=i.length;t>2&&i[t-1].equals(i[0])&&i.pop()}function b_(i,t){for(let e=0;e<t.length;e++)i.push(t[e].x),i.push(t[e].y)}var kl=class i extends En{constructor(t=new Vr([new gt(.5,.5),new gt(-.5,.5),new gt(-.5,-.5),new gt(.5,-.5)]),e={}){super(),this.type="ExtrudeGeometry",this.parameters={shapes:t,options:e},t=Array.isArray(t)?t:[t];let n=this,s=[],r=[];for(let a=0,l=t.length;a<l;a++){let c=t[a];o(c)}this.setAttribute("position",new We(s,3)),this.setAttribute("uv",new We(r,2)),this.computeVertexNormals();function o(a){let l=[],c=e.curveSegments!==void 0?e.curveSegments:12,h=e.steps!==void 0?e.steps:1,u=e.depth!==void 0?e.depth:1,d=e.bevelEnabled!==void 0?e.bevelEnabled:!0,f=e.bevelThickness!==void 0?e.bevelThickness:.2,p=e.bevelSize!==void 0?e.bevelSize:f-.1,y=e.bevelOffset!==void 0?e.bevelOffset:0,m=e.bevelSegments!==void 0?e.bevelSegments:3,g=e.extrudePath,b=e.UVGenerator!==void 0?e.UVGenerator:U1,T,x=!1,C,A,_,E;if(g){T=g.getSpacedPoints(h),x=!0,d=!1;let ot=g.isCatmullRomCurve3?g.closed:!1;C=g.computeFrenetFrames(h,ot),A=new z,_=new z,E=new z}d||(m=0,f=0,p=0,y=0);let F=a.extractPoints(c),L=F.shape,I=F.holes;if(!fs.isClockWise(L)){L=L.reverse();for(let ot=0,vt=I.length;ot<vt;ot++){let _t=I[ot];fs.isClockWise(_t)&&(I[ot]=_t.reverse())}}function $(ot){let _t=10000000000000001e-36,Ft=ot[0];for(let Dt=1;Dt<=ot.length;Dt++){let ee=Dt%ot.length,Bt=ot[ee],me=Bt.x-Ft.x,de=Bt.y-Ft.y,xe=me*me+de*de,O=Math.max(Math.abs(Bt.x),Math.abs(Bt.y),Math.abs(Ft.x),Math.abs(Ft.y)),St=_t*O*O;if(xe<=St){ot.splice(ee,1),Dt--;continue}Ft=Bt}}$(L),I.forEach($);let D=I.length,H=L;for(let ot=0;ot<D;ot++){let vt=I[ot];L=L.concat(vt)}function q(ot,vt,_t){return vt||ce("ExtrudeGeometry: vec does not exist"),ot.clone().addScaledVector(vt,_t)}let G=L.length;function ct(ot,vt,_t){let Ft,Dt,ee,Bt=ot.x-vt.x,me=ot.y-vt.y,de=_t.x-ot.x,xe=_t.y-ot.y,O=Bt*Bt+me*me,St=Bt*xe-me*de;if(Math.abs(St)>Number.EPSILON){let $t=Math.sqrt(O),he=Math.sqrt(de*de+xe*xe),Tt=vt.x-me/$t,Ue=vt.y+Bt/$t,Yt=_t.x-xe/he,te=_t.y+de/he,R=((Yt-Tt)*xe-(te-Ue)*de)/(Bt*xe-me*de);Ft=Tt+Bt*R-ot.x,Dt=Ue+me*R-ot.y;let S=Ft*Ft+Dt*Dt;if(S<=2)return new gt(Ft,Dt);ee=Math.sqrt(S/2)}else{let $t=!1;Bt>Number.EPSILON?de>Number.EPSILON&&($t=!0):Bt<-Number.EPSILON?de<-Number.EPSILON&&($t=!0):Math.sign(me)===Math.sign(xe)&&($t=!0),$t?(Ft=-me,Dt=Bt,ee=Math.sqrt(O)):(Ft=Bt,Dt=me,ee=Math.sqrt(O/2))}return new gt(Ft/ee,Dt/ee)}let K=[];for(let ot=0,vt=H.length,_t=vt-1,Ft=ot+1;ot<vt;ot++,_t++,Ft++)_t===vt&&(_t=0),Ft===vt&&(Ft=0),K[ot]=ct(H[ot],H[_t],H[Ft]);let Q=[],et,ft=K.concat();for(let ot=0,vt=D;ot<vt;ot++){let _t=I[ot];et=[];for(let Ft=0,Dt=_t.length,ee=Dt-1,Bt=Ft+1;Ft<Dt;Ft++,ee++,Bt++)ee===Dt&&(ee=0),Bt===Dt&&(Bt=0),et[Ft]=ct(_t[Ft],_t[ee],_t[Bt]);Q.push(et),ft=ft.concat(et)}let ht;if(m===0)ht=fs.triangulateShape(H,I);else{let ot=[],vt=[];for(let _t=0;_t<m;_t++){let Ft=_t/m,Dt=f*Math.cos(Ft*Math.PI/2),ee=p*Math.sin(Ft*Math.PI/2)+y;for(let Bt=0,me=H.length;Bt<me;Bt++){let de=q(H[Bt],K[Bt],ee);Ht(de.x,de.y,-Dt),Ft===0&&ot.push(de)}for(let Bt=0,me=D;Bt<me;Bt++){let de=I[Bt];et=Q[Bt];let xe=[];for(let O=0,St=de.length;O<St;O++){let $t=q(de[O],et[O],ee);Ht($t.x,$t.y,-Dt),Ft===0&&xe.push($t)}Ft===0&&vt.push(xe)}}ht=fs.triangulateShape(ot,vt)}let tt=ht.length,yt=p+y;for(let ot=0;ot<G;ot++){let vt=d?q(L[ot],ft[ot],yt):L[ot];x?(_.copy(C.normals[0]).multiplyScalar(vt.x),A.copy(C.binormals[0]).multiplyScalar(vt.y),E.copy(T[0]).add(_).add(A),Ht(E.x,E.y,E.z)):Ht(vt.x,vt.y,0)}for(let ot=1;ot<=h;ot++)for(let vt=0;vt<G;vt++){let _t=d?q(L[vt],ft[vt],yt):L[vt];x?(_.copy(C.normals[ot]).multiplyScalar(_t.x),A.copy(C.binormals[ot]).multiplyScalar(_t.y),E.copy(T[ot]).add(_).add(A),Ht(E.x,E.y,E.z)):Ht(_t.x,_t.y,u/h*ot)}for(let ot=m-1;ot>=0;ot--){let vt=ot/m,_t=f*Math.cos(vt*Math.PI/2),Ft=p*Math.sin(vt*Math.PI/2)+y;for(let Dt=0,ee=H.length;Dt<ee;Dt++){let Bt=q(H[Dt],K[Dt],Ft);Ht(Bt.x,Bt.y,u+_t)}for(let Dt=0,ee=I.length;Dt<ee;Dt++){let Bt=I[Dt];et=Q[Dt];for(let me=0,de=Bt.length;me<de;me++){let xe=q(Bt[me],et[me],Ft);x?Ht(xe.x,xe.y+T[h-1].y,T[h-1].x+_t):Ht(xe.x,xe.y,u+_t)}}}xt(),Lt();function xt(){let ot=s.length/3;if(d){let vt=0,_t=G*vt;for(let Ft=0;Ft<tt;Ft++){let Dt=ht[Ft];se(Dt[2]+_t,Dt[1]+_t,Dt[0]+_t)}vt=h+m*2,_t=G*vt;for(let Ft=0;Ft<tt;Ft++){let Dt=ht[Ft];se(Dt[0]+_t,Dt[1]+_t,Dt[2]+_t)}}else{for(let vt=0;vt<tt;vt++){let _t=ht[vt];se(_t[2],_t[1],_t[0])}for(let vt=0;vt<tt;vt++){let _t=ht[vt];se(_t[0]+G*h,_t[1]+G*h,_t[2]+G*h)}}n.addGroup(ot,s.length/3-ot,0)}function Lt(){let ot=s.length/3,vt=0;wt(H,vt),vt+=H.length;for(let _t=0,Ft=I.length;_t<Ft;_t++){let Dt=I[_t];wt(Dt,vt),vt+=Dt.length}n.addGroup(ot,s.length/3-ot,1)}function wt(ot,vt){let _t=ot.length;for(;--_t>=0;){let Ft=_t,Dt=_t-1;Dt<0&&(Dt=ot.length-1);for(let ee=0,Bt=h+m*2;ee<Bt;ee++){let me=G*ee,de=G*(ee+1),xe=vt+Ft+me,O=vt+Dt+me,St=vt+Dt+de,$t=vt+Ft+de;Kt(xe,O,St,$t)}}}function Ht(ot,vt,_t){l.push(ot),l.push(vt),l.push(_t)}function se(ot,vt,_t){re(ot),re(vt),re(_t);let Ft=s.length/3,Dt=b.generateTopUV(n,s,Ft-3,Ft-2,Ft-1);ie(Dt[0]),ie(Dt[1]),ie(Dt[2])}function Kt(ot,vt,_t,Ft){re(ot),re(vt),re(Ft),re(vt),re(_t),re(Ft);let Dt=s.length/3,ee=b.generateSideWallUV(n,s,Dt-6,Dt-3,Dt-2,Dt-1);ie(ee[0]),ie(ee[1]),ie(ee[3]),ie(ee[1]),ie(ee[2]),ie(ee[3])}function re(ot){s.push(l[ot*3+0]),s.push(l[ot*3+1]),s.push(l[ot*3+2])}function ie(ot){r.push(ot.x),r.push(ot.y)}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes,n=this.parameters.options;return F1(e,n,t)}static fromJSON(t,e){let n=[];for(let r=0,o=t.shapes.length;r<o;r++){let a=e[t.shapes[r]];n.push(a)}let s=t.options.extrudePath;return s!==void 0&&(t.options.extrudePath=new Wp[s.type]().fromJSON(s)),new i(n,t.options)}},U1={generateTopUV:function(i,t,e,n,s){let r=t[e*3],o=t[e*3+1],a=t[n*3],l=t[n*3+1],c=t[s*3],h=t[s*3+1];return[new gt(r,o),new gt(a,l),new gt(c,h)]},generateSideWallUV:function(i,t,e,n,s,r){let o=t[e*3],a=t[e*3+1],l=t[e*3+2],c=t[n*3],h=t[n*3+1],u=t[n*3+2],d=t[s*3],f=t[s*3+1],p=t[s*3+2],y=t[r*3],m=t[r*3+1],g=t[r*3+2];return Math.abs(a-h)<Math.abs(o-c)?[new gt(o,1-l),new gt(c,1-u),new gt(d,1-p),new gt(y,1-g)]:[new gt(a,1-l),new gt(h,1-u),new gt(f,1-p),new gt(m,1-g)]}};function F1(i,t,e){if(e.shapes=[],Array.isArray(i))for(let n=0,s=i.length;n<s;n++){let r=i[n];e.shapes.push(r.uuid)}else e.shapes.push(i.uuid);return e.options=Object.assign({},t),t.extrudePath!==void 0&&(e.options.extrudePath=t.extrudePath.toJSON()),e}var Yi=class i extends En{constructor(t=1,e=1,n=1,s=1){super(),this.type="PlaneGeometry",this.parameters={width:t,height:e,widthSegments:n,heightSegments:s};let r=t/2,o=e/2,a=Math.floor(n),l=Math.floor(s),c=a+1,h=l+1,u=t/a,d=e/l,f=[],p=[],y=[],m=[];for(let g=0;g<h;g++){let b=g*d-o;for(let T=0;T<c;T++){let x=T*u-r;p.push(x,-b,0),y.push(0,0,1),m.push(T/a),m.push(1-g/l)}}for(let g=0;g<l;g++)for(let b=0;b<a;b++){let T=b+c*g,x=b+c*(g+1),C=b+1+c*(g+1),A=b+1+c*g;f.push(T,x,A),f.push(x,C,A)}this.setIndex(f),this.setAttribute("position",new We(p,3)),this.setAttribute("normal",new We(y,3)),this.setAttribute("uv",new We(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.widthSegments,t.heightSegments)}};var Ol=class i extends En{constructor(t=new Vr([new gt(0,.5),new gt(-.5,-.5),new gt(.5,-.5)]),e=12){super(),this.type="ShapeGeometry",this.parameters={shapes:t,curveSegments:e};let n=[],s=[],r=[],o=[],a=0,l=0;if(Array.isArray(t)===!1)c(t);else for(let h=0;h<t.length;h++)c(t[h]),this.addGroup(a,l,h),a+=l,l=0;this.setIndex(n),this.setAttribute("position",new We(s,3)),this.setAttribute("normal",new We(r,3)),this.setAttribute("uv",new We(o,2));function c(h){let u=s.length/3,d=h.extractPoints(e),f=d.shape,p=d.holes;fs.isClockWise(f)===!1&&(f=f.reverse());for(let m=0,g=p.length;m<g;m++){let b=p[m];fs.isClockWise(b)===!0&&(p[m]=b.reverse())}let y=fs.triangulateShape(f,p);for(let m=0,g=p.length;m<g;m++){let b=p[m];f=f.concat(b)}for(let m=0,g=f.length;m<g;m++){let b=f[m];s.push(b.x,b.y,0),r.push(0,0,1),o.push(b.x,b.y)}for(let m=0,g=y.length;m<g;m++){let b=y[m],T=b[0]+u,x=b[1]+u,C=b[2]+u;n.push(T,x,C),l+=3}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes;return B1(e,t)}static fromJSON(t,e){let n=[];for(let s=0,r=t.shapes.length;s<r;s++){let o=e[t.shapes[s]];n.push(o)}return new i(n,t.curveSegments)}};function B1(i,t){if(t.shapes=[],Array.isArray(i))for(let e=0,n=i.length;e<n;e++){let s=i[e];t.shapes.push(s.uuid)}else t.shapes.push(i.uuid);return t}var Ul=class i extends En{constructor(t=1,e=32,n=16,s=0,r=Math.PI*2,o=0,a=Math.PI){super(),this.type="SphereGeometry",this.parameters={radius:t,widthSegments:e,heightSegments:n,phiStart:s,phiLength:r,thetaStart:o,thetaLength:a},e=Math.max(3,Math.floor(e)),n=Math.max(2,Math.floor(n));let l=Math.min(o+a,Math.PI),c=0,h=[],u=new z,d=new z,f=[],p=[],y=[],m=[];for(let g=0;g<=n;g++){let b=[],T=g/n,x=o+T*a,C=t*Math.cos(x),A=Math.sqrt(t*t-C*C),_=0;g===0&&o===0?_=.5/e:g===n&&l===Math.PI&&(_=-.5/e);for(let E=0;E<=e;E++){let F=E/e,L=s+F*r;u.x=-A*Math.cos(L),u.y=C,u.z=A*Math.sin(L),p.push(u.x,u.y,u.z),d.copy(u).normalize(),y.push(d.x,d.y,d.z),m.push(F+_,1-T),b.push(c++)}h.push(b)}for(let g=0;g<n;g++)for(let b=0;b<e;b++){let T=h[g][b+1],x=h[g][b],C=h[g+1][b],A=h[g+1][b+1];(g!==0||o>0)&&f.push(T,x,A),(g!==n-1||l<Math.PI)&&f.push(x,C,A)}this.setIndex(f),this.setAttribute("position",new We(p,3)),this.setAttribute("normal",new We(y,3)),this.setAttribute("uv",new We(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.widthSegments,t.heightSegments,t.phiStart,t.phiLength,t.thetaStart,t.thetaLength)}};function Kr(i){let t={};for(let e in i){t[e]={};for(let n in i[e]){let s=i[e][n];if(S_(s))s.isRenderTargetTexture?(ne("UniformsUtils: Textures of render targets cannot be cloned via cloneUniforms() or mergeUniforms()."),t[e][n]=null):t[e][n]=s.clone();else if(Array.isArray(s))if(S_(s[0])){let r=[];for(let o=0,a=s.length;o<a;o++)r[o]=s[o].clone();t[e][n]=r}else t[e][n]=s.slice();else t[e][n]=s}}return t}function Xn(i){let t={};for(let e=0;e<i.length;e++){let n=Kr(i[e]);for(let s in n)t[s]=n[s]}return t}function S_(i){return i&&(i.isColor||i.isMatrix3||i.isMatrix4||i.isVector2||i.isVector3||i.isVector4||i.isTexture||i.isQuaternion)}function z1(i){let t=[];for(let e=0;e<i.length;e++)t.push(i[e].clone());return t}function Em(i){let t=i.getRenderTarget();return t===null?i.outputColorSpace:t.isXRRenderTarget===!0?t.texture.colorSpace:Te.workingColorSpace}var mx={clone:Kr,merge:Xn},G1=`void main() {
	gl_Position = projectionMatrix * modelViewMatrix * vec4( position, 1.0 );
}`,H1=`void main() {
	gl_FragColor = vec4( 1.0, 0.0, 0.0, 1.0 );
}`,si=class extends fr{constructor(t){super(),this.isShaderMaterial=!0,this.type="ShaderMaterial",this.defines={},this.uniforms={},this.uniformsGroups=[],this.vertexShader=G1,this.fragmentShader=H1,this.linewidth=1,this.wireframe=!1,this.wireframeLinewidth=1,this.fog=!1,this.lights=!1,this.clipping=!1,this.forceSinglePass=!0,this.extensions={clipCullDistance:!1,multiDraw:!1},this.defaultAttributeValues={color:[1,1,1],uv:[0,0],uv1:[0,0]},this.index0AttributeName=void 0,this.uniformsNeedUpdate=!1,this.glslVersion=null,t!==void 0&&this.setValues(t)}copy(t){return super.copy(t),this.fragmentShader=t.fragmentShader,this.vertexShader=t.vertexShader,this.uniforms=Kr(t.uniforms),this.uniformsGroups=z1(t.uniformsGroups),this.defines=Object.assign({},t.defines),this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.fog=t.fog,this.lights=t.lights,this.clipping=t.clipping,this.extensions=Object.assign({},t.extensions),this.glslVersion=t.glslVersion,this.defaultAttributeValues=Object.assign({},t.defaultAttributeValues),this.index0AttributeName=t.index0AttributeName,this.uniformsNeedUpdate=t.uniformsNeedUpdate,this}toJSON(t){let e=super.toJSON(t);e.glslVersion=this.glslVersion,e.uniforms={};for(let s in this.uniforms){let o=this.uniforms[s].value;o&&o.isTexture?e.uniforms[s]={type:"t",value:o.toJSON(t).uuid}:o&&o.isColor?e.uniforms[s]={type:"c",value:o.getHex()}:o&&o.isVector2?e.uniforms[s]={type:"v2",value:o.toArray()}:o&&o.isVector3?e.uniforms[s]={type:"v3",value:o.toArray()}:o&&o.isVector4?e.uniforms[s]={type:"v4",value:o.toArray()}:o&&o.isMatrix3?e.uniforms[s]={type:"m3",value:o.toArray()}:o&&o.isMatrix4?e.uniforms[s]={type:"m4",value:o.toArray()}:e.uniforms[s]={value:o}}Object.keys(this.defines).length>0&&(e.defines=this.defines),e.vertexShader=this.vertexShader,e.fragmentShader=this.fragmentShader,e.lights=this.lights,e.clipping=this.clipping;let n={};for(let s in this.extensions)this.extensions[s]===!0&&(n[s]=!0);return Object.keys(n).length>0&&(e.extensions=n),e}fromJSON(t,e){if(super.fromJSON(t,e),t.uniforms!==void 0)for(let n in t.uniforms){let s=t.uniforms[n];switch(this.uniforms[n]={},s.type){case"t":this.uniforms[n].value=e[s.value]||null;break;case"c":this.uniforms[n].value=new Re().setHex(s.value);break;case"v2":this.uniforms[n].value=new gt().fromArray(s.value);break;case"v3":this.uniforms[n].value=new z().fromArray(s.value);break;case"v4":this.uniforms[n].value=new an().fromArray(s.value);break;case"m3":this.uniforms[n].value=new fe().fromArray(s.value);break;case"m4":this.uniforms[n].value=new Ze().fromArray(s.value);break;default:this.uniforms[n].value=s.value}}if(t.defines!==void 0&&(this.defines=t.defines),t.vertexShader!==void 0&&(this.vertexShader=t.vertexShader),t.fragmentShader!==void 0&&(this.fragmentShader=t.fragmentShader),t.glslVersion!==void 0&&(this.glslVersion=t.glslVersion),t.extensions!==void 0)for(let n in t.extensions)this.extensions[n]=t.extensions[n];return t.lights!==void 0&&(this.lights=t.lights),t.clipping!==void 0&&(this.clipping=t.clipping),this}},yu=class extends si{constructor(t){super(t),this.isRawShaderMaterial=!0,this.type="RawShaderMaterial"}};var _u=class extends fr{constructor(t){super(),this.isMeshDepthMaterial=!0,this.type="MeshDepthMaterial",this.depthPacking=Z_,this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.wireframe=!1,this.wireframeLinewidth=1,this.setValues(t)}copy(t){return super.copy(t),this.depthPacking=t.depthPacking,this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this}},xu=class extends fr{constructor(t){super(),this.isMeshDistanceMaterial=!0,this.type="MeshDistanceMaterial",this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.setValues(t)}copy(t){return super.copy(t),this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this}};function Zo(i,t){return!i||i.constructor===t?i:typeof t.BYTES_PER_ELEMENT=="number"?new t(i):Array.prototype.slice.call(i)}function $h(i){return i!==void 0&&i.inTangents!==void 0&&i.outTangents!==void 0}var gr=class{constructor(t,e,n,s){this.parameterPositions=t,this._cachedIndex=0,this.resultBuffer=s!==void 0?s:new e.constructor(n),this.sampleValues=e,this.valueSize=n,this.settings=null,this.DefaultSettings_={}}evaluate(t){let e=this.parameterPositions,n=this._cachedIndex,s=e[n],r=e[n-1];n:{t:{let o;e:{i:if(!(t<s)){for(let a=n+2;;){if(s===void 0){if(t<r)break i;return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}if(n===a)break;if(r=s,s=e[++n],t<s)break t}o=e.length;break e}if(!(t>=r)){let a=e[1];t<a&&(n=2,r=a);for(let l=n-2;;){if(r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(n===l)break;if(s=r,r=e[--n-1],t>=r)break t}o=n,n=0;break e}break n}for(;n<o;){let a=n+o>>>1;t<e[a]?o=a:n=a+1}if(s=e[n],r=e[n-1],r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(s===void 0)return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}this._cachedIndex=n,this.intervalChanged_(n,r,s)}return this.interpolate_(n,r,t,s)}getSettings_(){return this.settings||this.DefaultSettings_}copySampleValue_(t){let e=this.resultBuffer,n=this.sampleValues,s=this.valueSize,r=t*s;for(let o=0;o!==s;++o)e[o]=n[r+o];return e}interpolate_(){throw new Error("THREE.Interpolant: Call to abstract method.")}intervalChanged_(){}},vu=class extends gr{constructor(t,e,n,s){super(t,e,n,s),this._weightPrev=-0,this._offsetPrev=-0,this._weightNext=-0,this._offsetNext=-0,this.DefaultSettings_={endingStart:zp,endingEnd:zp}}intervalChanged_(t,e,n){let s=this.parameterPositions,r=t-2,o=t+1,a=s[r],l=s[o];if(a===void 0)switch(this.getSettings_().endingStart){case Gp:r=t,a=2*e-n;break;case Hp:r=s.length-2,a=e+s[r]-s[r+1];break;default:r=t,a=n}if(l===void 0)switch(this.getSettings_().endingEnd){case Gp:o=t,l=2*n-e;break;case Hp:o=1,l=n+s[1]-s[0];break;default:o=t-1,l=e}let c=(n-e)*.5,h=this.valueSize;this._weightPrev=c/(e-a),this._weightNext=c/(l-n),this._offsetPrev=r*h,this._offsetNext=o*h}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this._offsetPrev,u=this._offsetNext,d=this._weightPrev,f=this._weightNext,p=(n-e)/(s-e),y=p*p,m=y*p,g=-d*m+2*d*y-d*p,b=(1+d)*m+(-1.5-2*d)*y+(-.5+d)*p+1,T=(-1-f)*m+(1.5+f)*y+.5*p,x=f*m-f*y;for(let C=0;C!==a;++C)r[C]=g*o[h+C]+b*o[c+C]+T*o[l+C]+x*o[u+C];return r}},bu=class extends gr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=(n-e)/(s-e),u=1-h;for(let d=0;d!==a;++d)r[d]=o[c+d]*u+o[l+d]*h;return r}},Su=class extends gr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t){return this.copySampleValue_(t-1)}},Mu=class extends gr{interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this.inTangents,u=this.outTangents;if(!h||!u){let p=(n-e)/(s-e),y=1-p;for(let m=0;m!==a;++m)r[m]=o[c+m]*y+o[l+m]*p;return r}let d=a*2,f=t-1;for(let p=0;p!==a;++p){let y=o[c+p],m=o[l+p],g=f*d+p*2,b=u[g],T=u[g+1],x=t*d+p*2,C=h[x],A=h[x+1],_=W1(n,e,b,C,s);r[p]=gx(_,y,T,A,m)}return r}};function gx(i,t,e,n,s){let r=1-i;return r*r*r*t+3*r*r*i*e+3*r*i*i*n+i*i*i*s}function V1(i,t,e,n,s){let r=1-i;return 3*r*r*(e-t)+6*r*i*(n-e)+3*i*i*(s-n)}function W1(i,t,e,n,s){let r=(i-t)/(s-t);for(let o=0;o<8;o++){let a=gx(r,t,e,n,s)-i;if(Math.abs(a)<1e-10)break;let l=V1(r,t,e,n,s);if(Math.abs(l)<1e-10)break;r=Math.max(0,Math.min(1,r-a/l))}return r}var bi=class{constructor(t,e,n,s){if(t===void 0)throw new Error("THREE.KeyframeTrack: track name is undefined");if(e===void 0||e.length===0)throw new Error("THREE.KeyframeTrack: no keyframes in track named "+t);this.name=t,this.times=Zo(e,this.TimeBufferType),this.values=Zo(n,this.ValueBufferType),this.setInterpolation(s||this.DefaultInterpolation)}static toJSON(t){let e=t.constructor,n;if(e.toJSON!==this.toJSON)n=e.toJSON(t);else{n={name:t.name,times:Zo(t.times,Array),values:Zo(t.values,Array)};let s=t.getInterpolation();s!==t.DefaultInterpolation&&(n.interpolation=s),$h(t.settings)&&(n.settings={inTangents:Zo(t.settings.inTangents,Array),outTangents:Zo(t.settings.outTangents,Array)})}return n.type=t.ValueTypeName,n}InterpolantFactoryMethodDiscrete(t){return new Su(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodLinear(t){return new bu(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodSmooth(t){return new vu(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodBezier(t){let e=new Mu(this.times,this.values,this.getValueSize(),t);return this.settings&&(e.inTangents=this.settings.inTangents,e.outTangents=this.settings.outTangents),e}setInterpolation(t){let e;switch(t){case hl:e=this.InterpolantFactoryMethodDiscrete;break;case ru:e=this.InterpolantFactoryMethodLinear;break;case Yh:e=this.InterpolantFactoryMethodSmooth;break;case Bp:e=this.InterpolantFactoryMethodBezier;break}if(e===void 0){let n="unsupported interpolation for "+this.ValueTypeName+" keyframe track named "+this.name;if(this.createInterpolant===void 0)if(t!==this.DefaultInterpolation)this.setInterpolation(this.DefaultInterpolation);else throw new Error(n);return ne("KeyframeTrack:",n),this}return this.createInterpolant=e,this}getInterpolation(){switch(this.createInterpolant){case this.InterpolantFactoryMethodDiscrete:return hl;case this.InterpolantFactoryMethodLinear:return ru;case this.InterpolantFactoryMethodSmooth:return Yh;case this.InterpolantFactoryMethodBezier:return Bp}}getValueSize(){return this.values.length/this.times.length}shift(t){if(t!==0){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]+=t;$h(this.settings)&&(M_(this.settings.inTangents,t),M_(this.settings.outTangents,t))}return this}scale(t){if(t!==1){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]*=t;$h(this.settings)&&(w_(this.settings.inTangents,t),w_(this.settings.outTangents,t))}return this}trim(t,e){let n=this.times,s=n.length,r=0,o=s-1;for(;r!==s&&n[r]<t;)++r;for(;o!==-1&&n[o]>e;)--o;if(++o,r!==0||o!==s){r>=o&&(o=Math.max(o,1),r=o-1);let a=this.getValueSize();this.times=n.slice(r,o),this.values=this.values.slice(r*a,o*a)}return this}validate(){let t=!0,e=this.getValueSize();e-Math.floor(e)!==0&&(ce("KeyframeTrack: Invalid value size in track.",this),t=!1);let n=this.times,s=this.values,r=n.length;r===0&&(ce("KeyframeTrack: Track is empty.",this),t=!1);let o=null;for(let a=0;a!==r;a++){let l=n[a];if(typeof l=="number"&&isNaN(l)){ce("KeyframeTrack: Time is not a valid number.",this,a,l),t=!1;break}if(o!==null&&o>l){ce("KeyframeTrack: Out of order keys.",this,a,l,o),t=!1;break}o=l}if(s!==void 0&&Dw(s))for(let a=0,l=s.length;a!==l;++a){let c=s[a];if(isNaN(c)){ce("KeyframeTrack: Value is not a valid number.",this,a,c),t=!1;break}}return t}optimize(){let t=this.times.slice(),e=this.values.slice(),n=this.getValueSize(),s=this.getInterpolation()===Yh,r=t.length-1,o=1;for(let a=1;a<r;++a){let l=!1,c=t[a],h=t[a+1];if(c!==h&&(a!==1||c!==t[0]))if(s)l=!0;else{let u=a*n,d=u-n,f=u+n;for(let p=0;p!==n;++p){let y=e[u+p];if(y!==e[d+p]||y!==e[f+p]){l=!0;break}}}if(l){if(a!==o){t[o]=t[a];let u=a*n,d=o*n;for(let f=0;f!==n;++f)e[d+f]=e[u+f]}++o}}if(r>0){t[o]=t[r];for(let a=r*n,l=o*n,c=0;c!==n;++c)e[l+c]=e[a+c];++o}return o!==t.length?(this.times=t.slice(0,o),this.values=e.slice(0,o*n)):(this.times=t,this.values=e),this}clone(){let t=this.times.slice(),e=this.values.slice(),n=this.constructor,s=new n(this.name,t,e);return s.createInterpolant=this.createInterpolant,$h(this.settings)&&(s.settings={inTangents:this.settings.inTangents.slice(),outTangents:this.settings.outTangents.slice()}),s}};function M_(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]+=t}function w_(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]*=t}bi.prototype.ValueTypeName="";bi.prototype.TimeBufferType=Float32Array;bi.prototype.ValueBufferType=Float32Array;bi.prototype.DefaultInterpolation=ru;var yr=class extends bi{constructor(t,e,n){super(t,e,n)}};yr.prototype.ValueTypeName="bool";yr.prototype.ValueBufferType=Array;yr.prototype.DefaultInterpolation=hl;yr.prototype.InterpolantFactoryMethodLinear=void 0;yr.prototype.InterpolantFactoryMethodSmooth=void 0;var wu=class extends bi{constructor(t,e,n,s){super(t,e,n,s)}};wu.prototype.ValueTypeName="color";var Tu=class extends bi{constructor(t,e,n,s){super(t,e,n,s)}};Tu.prototype.ValueTypeName="number";var Eu=class extends gr{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=(n-e)/(s-e),c=t*a;for(let h=c+a;c!==h;c+=4)yi.slerpFlat(r,0,o,c-a,o,c,l);return r}},Fl=class extends bi{constructor(t,e,n,s){super(t,e,n,s)}InterpolantFactoryMethodLinear(t){return new Eu(this.times,this.values,this.getValueSize(),t)}};Fl.prototype.ValueTypeName="quaternion";Fl.prototype.InterpolantFactoryMethodSmooth=void 0;var _r=class extends bi{constructor(t,e,n){super(t,e,n)}};_r.prototype.ValueTypeName="string";_r.prototype.ValueBufferType=Array;_r.prototype.DefaultInterpolation=hl;_r.prototype.InterpolantFactoryMethodLinear=void 0;_r.prototype.InterpolantFactoryMethodSmooth=void 0;var Au=class extends bi{constructor(t,e,n,s){super(t,e,n,s)}};Au.prototype.ValueTypeName="vector";var Cu=class{constructor(t,e,n){let s=this,r=!1,o=0,a=0,l,c=[];this.onStart=void 0,this.onLoad=t,this.onProgress=e,this.onError=n,this._abortController=null,this.itemStart=function(h){a++,r===!1&&s.onStart!==void 0&&s.onStart(h,o,a),r=!0},this.itemEnd=function(h){o++,s.onProgress!==void 0&&s.onProgress(h,o,a),o===a&&(r=!1,s.onLoad!==void 0&&s.onLoad())},this.itemError=function(h){s.onError!==void 0&&s.onError(h)},this.resolveURL=function(h){return h=h.normalize("NFC"),l?l(h):h},this.setURLModifier=function(h){return l=h,this},this.addHandler=function(h,u){return c.push(h,u),this},this.removeHandler=function(h){let u=c.indexOf(h);return u!==-1&&c.splice(u,2),this},this.getHandler=function(h){for(let u=0,d=c.length;u<d;u+=2){let f=c[u],p=c[u+1];if(f.global&&(f.lastIndex=0),f.test(h))return p}return null},this.abort=function(){return this.abortController.abort(),this._abortController=null,this}}get abortController(){return this._abortController||(this._abortController=new AbortController),this._abortController}},yx=new Cu,Ru=class{constructor(t){this.manager=t!==void 0?t:yx,this.crossOrigin="anonymous",this.withCredentials=!1,this.path="",this.resourcePath="",this.requestHeader={},this.priority="auto",this.cache="default",typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}load(){}loadAsync(t,e){let n=this;return new Promise(function(s,r){n.load(t,s,e,r)})}parse(){}setCrossOrigin(t){return this.crossOrigin=t,this}setWithCredentials(t){return this.withCredentials=t,this}setPath(t){return this.path=t,this}setResourcePath(t){return this.resourcePath=t,this}setRequestHeader(t){return this.requestHeader=t,this}setPriority(t){return this.priority=t,this}setCache(t){return this.cache=t,this}abort(){return this}};Ru.DEFAULT_MATERIAL_NAME="__DEFAULT";var Xh=new z,qh=new yi,us=new z,Bl=class extends xi{constructor(){super(),this.isCamera=!0,this.type="Camera",this.matrixWorldInverse=new Ze,this.projectionMatrix=new Ze,this.projectionMatrixInverse=new Ze,this.coordinateSystem=ki,this._reversedDepth=!1}get reversedDepth(){return this._reversedDepth}copy(t,e){return super.copy(t,e),this.matrixWorldInverse.copy(t.matrixWorldInverse),this.projectionMatrix.copy(t.projectionMatrix),this.projectionMatrixInverse.copy(t.projectionMatrixInverse),this.coordinateSystem=t.coordinateSystem,this}getWorldDirection(t){return super.getWorldDirection(t).negate()}updateMatrixWorld(t){super.updateMatrixWorld(t),this.matrixWorld.decompose(Xh,qh,us),us.x===1&&us.y===1&&us.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(Xh,qh,us.set(1,1,1)).invert()}updateWorldMatrix(t,e,n=!1){super.updateWorldMatrix(t,e,n),this.matrixWorld.decompose(Xh,qh,us),us.x===1&&us.y===1&&us.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(Xh,qh,us.set(1,1,1)).invert()}clone(){return new this.constructor().copy(this)}},hr=new z,T_=new gt,E_=new gt,ti=class extends Bl{constructor(t=50,e=1,n=.1,s=2e3){super(),this.isPerspectiveCamera=!0,this.type="PerspectiveCamera",this.fov=t,this.zoom=1,this.near=n,this.far=s,this.focus=10,this.aspect=e,this.view=null,this.filmGauge=35,this.filmOffset=0,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.fov=t.fov,this.zoom=t.zoom,this.near=t.near,this.far=t.far,this.focus=t.focus,this.aspect=t.aspect,this.view=t.view===null?null:Object.assign({},t.view),this.filmGauge=t.filmGauge,this.filmOffset=t.filmOffset,this}setFocalLength(t){let e=.5*this.getFilmHeight()/t;this.fov=na*2*Math.atan(e),this.updateProjectionMatrix()}getFocalLength(){let t=Math.tan(jo*.5*this.fov);return .5*this.getFilmHeight()/t}getEffectiveFOV(){return na*2*Math.atan(Math.tan(jo*.5*this.fov)/this.zoom)}getFilmWidth(){return this.filmGauge*Math.min(this.aspect,1)}getFilmHeight(){return this.filmGauge/Math.max(this.aspect,1)}getViewBounds(t,e,n){hr.set(-1,-1,.5).applyMatrix4(this.projectionMatrixInverse),e.set(hr.x,hr.y).multiplyScalar(-t/hr.z),hr.set(1,1,.5).applyMatrix4(this.projectionMatrixInverse),n.set(hr.x,hr.y).multiplyScalar(-t/hr.z)}getViewSize(t,e){return this.getViewBounds(t,T_,E_),e.subVectors(E_,T_)}setViewOffset(t,e,n,s,r,o){this.aspect=t/e,this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=this.near,e=t*Math.tan(jo*.5*this.fov)/this.zoom,n=2*e,s=this.aspect*n,r=-.5*s,o=this.view;if(this.view!==null&&this.view.enabled){let l=o.fullWidth,c=o.fullHeight;r+=o.offsetX*s/l,e-=o.offsetY*n/c,s*=o.width/l,n*=o.height/c}let a=this.filmOffset;a!==0&&(r+=t*a/this.getFilmWidth()),this.projectionMatrix.makePerspective(r,r+s,e,e-n,t,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.fov=this.fov,e.object.zoom=this.zoom,e.object.near=this.near,e.object.far=this.far,e.object.focus=this.focus,e.object.aspect=this.aspect,this.view!==null&&(e.object.view=Object.assign({},this.view)),e.object.filmGauge=this.filmGauge,e.object.filmOffset=this.filmOffset,e}};var Zi=class extends Bl{constructor(t=-1,e=1,n=1,s=-1,r=.1,o=2e3){super(),this.isOrthographicCamera=!0,this.type="OrthographicCamera",this.zoom=1,this.view=null,this.left=t,this.right=e,this.top=n,this.bottom=s,this.near=r,this.far=o,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.left=t.left,this.right=t.right,this.top=t.top,this.bottom=t.bottom,this.near=t.near,this.far=t.far,this.zoom=t.zoom,this.view=t.view===null?null:Object.assign({},t.view),this}setViewOffset(t,e,n,s,r,o){this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=(this.right-this.left)/(2*this.zoom),e=(this.top-this.bottom)/(2*this.zoom),n=(this.right+this.left)/2,s=(this.top+this.bottom)/2,r=n-t,o=n+t,a=s+e,l=s-e;if(this.view!==null&&this.view.enabled){let c=(this.right-this.left)/this.view.fullWidth/this.zoom,h=(this.top-this.bottom)/this.view.fullHeight/this.zoom;r+=c*this.view.offsetX,o=r+c*this.view.width,a-=h*this.view.offsetY,l=a-h*this.view.height}this.projectionMatrix.makeOrthographic(r,o,a,l,this.near,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.zoom=this.zoom,e.object.left=this.left,e.object.right=this.right,e.object.top=this.top,e.object.bottom=this.bottom,e.object.near=this.near,e.object.far=this.far,this.view!==null&&(e.object.view=Object.assign({},this.view)),e}};var Ko=-90,Jo=1,la=class extends xi{constructor(t,e,n){super(),this.type="CubeCamera",this.renderTarget=n,this.coordinateSystem=null,this.activeMipmapLevel=0;let s=new ti(Ko,Jo,t,e);s.layers=this.layers,this.add(s);let r=new ti(Ko,Jo,t,e);r.layers=this.layers,this.add(r);let o=new ti(Ko,Jo,t,e);o.layers=this.layers,this.add(o);let a=new ti(Ko,Jo,t,e);a.layers=this.layers,this.add(a);let l=new ti(Ko,Jo,t,e);l.layers=this.layers,this.add(l);let c=new ti(Ko,Jo,t,e);c.layers=this.layers,this.add(c)}updateCoordinateSystem(){let t=this.coordinateSystem,e=this.children.concat(),[n,s,r,o,a,l]=e;for(let c of e)this.remove(c);if(t===ki)n.up.set(0,1,0),n.lookAt(1,0,0),s.up.set(0,1,0),s.lookAt(-1,0,0),r.up.set(0,0,-1),r.lookAt(0,1,0),o.up.set(0,0,1),o.lookAt(0,-1,0),a.up.set(0,1,0),a.lookAt(0,0,1),l.up.set(0,1,0),l.lookAt(0,0,-1);else if(t===fl)n.up.set(0,-1,0),n.lookAt(-1,0,0),s.up.set(0,-1,0),s.lookAt(1,0,0),r.up.set(0,0,1),r.lookAt(0,1,0),o.up.set(0,0,-1),o.lookAt(0,-1,0),a.up.set(0,-1,0),a.lookAt(0,0,1),l.up.set(0,-1,0),l.lookAt(0,0,-1);else throw new Error("THREE.CubeCamera.updateCoordinateSystem(): Invalid coordinate system: "+t);for(let c of e)this.add(c),c.updateMatrixWorld()}update(t,e){this.parent===null&&this.updateMatrixWorld();let{renderTarget:n,activeMipmapLevel:s}=this;this.coordinateSystem!==t.coordinateSystem&&(this.coordinateSystem=t.coordinateSystem,this.updateCoordinateSystem());let[r,o,a,l,c,h]=this.children,u=t.getRenderTarget(),d=t.getActiveCubeFace(),f=t.getActiveMipmapLevel(),p=t.xr.enabled;t.xr.enabled=!1;let y=n.texture.mipmapsAutoUpdate;n.texture.mipmapsAutoUpdate=!1;let m=!1;t.isWebGLRenderer===!0?m=t.state.buffers.depth.getReversed():m=t.reversedDepthBuffer,t.setRenderTarget(n,0,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,r),t.setRenderTarget(n,1,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,o),t.setRenderTarget(n,2,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,a),t.setRenderTarget(n,3,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,l),t.setRenderTarget(n,4,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,c),n.texture.mipmapsAutoUpdate=y,t.setRenderTarget(n,5,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,h),t.setRenderTarget(u,d,f),t.xr.enabled=p,n.texture.needsPMREMUpdate=!0}},Pu=class extends ti{constructor(t=[]){super(),this.isArrayCamera=!0,this.isMultiViewCamera=!1,this.cameras=t,this.perCameraFrustumCulled=!1}};var Am="\\[\\]\\.:\\/",$1=new RegExp("["+Am+"]","g"),Cm="[^"+Am+"]",X1="[^"+Am.replace("\\.","")+"]",q1=/((?:WC+[\/:])*)/.source.replace("WC",Cm),Y1=/(WCOD+)?/.source.replace("WCOD",X1),Z1=/(?:\.(WC+)(?:\[(.+)\])?)?/.source.replace("WC",Cm),K1=/\.(WC+)(?:\[(.+)\])?/.source.replace("WC",Cm),J1=new RegExp("^"+q1+Y1+Z1+K1+"$"),j1=["material","materials","bones","map"],Yp=class{constructor(t,e,n){let s=n||nn.parseTrackName(e);this._targetGroup=t,this._bindings=t.subscribe_(e,s)}getValue(t,e){this.bind();let n=this._targetGroup.nCachedObjects_,s=this._bindings[n];s!==void 0&&s.getValue(t,e)}setValue(t,e){let n=this._bindings;for(let s=this._targetGroup.nCachedObjects_,r=n.length;s!==r;++s)n[s].setValue(t,e)}bind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].bind()}unbind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].unbind()}},nn=class i{constructor(t,e,n){this.path=e,this.parsedPath=n||i.parseTrackName(e),this.node=i.findNode(t,this.parsedPath.nodeName),this.rootNode=t,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}static create(t,e,n){return t&&t.isAnimationObjectGroup?new i.Composite(t,e,n):new i(t,e,n)}static sanitizeNodeName(t){return t.replace(/\s/g,"_").replace($1,"")}static parseTrackName(t){let e=J1.exec(t);if(e===null)throw new Error("THREE.PropertyBinding: Cannot parse trackName: "+t);let n={nodeName:e[2],objectName:e[3],objectIndex:e[4],propertyName:e[5],propertyIndex:e[6]},s=n.nodeName&&n.nodeName.lastIndexOf(".");if(s!==void 0&&s!==-1){let r=n.nodeName.substring(s+1);j1.indexOf(r)!==-1&&(n.nodeName=n.nodeName.substring(0,s),n.objectName=r)}if(n.propertyName===null||n.propertyName.length===0)throw new Error("THREE.PropertyBinding: can not parse propertyName from trackName: "+t);return n}static findNode(t,e){if(e===void 0||e===""||e==="."||e===-1||e===t.name||e===t.uuid)return t;if(t.skeleton){let n=t.skeleton.getBoneByName(e);if(n!==void 0)return n}if(t.children){let n=function(r){for(let o=0;o<r.length;o++){let a=r[o];if(a.name===e||a.uuid===e)return a;let l=n(a.children);if(l)return l}return null},s=n(t.children);if(s)return s}return null}_getValue_unavailable(){}_setValue_unavailable(){}_getValue_direct(t,e){t[e]=this.targetObject[this.propertyName]}_getValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)t[e++]=n[s]}_getValue_arrayElement(t,e){t[e]=this.resolvedProperty[this.propertyIndex]}_getValue_toArray(t,e){this.resolvedProperty.toArray(t,e)}_setValue_direct(t,e){this.targetObject[this.propertyName]=t[e]}_setValue_direct_setNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.needsUpdate=!0}_setValue_direct_setMatrixWorldNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++]}_setValue_array_setNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.needsUpdate=!0}_setValue_array_setMatrixWorldNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_arrayElement(t,e){this.resolvedProperty[this.propertyIndex]=t[e]}_setValue_arrayElement_setNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.needsUpdate=!0}_setValue_arrayElement_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_fromArray(t,e){this.resolvedProperty.fromArray(t,e)}_setValue_fromArray_setNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.needsUpdate=!0}_setValue_fromArray_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.matrixWorldNeedsUpdate=!0}_getValue_unbound(t,e){this.bind(),this.getValue(t,e)}_setValue_unbound(t,e){this.bind(),this.setValue(t,e)}bind(){let t=this.node,e=this.parsedPath,n=e.objectName,s=e.propertyName,r=e.propertyIndex;if(t||(t=i.findNode(this.rootNode,e.nodeName),this.node=t),this.getValue=this._getValue_unavailable,this.setValue=this._setValue_unavailable,!t){ne("PropertyBinding: No target node found for track: "+this.path+".");return}if(n){let c=e.objectIndex;switch(n){case"materials":if(!t.material){ce("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.materials){ce("PropertyBinding: Can not bind to material.materials as node.material does not have a materials array.",this);return}t=t.material.materials;break;case"bones":if(!t.skeleton){ce("PropertyBinding: Can not bind to bones as node does not have a skeleton.",this);return}t=t.skeleton.bones;for(let h=0;h<t.length;h++)if(t[h].name===c){c=h;break}break;case"map":if("map"in t){t=t.map;break}if(!t.material){ce("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.map){ce("PropertyBinding: Can not bind to material.map as node.material does not have a map.",this);return}t=t.material.map;break;default:if(t[n]===void 0){ce("PropertyBinding: Can not bind to objectName of node undefined.",this);return}t=t[n]}if(c!==void 0){if(t[c]===void 0){ce("PropertyBinding: Trying to bind to objectIndex of objectName, but is undefined.",this,t);return}t=t[c]}}let o=t[s];if(o===void 0){let c=e.nodeName;ce("PropertyBinding: Trying to update property for track: "+c+"."+s+" but it wasn't found.",t);return}let a=this.Versioning.None;this.targetObject=t,t.isMaterial===!0?a=this.Versioning.NeedsUpdate:t.isObject3D===!0&&(a=this.Versioning.MatrixWorldNeedsUpdate);let l=this.BindingType.Direct;if(r!==void 0){if(s==="morphTargetInfluences"){if(!t.geometry){ce("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.",this);return}if(!t.geometry.morphAttributes){ce("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.morphAttributes.",this);return}t.morphTargetDictionary[r]!==void 0&&(r=t.morphTargetDictionary[r])}l=this.BindingType.ArrayElement,this.resolvedProperty=o,this.propertyIndex=r}else o.fromArray!==void 0&&o.toArray!==void 0?(l=this.BindingType.HasFromToArray,this.resolvedProperty=o):Array.isArray(o)?(l=this.BindingType.EntireArray,this.resolvedProperty=o):this.propertyName=s;this.getValue=this.GetterByBindingType[l],this.setValue=this.SetterByBindingTypeAndVersioning[l][a]}unbind(){this.node=null,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}};nn.Composite=Yp;nn.prototype.BindingType={Direct:0,EntireArray:1,ArrayElement:2,HasFromToArray:3};nn.prototype.Versioning={None:0,NeedsUpdate:1,MatrixWorldNeedsUpdate:2};nn.prototype.GetterByBindingType=[nn.prototype._getValue_direct,nn.prototype._getValue_array,nn.prototype._getValue_arrayElement,nn.prototype._getValue_toArray];nn.prototype.SetterByBindingTypeAndVersioning=[[nn.prototype._setValue_direct,nn.prototype._setValue_direct_setNeedsUpdate,nn.prototype._setValue_direct_setMatrixWorldNeedsUpdate],[nn.prototype._setValue_array,nn.prototype._setValue_array_setNeedsUpdate,nn.prototype._setValue_array_setMatrixWorldNeedsUpdate],[nn.prototype._setValue_arrayElement,nn.prototype._setValue_arrayElement_setNeedsUpdate,nn.prototype._setValue_arrayElement_setMatrixWorldNeedsUpdate],[nn.prototype._setValue_fromArray,nn.prototype._setValue_fromArray_setNeedsUpdate,nn.prototype._setValue_fromArray_setMatrixWorldNeedsUpdate]];var KL=new Float32Array(1);var ca=class{constructor(t=1,e=0,n=0){this.radius=t,this.phi=e,this.theta=n}set(t,e,n){return this.radius=t,this.phi=e,this.theta=n,this}copy(t){return this.radius=t.radius,this.phi=t.phi,this.theta=t.theta,this}makeSafe(){return this.phi=be(this.phi,1e-6,Math.PI-1e-6),this}setFromVector3(t){return this.setFromCartesianCoords(t.x,t.y,t.z)}setFromCartesianCoords(t,e,n){return this.radius=Math.sqrt(t*t+e*e+n*n),this.radius===0?(this.theta=0,this.phi=0):(this.theta=Math.atan2(t,n),this.phi=Math.acos(be(e/this.radius,-1,1))),this}clone(){return new this.constructor().copy(this)}};var Zp=class{static{this.prototype.isMatrix2=!0}constructor(t,e,n,s){this.elements=[1,0,0,1],t!==void 0&&this.set(t,e,n,s)}identity(){return this.set(1,0,0,1),this}fromArray(t,e=0){for(let n=0;n<4;n++)this.elements[n]=t[n+e];return this}set(t,e,n,s){let r=this.elements;return r[0]=t,r[2]=e,r[1]=n,r[3]=s,this}};var zl=class extends qi{constructor(t,e=null){super(),this.object=t,this.domElement=e,this.enabled=!0,this.state=-1,this.keys={},this.mouseButtons={LEFT:null,MIDDLE:null,RIGHT:null},this.touches={ONE:null,TWO:null}}connect(t){this.domElement!==null&&this.disconnect(),this.domElement=t}disconnect(){}dispose(){}update(){}};function Rm(i,t,e,n){let s=Q1(n);switch(e){case pm:return i*t;case Wl:return i*t/s.components*s.byteLength;case Fu:return i*t/s.components*s.byteLength;case vr:return i*t*2/s.components*s.byteLength;case Bu:return i*t*2/s.components*s.byteLength;case mm:return i*t*3/s.components*s.byteLength;case Qi:return i*t*4/s.components*s.byteLength;case zu:return i*t*4/s.components*s.byteLength;case $l:case Xl:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case ql:case Yl:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Hu:case Wu:return Math.max(i,16)*Math.max(t,8)/4;case Gu:case Vu:return Math.max(i,8)*Math.max(t,8)/2;case $u:case Xu:case Yu:case Zu:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case qu:case Zl:case Ku:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Ju:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case ju:return Math.floor((i+4)/5)*Math.floor((t+3)/4)*16;case Qu:return Math.floor((i+4)/5)*Math.floor((t+4)/5)*16;case td:return Math.floor((i+5)/6)*Math.floor((t+4)/5)*16;case ed:return Math.floor((i+5)/6)*Math.floor((t+5)/6)*16;case nd:return Math.floor((i+7)/8)*Math.floor((t+4)/5)*16;case id:return Math.floor((i+7)/8)*Math.floor((t+5)/6)*16;case sd:return Math.floor((i+7)/8)*Math.floor((t+7)/8)*16;case rd:return Math.floor((i+9)/10)*Math.floor((t+4)/5)*16;case od:return Math.floor((i+9)/10)*Math.floor((t+5)/6)*16;case ad:return Math.floor((i+9)/10)*Math.floor((t+7)/8)*16;case ld:return Math.floor((i+9)/10)*Math.floor((t+9)/10)*16;case cd:return Math.floor((i+11)/12)*Math.floor((t+9)/10)*16;case hd:return Math.floor((i+11)/12)*Math.floor((t+11)/12)*16;case ud:case dd:case fd:return Math.ceil(i/4)*Math.ceil(t/4)*16;case pd:case md:return Math.ceil(i/4)*Math.ceil(t/4)*8;case Kl:case gd:return Math.ceil(i/4)*Math.ceil(t/4)*16}throw new Error(`Unable to determine texture byte length for ${e} format.`)}function Q1(i){switch(i){case Mi:case hm:return{byteLength:1,components:1};case pa:case um:case ji:return{byteLength:2,components:1};case Ou:case Uu:return{byteLength:2,components:4};case Ki:case ku:case Ji:return{byteLength:4,components:1};case dm:case fm:return{byteLength:4,components:3}}throw new Error(`THREE.TextureUtils: Unknown texture type ${i}.`)}typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("register",{detail:{revision:"187"}}));typeof window<"u"&&(window.__THREE__?ne("WARNING: Multiple instances of Three.js being imported."):window.__THREE__="187");function Bx(){let i=null,t=!1,e=null,n=null;function s(r,o){n=i.requestAnimationFrame(s),e(r,o)}return{start:function(){t!==!0&&e!==null&&i!==null&&(n=i.requestAnimationFrame(s),t=!0)},stop:function(){i!==null&&i.cancelAnimationFrame(n),t=!1},setAnimationLoop:function(r){e=r},setContext:function(r){i=r}}}function aT(i){let t=new WeakMap;function e(a,l){let c=a.array,h=a.usage,u=c.byteLength,d=i.createBuffer();i.bindBuffer(l,d),i.bufferData(l,c,h),a.onUploadCallback();let f;if(c instanceof Float32Array)f=i.FLOAT;else if(typeof Float16Array<"u"&&c instanceof Float16Array)f=i.HALF_FLOAT;else if(c instanceof Uint16Array)a.isFloat16BufferAttribute?f=i.HALF_FLOAT:f=i.UNSIGNED_SHORT;else if(c instanceof Int16Array)f=i.SHORT;else if(c instanceof Uint32Array)f=i.UNSIGNED_INT;else if(c instanceof Int32Array)f=i.INT;else if(c instanceof Int8Array)f=i.BYTE;else if(c instanceof Uint8Array)f=i.UNSIGNED_BYTE;else if(c instanceof Uint8ClampedArray)f=i.UNSIGNED_BYTE;else throw new Error("THREE.WebGLAttributes: Unsupported buffer data format: "+c);return{buffer:d,type:f,bytesPerElement:c.BYTES_PER_ELEMENT,version:a.version,size:u}}function n(a,l,c){let h=l.array,u=l.updateRanges;if(i.bindBuffer(c,a),u.length===0)i.bufferSubData(c,0,h);else{u.sort((f,p)=>f.start-p.start);let d=0;for(let f=1;f<u.length;f++){let p=u[d],y=u[f];y.start<=p.start+p.count+1?p.count=Math.max(p.count,y.start+y.count-p.start):(++d,u[d]=y)}u.length=d+1;for(let f=0,p=u.length;f<p;f++){let y=u[f];i.bufferSubData(c,y.start*h.BYTES_PER_ELEMENT,h,y.start,y.count)}l.clearUpdateRanges()}l.onUploadCallback()}function s(a){return a.isInterleavedBufferAttribute&&(a=a.data),t.get(a)}function r(a){a.isInterleavedBufferAttribute&&(a=a.data);let l=t.get(a);l&&(i.deleteBuffer(l.buffer),t.delete(a))}function o(a,l){if(a.isInterleavedBufferAttribute&&(a=a.data),a.isGLBufferAttribute){let h=t.get(a);(!h||h.version<a.version)&&t.set(a,{buffer:a.buffer,type:a.type,bytesPerElement:a.elementSize,version:a.version});return}let c=t.get(a);if(c===void 0)t.set(a,e(a,l));else if(c.version<a.version){if(c.size!==a.array.byteLength)throw new Error("THREE.WebGLAttributes: The size of the buffer attribute's array buffer does not match the original size. Resizing buffer attributes is not supported.");n(c.buffer,a,l),c.version=a.version}}return{get:s,remove:r,update:o}}var lT=`#ifdef USE_ALPHAHASH
	if ( diffuseColor.a < getAlphaHashThreshold( vPosition ) ) discard;
#endif`,cT=`#ifdef USE_ALPHAHASH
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
#endif`,hT=`#ifdef USE_ALPHAMAP
	diffuseColor.a *= texture2D( alphaMap, vAlphaMapUv ).g;
#endif`,uT=`#ifdef USE_ALPHAMAP
	uniform sampler2D alphaMap;
#endif`,dT=`#ifdef USE_ALPHATEST
	#ifdef ALPHA_TO_COVERAGE
	diffuseColor.a = smoothstep( alphaTest, alphaTest + fwidth( diffuseColor.a ), diffuseColor.a );
	if ( diffuseColor.a == 0.0 ) discard;
	#else
	if ( diffuseColor.a < alphaTest ) discard;
	#endif
#endif`,fT=`#ifdef USE_ALPHATEST
	uniform float alphaTest;
#endif`,pT=`#ifdef USE_AOMAP
	float ambientOcclusion = ( texture2D( aoMap, vAoMapUv ).r - 1.0 ) * aoMapIntensity + 1.0;
	reflectedLight.indirectDiffuse *= ambientOcclusion;
	#if defined( USE_CLEARCOAT ) 
		clearcoatSpecularIndirect *= ambientOcclusion;
	#endif
	#if defined( USE_SHEEN ) 
		sheenSpecularIndirect *= ambientOcclusion;
	#endif
	#if defined( USE_ENVMAP ) && defined( STANDARD )
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		reflectedLight.indirectSpecular *= computeSpecularOcclusion( dotNV, ambientOcclusion, material.roughness );
	#endif
#endif`,mT=`#ifdef USE_AOMAP
	uniform sampler2D aoMap;
	uniform float aoMapIntensity;
#endif`,gT=`#ifdef USE_BATCHING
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
#endif`,yT=`#ifdef USE_BATCHING
	mat4 batchingMatrix = getBatchingMatrix( getIndirectIndex( gl_DrawID ) );
#endif`,_T=`vec3 transformed = vec3( position );
#ifdef USE_ALPHAHASH
	vPosition = vec3( position );
#endif`,xT=`vec3 objectNormal = vec3( normal );
#ifdef USE_TANGENT
	vec3 objectTangent = vec3( tangent.xyz );
#endif`,vT=`float G_BlinnPhong_Implicit( ) {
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
} // validated`,bT=`#ifdef USE_IRIDESCENCE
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
#endif`,ST=`#ifdef USE_BUMPMAP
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
#endif`,MT=`#if NUM_CLIPPING_PLANES > 0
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
#endif`,wT=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
	uniform vec4 clippingPlanes[ NUM_CLIPPING_PLANES ];
#endif`,TT=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
#endif`,ET=`#if NUM_CLIPPING_PLANES > 0
	vClipPosition = - mvPosition.xyz;
#endif`,AT=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	diffuseColor *= vColor;
#endif`,CT=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	varying vec4 vColor;
#endif`,RT=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
	varying vec4 vColor;
#endif`,PT=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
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
#endif`,IT=`#define PI 3.141592653589793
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
} // validated`,LT=`vec3 transformedNormal = objectNormal;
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
#endif`,DT=`#ifdef USE_DISPLACEMENTMAP
	uniform sampler2D displacementMap;
	uniform float displacementScale;
	uniform float displacementBias;
#endif`,NT=`#ifdef USE_DISPLACEMENTMAP
	transformed += normalize( objectNormal ) * ( texture2D( displacementMap, vDisplacementMapUv ).x * displacementScale + displacementBias );
#endif`,kT=`#ifdef USE_EMISSIVEMAP
	vec4 emissiveColor = texture2D( emissiveMap, vEmissiveMapUv );
	#ifdef DECODE_VIDEO_TEXTURE_EMISSIVE
		emissiveColor = sRGBTransferEOTF( emissiveColor );
	#endif
	totalEmissiveRadiance *= emissiveColor.rgb;
#endif`,OT=`#ifdef USE_EMISSIVEMAP
	uniform sampler2D emissiveMap;
#endif`,UT="gl_FragColor = linearToOutputTexel( gl_FragColor );",FT=`vec4 LinearTransferOETF( in vec4 value ) {
	return value;
}
vec4 sRGBTransferEOTF( in vec4 value ) {
	return vec4( mix( pow( value.rgb * 0.9478672986 + vec3( 0.0521327014 ), vec3( 2.4 ) ), value.rgb * 0.0773993808, vec3( lessThanEqual( value.rgb, vec3( 0.04045 ) ) ) ), value.a );
}
vec4 sRGBTransferOETF( in vec4 value ) {
	return vec4( mix( pow( value.rgb, vec3( 0.41666 ) ) * 1.055 - vec3( 0.055 ), value.rgb * 12.92, vec3( lessThanEqual( value.rgb, vec3( 0.0031308 ) ) ) ), value.a );
}`,BT=`#ifdef USE_ENVMAP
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
#endif`,zT=`#ifdef USE_ENVMAP
	uniform float envMapIntensity;
	uniform mat3 envMapRotation;
	uniform samplerCube envMap;
	#ifdef ENVMAP_TYPE_PMREM
		float roughnessToMip( const in float roughness ) {
			float r = clamp( roughness, 0.0, 1.0 );
			return ENVMAP_MAX_LOD * r * ( 2.0 - r );
		}
	#endif
#endif`,GT=`#ifdef USE_ENVMAP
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
#endif`,HT=`#ifdef USE_ENVMAP
	#if defined( USE_BUMPMAP ) || defined( USE_NORMALMAP ) || defined( PHONG ) || defined( LAMBERT )
		#define ENV_WORLDPOS
	#endif
	#ifdef ENV_WORLDPOS
		
		varying vec3 vWorldPosition;
	#else
		varying vec3 vReflect;
		uniform float refractionRatio;
	#endif
#endif`,VT=`#ifdef USE_ENVMAP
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
#endif`,WT=`#ifdef USE_FOG
	vFogDepth = - mvPosition.z;
#endif`,$T=`#ifdef USE_FOG
	varying float vFogDepth;
#endif`,XT=`#ifdef USE_FOG
	#ifdef FOG_EXP2
		float fogFactor = 1.0 - exp( - fogDensity * fogDensity * vFogDepth * vFogDepth );
	#else
		float fogFactor = smoothstep( fogNear, fogFar, vFogDepth );
	#endif
	gl_FragColor.rgb = mix( gl_FragColor.rgb, fogColor, fogFactor );
#endif`,qT=`#ifdef USE_FOG
	uniform vec3 fogColor;
	varying float vFogDepth;
	#ifdef FOG_EXP2
		uniform float fogDensity;
	#else
		uniform float fogNear;
		uniform float fogFar;
	#endif
#endif`,YT=`#ifdef USE_GRADIENTMAP
	uniform sampler2D gradientMap;
#endif
vec3 getGradientIrradiance( vec3 normal, vec3 lightDirection ) {
	float dotNL = dot( normal, lightDirection );
	vec2 coord = vec2( dotNL * 0.5 + 0.5, 0.0 );
	#ifdef USE_GRADIENTMAP
		return vec3( texture2D( gradientMap, coord ).r );
	#else
		vec2 fw = fwidth( coord ) * 0.5;
		return mix( vec3( 0.7 ), vec3( 1.0 ), smoothstep( 0.7 - fw.x, 0.7 + fw.x, coord.x ) );
	#endif
}`,ZT=`#ifdef USE_LIGHTMAP
	uniform sampler2D lightMap;
	uniform float lightMapIntensity;
#endif`,KT=`LambertMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularStrength = specularStrength;`,JT=`varying vec3 vViewPosition;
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
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Lambert`,jT=`uniform bool receiveShadow;
uniform vec3 ambientLightColor;
#if defined( USE_LIGHT_PROBES )
	uniform vec3 lightProbe[ 9 ];
#endif
vec3 shGetIrradianceAt( in vec3 normal, in vec3 shCoefficients[ 9 ] ) {
	float x = normal.x, y = normal.y, z = normal.z;
	vec3 result = shCoefficients[ 0 ] * 0.886227;
	result += shCoefficients[ 1 ] * 2.0 * 0.511664 * y;
	result += shCoefficients[ 2 ] * 2.0 * 0.511664 * z;
	result += shCoefficients[ 3 ] * 2.0 * 0.511664 * x;
	result += shCoefficients[ 4 ] * 2.0 * 0.429043 * x * y;
	result += shCoefficients[ 5 ] * 2.0 * 0.429043 * y * z;
	result += shCoefficients[ 6 ] * ( 0.743125 * z * z - 0.247708 );
	result += shCoefficients[ 7 ] * 2.0 * 0.429043 * x * z;
	result += shCoefficients[ 8 ] * 0.429043 * ( x * x - y * y );
	return result;
}
vec3 getLightProbeIrradiance( const in vec3 lightProbe[ 9 ], const in vec3 normal ) {
	vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
	vec3 irradiance = shGetIrradianceAt( worldNormal, lightProbe );
	return irradiance;
}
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
#endif
#include <lightprobes_pars_fragment>`,QT=`#ifdef USE_ENVMAP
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
				vec3 bentNormal = cross( bitangent, viewDir );
				bentNormal = normalize( cross( bentNormal, bitangent ) );
				bentNormal = normalize( mix( bentNormal, normal, pow2( pow2( 1.0 - anisotropy * ( 1.0 - roughness ) ) ) ) );
				return getIBLRadiance( viewDir, bentNormal, roughness );
			#else
				return vec3( 0.0 );
			#endif
		}
		#ifdef USE_RETROREFLECTION
			vec3 getIBLAnisotropyRetroRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
				#ifdef ENVMAP_TYPE_PMREM
					vec3 bentNormal = cross( bitangent, viewDir );
					bentNormal = normalize( cross( bentNormal, bitangent ) );
					bentNormal = normalize( mix( bentNormal, normal, pow2( pow2( 1.0 - anisotropy * ( 1.0 - roughness ) ) ) ) );
					return getIBLRetroRadiance( viewDir, bentNormal, roughness );
				#else
					return vec3( 0.0 );
				#endif
			}
		#endif
	#endif
#endif`,tE=`ToonMaterial material;
material.diffuseColor = diffuseColor.rgb;`,eE=`varying vec3 vViewPosition;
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
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Toon`,nE=`BlinnPhongMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularColor = specular;
material.specularShininess = shininess;
material.specularStrength = specularStrength;`,iE=`varying vec3 vViewPosition;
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
#define RE_IndirectDiffuse		RE_IndirectDiffuse_BlinnPhong`,sE=`PhysicalMaterial material;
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
#endif`,rE=`uniform sampler2D dfgLUT;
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
	vec2 fab = texture2D( dfgLUT, vec2( roughness, dotNV ) ).rg;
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
		vec4 t1 = texture2D( ltc_1, uv );
		vec4 t2 = texture2D( ltc_2, uv );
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
			vec4 t1Clearcoat = texture2D( ltc_1, uvClearcoat );
			vec4 t2Clearcoat = texture2D( ltc_2, uvClearcoat );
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
void RE_IndirectSpecular_Physical( const in vec3 radiance, const in vec3 irradiance, const in vec3 clearcoatRadiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight) {
	#ifdef USE_CLEARCOAT
		clearcoatSpecularIndirect += clearcoatRadiance * EnvironmentBRDF( geometryClearcoatNormal, geometryViewDir, material.clearcoatF0, material.clearcoatF90, material.clearcoatRoughness );
	#endif
	#ifdef USE_SHEEN
		sheenSpecularIndirect += irradiance * material.sheenColor * IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness ) * RECIPROCAL_PI;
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
	vec3 totalScatteringDielectric = singleScatteringDielectric + multiScatteringDielectric;
	#ifdef USE_DIFFUSE_ROUGHNESS
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		vec3 diffuse = EON_DirectionalAlbedo( material.diffuseColor, material.diffuseRoughness, dotNV ) * ( 1.0 - material.metalness ) * ( 1.0 - totalScatteringDielectric );
	#else
		vec3 diffuse = material.diffuseContribution * ( 1.0 - totalScatteringDielectric );
	#endif
	vec3 cosineWeightedIrradiance = irradiance * RECIPROCAL_PI;
	vec3 indirectSpecular = radiance * singleScattering;
	indirectSpecular += multiScattering * cosineWeightedIrradiance;
	vec3 indirectDiffuse = diffuse * cosineWeightedIrradiance;
	#ifdef USE_SHEEN
		float sheenAlbedo = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * sheenAlbedo;
		indirectSpecular *= sheenEnergyComp;
		indirectDiffuse *= sheenEnergyComp;
	#endif
	reflectedLight.indirectSpecular += indirectSpecular;
	reflectedLight.indirectDiffuse += indirectDiffuse;
}
#define RE_Direct				RE_Direct_Physical
#define RE_Direct_RectArea		RE_Direct_RectArea_Physical
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Physical
#define RE_IndirectSpecular		RE_IndirectSpecular_Physical
float computeSpecularOcclusion( const in float dotNV, const in float ambientOcclusion, const in float roughness ) {
	return saturate( pow( dotNV + ambientOcclusion, exp2( - 16.0 * roughness - 1.0 ) ) - 1.0 + ambientOcclusion );
}`,oE=`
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
	material.dfg = texture2D( dfgLUT, vec2( material.roughness, dotNVms ) ).rg;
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
	vec3 iblIrradiance = vec3( 0.0 );
	vec3 irradiance = getAmbientLightIrradiance( ambientLightColor );
	#if defined( USE_LIGHT_PROBES )
		irradiance += getLightProbeIrradiance( lightProbe, geometryNormal );
	#endif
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
			if ( probeGrid == UNROLLED_LOOP_INDEX ) irradiance += getLightProbeGridIrradiance( probesSH[ i ], probesMin[ i ], probesMax[ i ], probesResolution[ i ], probeWorldPos, probeWorldNormal );
		}
		#pragma unroll_loop_end
	#endif
#endif
#if defined( RE_IndirectSpecular )
	vec3 radiance = vec3( 0.0 );
	vec3 clearcoatRadiance = vec3( 0.0 );
#endif`,aE=`#if defined( RE_IndirectDiffuse )
	#ifdef USE_LIGHTMAP
		vec4 lightMapTexel = texture2D( lightMap, vLightMapUv );
		vec3 lightMapIrradiance = lightMapTexel.rgb * lightMapIntensity;
		irradiance += lightMapIrradiance;
	#endif
	#if defined( USE_ENVMAP ) && defined( ENVMAP_TYPE_PMREM )
		#if defined( STANDARD ) || defined( LAMBERT ) || defined( PHONG )
			iblIrradiance += getIBLIrradiance( geometryNormal );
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
#endif`,lE=`#if defined( RE_IndirectDiffuse )
	#if defined( LAMBERT ) || defined( PHONG )
		irradiance += iblIrradiance;
	#endif
	RE_IndirectDiffuse( irradiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif
#if defined( RE_IndirectSpecular )
	RE_IndirectSpecular( radiance, iblIrradiance, clearcoatRadiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif`,cE=`#if NUM_LIGHT_PROBE_GRIDS > 0
uniform highp sampler3D probesSH[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMin[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMax[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesResolution[ NUM_LIGHT_PROBE_GRIDS ];
bool isInsideLightProbeGrid( vec3 worldPos, vec3 worldNormal, vec3 probesMin, vec3 probesMax, vec3 probesResolution ) {
	vec3 spacing = ( probesMax - probesMin ) / probesResolution;
	vec3 samplePos = worldPos + worldNormal * spacing * 0.5;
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
	vec4 s0 = texture( probesSH, vec3( uvw.xy, ( uvZBase                       ) / atlasDepth ) );
	vec4 s1 = texture( probesSH, vec3( uvw.xy, ( uvZBase +       paddedSlices   ) / atlasDepth ) );
	vec4 s2 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 2.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s3 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 3.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s4 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 4.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s5 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 5.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s6 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 6.0 * paddedSlices   ) / atlasDepth ) );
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
#endif`,hE=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	gl_FragDepth = vIsPerspective == 0.0 ? gl_FragCoord.z : log2( vFragDepth ) * logDepthBufFC * 0.5;
#endif`,uE=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	uniform float logDepthBufFC;
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,dE=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,fE=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	vFragDepth = 1.0 + gl_Position.w;
	vIsPerspective = float( isPerspectiveMatrix( projectionMatrix ) );
#endif`,pE=`#ifdef USE_MAP
	vec4 sampledDiffuseColor = texture2D( map, vMapUv );
	#ifdef DECODE_VIDEO_TEXTURE
		sampledDiffuseColor = sRGBTransferEOTF( sampledDiffuseColor );
	#endif
	diffuseColor *= sampledDiffuseColor;
#endif`,mE=`#ifdef USE_MAP
	uniform sampler2D map;
#endif`,gE=`#if defined( USE_MAP ) || defined( USE_ALPHAMAP )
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
#endif`,yE=`#if defined( USE_POINTS_UV )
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
#endif`,_E=`float metalnessFactor = metalness;
#ifdef USE_METALNESSMAP
	vec4 texelMetalness = texture2D( metalnessMap, vMetalnessMapUv );
	metalnessFactor *= texelMetalness.b;
#endif`,xE=`#ifdef USE_METALNESSMAP
	uniform sampler2D metalnessMap;
#endif`,vE=`#ifdef USE_INSTANCING_MORPH
	float morphTargetInfluences[ MORPHTARGETS_COUNT ];
	float morphTargetBaseInfluence = texelFetch( morphTexture, ivec2( 0, gl_InstanceID ), 0 ).r;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		morphTargetInfluences[i] =  texelFetch( morphTexture, ivec2( i + 1, gl_InstanceID ), 0 ).r;
	}
#endif`,bE=`#if defined( USE_MORPHCOLORS )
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
#endif`,SE=`#ifdef USE_MORPHNORMALS
	objectNormal *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) objectNormal += getMorph( gl_VertexID, i, 1 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,ME=`#ifdef USE_MORPHTARGETS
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
#endif`,wE=`#ifdef USE_MORPHTARGETS
	transformed *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) transformed += getMorph( gl_VertexID, i, 0 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,TE=`float faceDirection = gl_FrontFacing ? 1.0 : - 1.0;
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
vec3 nonPerturbedNormal = normal;`,EE=`#ifdef USE_NORMALMAP_OBJECTSPACE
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
#endif`,AE=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,CE=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,RE=`#ifndef FLAT_SHADED
	vNormal = normalize( transformedNormal );
	#ifdef USE_TANGENT
		vTangent = normalize( transformedTangent );
		vBitangent = normalize( cross( vNormal, vTangent ) * tangent.w );
		#ifdef FLIP_SIDED
			vBitangent = - vBitangent;
		#endif
	#endif
#endif`,PE=`#ifdef USE_NORMALMAP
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
#endif`,IE=`#ifdef USE_CLEARCOAT
	vec3 clearcoatNormal = nonPerturbedNormal;
#endif`,LE=`#ifdef USE_CLEARCOAT_NORMALMAP
	vec3 clearcoatMapN = texture2D( clearcoatNormalMap, vClearcoatNormalMapUv ).xyz * 2.0 - 1.0;
	clearcoatMapN.xy *= clearcoatNormalScale;
	clearcoatNormal = normalize( tbn2 * clearcoatMapN );
#endif`,DE=`#ifdef USE_CLEARCOATMAP
	uniform sampler2D clearcoatMap;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	uniform sampler2D clearcoatNormalMap;
	uniform vec2 clearcoatNormalScale;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	uniform sampler2D clearcoatRoughnessMap;
#endif`,NE=`#ifdef USE_IRIDESCENCEMAP
	uniform sampler2D iridescenceMap;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	uniform sampler2D iridescenceThicknessMap;
#endif`,kE=`#ifdef OPAQUE
diffuseColor.a = 1.0;
#endif
#ifdef USE_TRANSMISSION
diffuseColor.a *= material.transmissionAlpha;
#endif
gl_FragColor = vec4( outgoingLight, diffuseColor.a );`,OE=`vec3 packNormalToRGB( const in vec3 normal ) {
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
}`,UE=`#ifdef PREMULTIPLIED_ALPHA
	gl_FragColor.rgb *= gl_FragColor.a;
#endif`,FE=`vec4 mvPosition = vec4( transformed, 1.0 );
#ifdef USE_BATCHING
	mvPosition = batchingMatrix * mvPosition;
#endif
#ifdef USE_INSTANCING
	mvPosition = instanceMatrix * mvPosition;
#endif
mvPosition = modelViewMatrix * mvPosition;
gl_Position = projectionMatrix * mvPosition;`,BE=`#ifdef DITHERING
	gl_FragColor.rgb = dithering( gl_FragColor.rgb );
#endif`,zE=`#ifdef DITHERING
	vec3 dithering( vec3 color ) {
		float grid_position = rand( gl_FragCoord.xy );
		vec3 dither_shift_RGB = vec3( 0.25 / 255.0, -0.25 / 255.0, 0.25 / 255.0 );
		dither_shift_RGB = mix( 2.0 * dither_shift_RGB, -2.0 * dither_shift_RGB, grid_position );
		return color + dither_shift_RGB;
	}
#endif`,GE=`float roughnessFactor = roughness;
#ifdef USE_ROUGHNESSMAP
	vec4 texelRoughness = texture2D( roughnessMap, vRoughnessMapUv );
	roughnessFactor *= texelRoughness.g;
#endif`,HE=`#ifdef USE_ROUGHNESSMAP
	uniform sampler2D roughnessMap;
#endif`,VE=`#if NUM_SPOT_LIGHT_COORDS > 0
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
				vec2 distribution = texture2D( shadowMap, shadowCoord.xy ).rg;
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
				float depth = texture2D( shadowMap, shadowCoord.xy ).r;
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
			float depth = textureCube( shadowMap, bd3D ).r;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				depth = 1.0 - depth;
			#endif
			shadow = step( dp, depth );
		}
		return mix( 1.0, shadow, shadowIntensity );
	}
	#endif
	#endif
#endif`,WE=`#if NUM_SPOT_LIGHT_COORDS > 0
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
#endif`,$E=`#if ( defined( USE_SHADOWMAP ) && ( NUM_DIR_LIGHT_SHADOWS > 0 || NUM_SUN_LIGHT_SHADOWS > 0 || NUM_POINT_LIGHT_SHADOWS > 0 ) ) || ( NUM_SPOT_LIGHT_COORDS > 0 )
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
#endif`,XE=`float getShadowMask() {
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
}`,qE=`#ifdef USE_SKINNING
	mat4 boneMatX = getBoneMatrix( skinIndex.x );
	mat4 boneMatY = getBoneMatrix( skinIndex.y );
	mat4 boneMatZ = getBoneMatrix( skinIndex.z );
	mat4 boneMatW = getBoneMatrix( skinIndex.w );
#endif`,YE=`#ifdef USE_SKINNING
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
#endif`,ZE=`#ifdef USE_SKINNING
	vec4 skinVertex = bindMatrix * vec4( transformed, 1.0 );
	vec4 skinned = vec4( 0.0 );
	skinned += boneMatX * skinVertex * skinWeight.x;
	skinned += boneMatY * skinVertex * skinWeight.y;
	skinned += boneMatZ * skinVertex * skinWeight.z;
	skinned += boneMatW * skinVertex * skinWeight.w;
	transformed = ( bindMatrixInverse * skinned ).xyz;
#endif`,KE=`#ifdef USE_SKINNING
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
#endif`,JE=`float specularStrength;
#ifdef USE_SPECULARMAP
	vec4 texelSpecular = texture2D( specularMap, vSpecularMapUv );
	specularStrength = texelSpecular.r;
#else
	specularStrength = 1.0;
#endif`,jE=`#ifdef USE_SPECULARMAP
	uniform sampler2D specularMap;
#endif`,QE=`#if defined( TONE_MAPPING )
	gl_FragColor.rgb = toneMapping( gl_FragColor.rgb );
#endif`,tA=`#ifndef saturate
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
vec3 CustomToneMapping( vec3 color ) { return color; }`,eA=`#ifdef USE_TRANSMISSION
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
#endif`,nA=`#ifdef USE_TRANSMISSION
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
#endif`,iA=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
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
#endif`,sA=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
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
#endif`,rA=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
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
#endif`,oA=`#if defined( USE_ENVMAP ) || defined( DISTANCE ) || defined ( USE_SHADOWMAP ) || defined ( USE_TRANSMISSION ) || NUM_SPOT_LIGHT_COORDS > 0
	vec4 worldPosition = vec4( transformed, 1.0 );
	#ifdef USE_BATCHING
		worldPosition = batchingMatrix * worldPosition;
	#endif
	#ifdef USE_INSTANCING
		worldPosition = instanceMatrix * worldPosition;
	#endif
	worldPosition = modelMatrix * worldPosition;
#endif`,aA=`varying vec2 vUv;
uniform mat3 uvTransform;
void main() {
	vUv = ( uvTransform * vec3( uv, 1 ) ).xy;
	gl_Position = vec4( position.xy, 1.0, 1.0 );
}`,lA=`uniform sampler2D t2D;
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
}`,cA=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,hA=`uniform float backgroundBlurriness;
uniform float backgroundIntensity;
uniform mat3 backgroundRotation;
varying vec3 vWorldDirection;
#include <envmap_common_pars_fragment>
void main() {
	#ifdef ENVMAP_TYPE_PMREM
		vec4 texColor = textureLod( envMap, backgroundRotation * vWorldDirection, roughnessToMip( backgroundBlurriness ) );
	#else
		vec4 texColor = textureCube( envMap, backgroundRotation * vWorldDirection );
	#endif
	texColor.rgb *= backgroundIntensity;
	gl_FragColor = texColor;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,uA=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,dA=`uniform samplerCube tCube;
uniform float tFlip;
uniform float opacity;
varying vec3 vWorldDirection;
void main() {
	vec4 texColor = textureCube( tCube, vec3( tFlip * vWorldDirection.x, vWorldDirection.yz ) );
	gl_FragColor = texColor;
	gl_FragColor.a *= opacity;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,fA=`#include <common>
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
}`,pA=`#if DEPTH_PACKING == 3200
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
}`,mA=`#define DISTANCE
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
}`,gA=`#define DISTANCE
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
}`,yA=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
}`,_A=`uniform sampler2D tEquirect;
varying vec3 vWorldDirection;
#include <common>
void main() {
	vec3 direction = normalize( vWorldDirection );
	vec2 sampleUV = equirectUv( direction );
	gl_FragColor = texture2D( tEquirect, sampleUV );
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,xA=`uniform float scale;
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
}`,vA=`uniform vec3 diffuse;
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
}`,bA=`#include <common>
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
}`,SA=`uniform vec3 diffuse;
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
}`,MA=`#define LAMBERT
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
}`,wA=`#define LAMBERT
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
}`,TA=`#define MATCAP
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
}`,EA=`#define MATCAP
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
}`,AA=`#define NORMAL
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
}`,CA=`#define NORMAL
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
}`,RA=`#define PHONG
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
}`,PA=`#define PHONG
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
}`,IA=`#define STANDARD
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
}`,LA=`#define STANDARD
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
}`,DA=`#define TOON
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
}`,NA=`#define TOON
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
}`,kA=`uniform float size;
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
}`,OA=`uniform vec3 diffuse;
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
}`,UA=`#include <common>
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
}`,FA=`uniform vec3 color;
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
}`,BA=`uniform float rotation;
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
}`,zA=`uniform vec3 diffuse;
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
}`,Se={alphahash_fragment:lT,alphahash_pars_fragment:cT,alphamap_fragment:hT,alphamap_pars_fragment:uT,alphatest_fragment:dT,alphatest_pars_fragment:fT,aomap_fragment:pT,aomap_pars_fragment:mT,batching_pars_vertex:gT,batching_vertex:yT,begin_vertex:_T,beginnormal_vertex:xT,bsdfs:vT,iridescence_fragment:bT,bumpmap_pars_fragment:ST,clipping_planes_fragment:MT,clipping_planes_pars_fragment:wT,clipping_planes_pars_vertex:TT,clipping_planes_vertex:ET,color_fragment:AT,color_pars_fragment:CT,color_pars_vertex:RT,color_vertex:PT,common:IT,defaultnormal_vertex:LT,displacementmap_pars_vertex:DT,displacementmap_vertex:NT,emissivemap_fragment:kT,emissivemap_pars_fragment:OT,colorspace_fragment:UT,colorspace_pars_fragment:FT,envmap_fragment:BT,envmap_common_pars_fragment:zT,envmap_pars_fragment:GT,envmap_pars_vertex:HT,envmap_physical_pars_fragment:QT,envmap_vertex:VT,fog_vertex:WT,fog_pars_vertex:$T,fog_fragment:XT,fog_pars_fragment:qT,gradientmap_pars_fragment:YT,lightmap_pars_fragment:ZT,lights_lambert_fragment:KT,lights_lambert_pars_fragment:JT,lights_pars_begin:jT,lights_toon_fragment:tE,lights_toon_pars_fragment:eE,lights_phong_fragment:nE,lights_phong_pars_fragment:iE,lights_physical_fragment:sE,lights_physical_pars_fragment:rE,lights_fragment_begin:oE,lights_fragment_maps:aE,lights_fragment_end:lE,lightprobes_pars_fragment:cE,logdepthbuf_fragment:hE,logdepthbuf_pars_fragment:uE,logdepthbuf_pars_vertex:dE,logdepthbuf_vertex:fE,map_fragment:pE,map_pars_fragment:mE,map_particle_fragment:gE,map_particle_pars_fragment:yE,metalnessmap_fragment:_E,metalnessmap_pars_fragment:xE,morphinstance_vertex:vE,morphcolor_vertex:bE,morphnormal_vertex:SE,morphtarget_pars_vertex:ME,morphtarget_vertex:wE,normal_fragment_begin:TE,normal_fragment_maps:EE,normal_pars_fragment:AE,normal_pars_vertex:CE,normal_vertex:RE,normalmap_pars_fragment:PE,clearcoat_normal_fragment_begin:IE,clearcoat_normal_fragment_maps:LE,clearcoat_pars_fragment:DE,iridescence_pars_fragment:NE,opaque_fragment:kE,packing:OE,premultiplied_alpha_fragment:UE,project_vertex:FE,dithering_fragment:BE,dithering_pars_fragment:zE,roughnessmap_fragment:GE,roughnessmap_pars_fragment:HE,shadowmap_pars_fragment:VE,shadowmap_pars_vertex:WE,shadowmap_vertex:$E,shadowmask_pars_fragment:XE,skinbase_vertex:qE,skinning_pars_vertex:YE,skinning_vertex:ZE,skinnormal_vertex:KE,specularmap_fragment:JE,specularmap_pars_fragment:jE,tonemapping_fragment:QE,tonemapping_pars_fragment:tA,transmission_fragment:eA,transmission_pars_fragment:nA,uv_pars_fragment:iA,uv_pars_vertex:sA,uv_vertex:rA,worldpos_vertex:oA,background_vert:aA,background_frag:lA,backgroundCube_vert:cA,backgroundCube_frag:hA,cube_vert:uA,cube_frag:dA,depth_vert:fA,depth_frag:pA,distance_vert:mA,distance_frag:gA,equirect_vert:yA,equirect_frag:_A,linedashed_vert:xA,linedashed_frag:vA,meshbasic_vert:bA,meshbasic_frag:SA,meshlambert_vert:MA,meshlambert_frag:wA,meshmatcap_vert:TA,meshmatcap_frag:EA,meshnormal_vert:AA,meshnormal_frag:CA,meshphong_vert:RA,meshphong_frag:PA,meshphysical_vert:IA,meshphysical_frag:LA,meshtoon_vert:DA,meshtoon_frag:NA,points_vert:kA,points_frag:OA,shadow_vert:UA,shadow_frag:FA,sprite_vert:BA,sprite_frag:zA},Ut={common:{diffuse:{value:new Re(16777215)},opacity:{value:1},map:{value:null},mapTransform:{value:new fe},alphaMap:{value:null},alphaMapTransform:{value:new fe},alphaTest:{value:0}},specularmap:{specularMap:{value:null},specularMapTransform:{value:new fe}},envmap:{envMap:{value:null},envMapRotation:{value:new fe},reflectivity:{value:1},ior:{value:1.5},refractionRatio:{value:.98},dfgLUT:{value:null}},aomap:{aoMap:{value:null},aoMapIntensity:{value:1},aoMapTransform:{value:new fe}},lightmap:{lightMap:{value:null},lightMapIntensity:{value:1},lightMapTransform:{value:new fe}},bumpmap:{bumpMap:{value:null},bumpMapTransform:{value:new fe},bumpScale:{value:1}},normalmap:{normalMap:{value:null},normalMapTransform:{value:new fe},normalScale:{value:new gt(1,1)}},displacementmap:{displacementMap:{value:null},displacementMapTransform:{value:new fe},displacementScale:{value:1},displacementBias:{value:0}},emissivemap:{emissiveMap:{value:null},emissiveMapTransform:{value:new fe}},metalnessmap:{metalnessMap:{value:null},metalnessMapTransform:{value:new fe}},roughnessmap:{roughnessMap:{value:null},roughnessMapTransform:{value:new fe}},gradientmap:{gradientMap:{value:null}},fog:{fogDensity:{value:25e-5},fogNear:{value:1},fogFar:{value:2e3},fogColor:{value:new Re(16777215)}},lights:{ambientLightColor:{value:[]},lightProbe:{value:[]},sunLights:{value:[],properties:{direction:{},color:{}}},sunLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},sunShadowMatrix:{value:[]},sunShadowCascade:{value:[]},directionalLights:{value:[],properties:{direction:{},color:{}}},directionalLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},directionalShadowMatrix:{value:[]},spotLights:{value:[],properties:{color:{},position:{},direction:{},distance:{},coneCos:{},penumbraCos:{},decay:{}}},spotLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},spotLightMap:{value:[]},spotLightMatrix:{value:[]},pointLights:{value:[],properties:{color:{},position:{},decay:{},distance:{}}},pointLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{},shadowCameraNear:{},shadowCameraFar:{}}},pointShadowMatrix:{value:[]},hemisphereLights:{value:[],properties:{direction:{},skyColor:{},groundColor:{}}},rectAreaLights:{value:[],properties:{color:{},position:{},width:{},height:{}}},ltc_1:{value:null},ltc_2:{value:null},probesSH:{value:[]},probesMin:{value:[]},probesMax:{value:[]},probesResolution:{value:[]}},points:{diffuse:{value:new Re(16777215)},opacity:{value:1},size:{value:1},scale:{value:1},map:{value:null},alphaMap:{value:null},alphaMapTransform:{value:new fe},alphaTest:{value:0},uvTransform:{value:new fe}},sprite:{diffuse:{value:new Re(16777215)},opacity:{value:1},center:{value:new gt(.5,.5)},rotation:{value:0},map:{value:null},mapTransform:{value:new fe},alphaMap:{value:null},alphaMapTransform:{value:new fe},alphaTest:{value:0}}},gs={basic:{uniforms:Xn([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.fog]),vertexShader:Se.meshbasic_vert,fragmentShader:Se.meshbasic_frag},lambert:{uniforms:Xn([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,Ut.lights,{emissive:{value:new Re(0)},envMapIntensity:{value:1}}]),vertexShader:Se.meshlambert_vert,fragmentShader:Se.meshlambert_frag},phong:{uniforms:Xn([Ut.common,Ut.specularmap,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,Ut.lights,{emissive:{value:new Re(0)},specular:{value:new Re(1118481)},shininess:{value:30},envMapIntensity:{value:1}}]),vertexShader:Se.meshphong_vert,fragmentShader:Se.meshphong_frag},standard:{uniforms:Xn([Ut.common,Ut.envmap,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.roughnessmap,Ut.metalnessmap,Ut.fog,Ut.lights,{emissive:{value:new Re(0)},roughness:{value:1},metalness:{value:0},envMapIntensity:{value:1}}]),vertexShader:Se.meshphysical_vert,fragmentShader:Se.meshphysical_frag},toon:{uniforms:Xn([Ut.common,Ut.aomap,Ut.lightmap,Ut.emissivemap,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.gradientmap,Ut.fog,Ut.lights,{emissive:{value:new Re(0)}}]),vertexShader:Se.meshtoon_vert,fragmentShader:Se.meshtoon_frag},matcap:{uniforms:Xn([Ut.common,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,Ut.fog,{matcap:{value:null}}]),vertexShader:Se.meshmatcap_vert,fragmentShader:Se.meshmatcap_frag},points:{uniforms:Xn([Ut.points,Ut.fog]),vertexShader:Se.points_vert,fragmentShader:Se.points_frag},dashed:{uniforms:Xn([Ut.common,Ut.fog,{scale:{value:1},dashSize:{value:1},totalSize:{value:2}}]),vertexShader:Se.linedashed_vert,fragmentShader:Se.linedashed_frag},depth:{uniforms:Xn([Ut.common,Ut.displacementmap]),vertexShader:Se.depth_vert,fragmentShader:Se.depth_frag},normal:{uniforms:Xn([Ut.common,Ut.bumpmap,Ut.normalmap,Ut.displacementmap,{opacity:{value:1}}]),vertexShader:Se.meshnormal_vert,fragmentShader:Se.meshnormal_frag},sprite:{uniforms:Xn([Ut.sprite,Ut.fog]),vertexShader:Se.sprite_vert,fragmentShader:Se.sprite_frag},background:{uniforms:{uvTransform:{value:new fe},t2D:{value:null},backgroundIntensity:{value:1}},vertexShader:Se.background_vert,fragmentShader:Se.background_frag},backgroundCube:{uniforms:{envMap:{value:null},backgroundBlurriness:{value:0},backgroundIntensity:{value:1},backgroundRotation:{value:new fe}},vertexShader:Se.backgroundCube_vert,fragmentShader:Se.backgroundCube_frag},cube:{uniforms:{tCube:{value:null},tFlip:{value:-1},opacity:{value:1}},vertexShader:Se.cube_vert,fragmentShader:Se.cube_frag},equirect:{uniforms:{tEquirect:{value:null}},vertexShader:Se.equirect_vert,fragmentShader:Se.equirect_frag},distance:{uniforms:Xn([Ut.common,Ut.displacementmap,{referencePosition:{value:new z},nearDistance:{value:1},farDistance:{value:1e3}}]),vertexShader:Se.distance_vert,fragmentShader:Se.distance_frag},shadow:{uniforms:Xn([Ut.lights,Ut.fog,{color:{value:new Re(0)},opacity:{value:1}}]),vertexShader:Se.shadow_vert,fragmentShader:Se.shadow_frag}};gs.physical={uniforms:Xn([gs.standard.uniforms,{clearcoat:{value:0},clearcoatMap:{value:null},clearcoatMapTransform:{value:new fe},clearcoatNormalMap:{value:null},clearcoatNormalMapTransform:{value:new fe},clearcoatNormalScale:{value:new gt(1,1)},clearcoatRoughness:{value:0},clearcoatRoughnessMap:{value:null},clearcoatRoughnessMapTransform:{value:new fe},diffuseRoughness:{value:0},diffuseRoughnessMap:{value:null},diffuseRoughnessMapTransform:{value:new fe},dispersion:{value:0},retroreflectivity:{value:0},iridescence:{value:0},iridescenceMap:{value:null},iridescenceMapTransform:{value:new fe},iridescenceIOR:{value:1.3},iridescenceThicknessMinimum:{value:100},iridescenceThicknessMaximum:{value:400},iridescenceThicknessMap:{value:null},iridescenceThicknessMapTransform:{value:new fe},sheen:{value:0},sheenColor:{value:new Re(0)},sheenColorMap:{value:null},sheenColorMapTransform:{value:new fe},sheenRoughness:{value:1},sheenRoughnessMap:{value:null},sheenRoughnessMapTransform:{value:new fe},transmission:{value:0},transmissionMap:{value:null},transmissionMapTransform:{value:new fe},transmissionSamplerSize:{value:new gt},transmissionSamplerMap:{value:null},thickness:{value:0},thicknessMap:{value:null},thicknessMapTransform:{value:new fe},attenuationDistance:{value:0},attenuationColor:{value:new Re(0)},specularColor:{value:new Re(1,1,1)},specularColorMap:{value:null},specularColorMapTransform:{value:new fe},specularIntensity:{value:1},specularIntensityMap:{value:null},specularIntensityMapTransform:{value:new fe},anisotropyVector:{value:new gt},anisotropyMap:{value:null},anisotropyMapTransform:{value:new fe}}]),vertexShader:Se.meshphysical_vert,fragmentShader:Se.meshphysical_frag};var _d={r:0,b:0,g:0},GA=new Ze,zx=new fe;zx.set(-1,0,0,0,1,0,0,0,1);function HA(i,t,e,n,s,r){let o=new Re(0),a=s===!0?0:1,l,c,h=null,u=0,d=null;function f(b){let T=b.isScene===!0?b.background:null;if(T&&T.isTexture){let x=b.backgroundBlurriness>0;T=t.get(T,x)}return T}function p(b){let T=!1,x=f(b);x===null?m(o,a):x&&x.isColor&&(m(x,1),T=!0);let C=i.xr.getEnvironmentBlendMode();C==="additive"?e.buffers.color.setClear(0,0,0,1,r):C==="alpha-blend"&&e.buffers.color.setClear(0,0,0,0,r),(i.autoClear||T)&&(e.buffers.depth.setTest(!0),e.buffers.depth.setMask(!0),e.buffers.color.setMask(!0),i.clear(i.autoClearColor,i.autoClearDepth,i.autoClearStencil))}function y(b,T){let x=f(T);x&&x.isCubeTexture?(c===void 0&&(c=new An(new mr(1,1,1),new si({name:"BackgroundCubeMaterial",uniforms:Kr(gs.backgroundCube.uniforms),vertexShader:gs.backgroundCube.vertexShader,fragmentShader:gs.backgroundCube.fragmentShader,side:ni,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),c.geometry.deleteAttribute("normal"),c.geometry.deleteAttribute("uv"),c.onBeforeRender=function(C,A,_){this.matrixWorld.copyPosition(_.matrixWorld)},Object.defineProperty(c.material,"envMap",{get:function(){return this.uniforms.envMap.value}}),n.update(c)),c.material.uniforms.envMap.value=x,c.material.uniforms.backgroundBlurriness.value=T.backgroundBlurriness,c.material.uniforms.backgroundIntensity.value=T.backgroundIntensity,c.material.uniforms.backgroundRotation.value.setFromMatrix4(GA.makeRotationFromEuler(T.backgroundRotation)).transpose(),x.isRenderTargetTexture===!1&&c.material.uniforms.backgroundRotation.value.premultiply(zx),c.material.toneMapped=Te.getTransfer(x.colorSpace)!==Be,(h!==x||u!==x.version||d!==i.toneMapping)&&(c.material.needsUpdate=!0,h=x,u=x.version,d=i.toneMapping),c.layers.enableAll(),b.unshift(c,c.geometry,c.material,0,0,null)):x&&x.isTexture&&(l===void 0&&(l=new An(new Yi(2,2),new si({name:"BackgroundMaterial",uniforms:Kr(gs.background.uniforms),vertexShader:gs.background.vertexShader,fragmentShader:gs.background.fragmentShader,side:xr,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),l.geometry.deleteAttribute("normal"),Object.defineProperty(l.material,"map",{get:function(){return this.uniforms.t2D.value}}),n.update(l)),l.material.uniforms.t2D.value=x,l.material.uniforms.backgroundIntensity.value=T.backgroundIntensity,l.material.toneMapped=Te.getTransfer(x.colorSpace)!==Be,x.matrixAutoUpdate===!0&&x.updateMatrix(),l.material.uniforms.uvTransform.value.copy(x.matrix),(h!==x||u!==x.version||d!==i.toneMapping)&&(l.material.needsUpdate=!0,h=x,u=x.version,d=i.toneMapping),l.layers.enableAll(),b.unshift(l,l.geometry,l.material,0,0,null))}function m(b,T){b.getRGB(_d,Em(i)),e.buffers.color.setClear(_d.r,_d.g,_d.b,T,r)}function g(){c!==void 0&&(c.geometry.dispose(),c.material.dispose(),c=void 0),l!==void 0&&(l.geometry.dispose(),l.material.dispose(),l=void 0)}return{getClearColor:function(){return o},setClearColor:function(b,T=1){o.set(b),a=T,m(o,a)},getClearAlpha:function(){return a},setClearAlpha:function(b){a=b,m(o,a)},render:p,addToRenderList:y,dispose:g}}function VA(i,t){let e=i.getParameter(i.MAX_VERTEX_ATTRIBS),n={},s=d(null),r=s,o=!1;function a(I,V,$,D,H){let q=!1,G=u(I,D,$,V);r!==G&&(r=G,c(r.object)),q=f(I,D,$,H),q&&p(I,D,$,H),H!==null&&t.update(H,i.ELEMENT_ARRAY_BUFFER),(q||o)&&(o=!1,x(I,V,$,D),H!==null&&i.bindBuffer(i.ELEMENT_ARRAY_BUFFER,t.get(H).buffer))}function l(){return i.createVertexArray()}function c(I){return i.bindVertexArray(I)}function h(I){return i.deleteVertexArray(I)}function u(I,V,$,D){let H=D.wireframe===!0,q=n[V.id];q===void 0&&(q={},n[V.id]=q);let G=I.isInstancedMesh===!0?I.id:0,ct=q[G];ct===void 0&&(ct={},q[G]=ct);let K=ct[$.id];K===void 0&&(K={},ct[$.id]=K);let Q=K[H];return Q===void 0&&(Q=d(l()),K[H]=Q),Q}function d(I){let V=[],$=[],D=[];for(let H=0;H<e;H++)V[H]=0,$[H]=0,D[H]=0;return{geometry:null,program:null,wireframe:!1,newAttributes:V,enabledAttributes:$,attributeDivisors:D,object:I,attributes:{},index:null}}function f(I,V,$,D){let H=r.attributes,q=V.attributes,G=0,ct=$.getAttributes();for(let K in ct)if(ct[K].location>=0){let et=H[K],ft=q[K];if(ft===void 0&&(K==="instanceMatrix"&&I.instanceMatrix&&(ft=I.instanceMatrix),K==="instanceColor"&&I.instanceColor&&(ft=I.instanceColor)),et===void 0||et.attribute!==ft||ft&&et.data!==ft.data)return!0;G++}return r.attributesNum!==G||r.index!==D}function p(I,V,$,D){let H={},q=V.attributes,G=0,ct=$.getAttributes();for(let K in ct)if(ct[K].location>=0){let et=q[K];et===void 0&&(K==="instanceMatrix"&&I.instanceMatrix&&(et=I.instanceMatrix),K==="instanceColor"&&I.instanceColor&&(et=I.instanceColor));let ft={};ft.attribute=et,et&&et.data&&(ft.data=et.data),H[K]=ft,G++}r.attributes=H,r.attributesNum=G,r.index=D}function y(){let I=r.newAttributes;for(let V=0,$=I.length;V<$;V++)I[V]=0}function m(I){g(I,0)}function g(I,V){let $=r.newAttributes,D=r.enabledAttributes,H=r.attributeDivisors;$[I]=1,D[I]===0&&(i.enableVertexAttribArray(I),D[I]=1),H[I]!==V&&(i.vertexAttribDivisor(I,V),H[I]=V)}function b(){let I=r.newAttributes,V=r.enabledAttributes;for(let $=0,D=V.length;$<D;$++)V[$]!==I[$]&&(i.disableVertexAttribArray($),V[$]=0)}function T(I,V,$,D,H,q,G){G===!0?i.vertexAttribIPointer(I,V,$,H,q):i.vertexAttribPointer(I,V,$,D,H,q)}function x(I,V,$,D){y();let H=D.attributes,q=$.getAttributes(),G=V.defaultAttributeValues;for(let ct in q){let K=q[ct];if(K.location>=0){let Q=H[ct];if(Q===void 0&&(ct==="instanceMatrix"&&I.instanceMatrix&&(Q=I.instanceMatrix),ct==="instanceColor"&&I.instanceColor&&(Q=I.instanceColor)),Q!==void 0){let et=Q.normalized,ft=Q.itemSize,ht=t.get(Q);if(ht===void 0)continue;let tt=ht.buffer,yt=ht.type,xt=ht.bytesPerElement,Lt=yt===i.INT||yt===i.UNSIGNED_INT||Q.gpuType===ku;if(Q.isInterleavedBufferAttribute){let wt=Q.data,Ht=wt.isInterleavedBuffer===!0?wt.stride:wt.itemSize,se=Q.offset;if(wt.isInstancedInterleavedBuffer||wt.isInstancedBufferAttribute){for(let Kt=0;Kt<K.locationSize;Kt++)g(K.location+Kt,wt.meshPerAttribute);I.isInstancedMesh!==!0&&D._maxInstanceCount===void 0&&(D._maxInstanceCount=wt.meshPerAttribute*wt.count)}else for(let Kt=0;Kt<K.locationSize;Kt++)m(K.location+Kt);i.bindBuffer(i.ARRAY_BUFFER,tt);for(let Kt=0;Kt<K.locationSize;Kt++)T(K.location+Kt,ft/K.locationSize,yt,et,Ht*xt,(se+ft/K.locationSize*Kt)*xt,Lt)}else{if(Q.isInstancedBufferAttribute){for(let wt=0;wt<K.locationSize;wt++)g(K.location+wt,Q.meshPerAttribute);I.isInstancedMesh!==!0&&D._maxInstanceCount===void 0&&(D._maxInstanceCount=Q.meshPerAttribute*Q.count)}else for(let wt=0;wt<K.locationSize;wt++)m(K.location+wt);i.bindBuffer(i.ARRAY_BUFFER,tt);for(let wt=0;wt<K.locationSize;wt++)T(K.location+wt,ft/K.locationSize,yt,et,ft*xt,ft/K.locationSize*wt*xt,Lt)}}else if(G!==void 0){let et=G[ct];if(et!==void 0)switch(et.length){case 2:i.vertexAttrib2fv(K.location,et);break;case 3:i.vertexAttrib3fv(K.location,et);break;case 4:i.vertexAttrib4fv(K.location,et);break;default:i.vertexAttrib1fv(K.location,et)}}}}b()}function C(){F();for(let I in n){let V=n[I];for(let $ in V){let D=V[$];for(let H in D){let q=D[H];for(let G in q)h(q[G].object),delete q[G];delete D[H]}}delete n[I]}}function A(I){if(n[I.id]===void 0)return;let V=n[I.id];for(let $ in V){let D=V[$];for(let H in D){let q=D[H];for(let G in q)h(q[G].object),delete q[G];delete D[H]}}delete n[I.id]}function _(I){for(let V in n){let $=n[V];for(let D in $){let H=$[D];if(H[I.id]===void 0)continue;let q=H[I.id];for(let G in q)h(q[G].object),delete q[G];delete H[I.id]}}}function E(I){for(let V in n){let $=n[V],D=I.isInstancedMesh===!0?I.id:0,H=$[D];if(H!==void 0){for(let q in H){let G=H[q];for(let ct in G)h(G[ct].object),delete G[ct];delete H[q]}delete $[D],Object.keys($).length===0&&delete n[V]}}}function F(){L(),o=!0,r!==s&&(r=s,c(r.object))}function L(){s.geometry=null,s.program=null,s.wireframe=!1}return{setup:a,reset:F,resetDefaultState:L,dispose:C,releaseStatesOfGeometry:A,releaseStatesOfObject:E,releaseStatesOfProgram:_,initAttributes:y,enableAttribute:m,disableUnusedAttributes:b}}function WA(i,t,e){let n;function s(l){n=l}function r(l,c){i.drawArrays(n,l,c),e.update(c,n,1)}function o(l,c,h){h!==0&&(i.drawArraysInstanced(n,l,c,h),e.update(c,n,h))}function a(l,c,h){if(h===0)return;t.get("WEBGL_multi_draw").multiDrawArraysWEBGL(n,l,0,c,0,h);let d=0;for(let f=0;f<h;f++)d+=c[f];e.update(d,n,1)}this.setMode=s,this.render=r,this.renderInstances=o,this.renderMultiDraw=a}function $A(i,t,e,n){let s;function r(){if(s!==void 0)return s;if(t.has("EXT_texture_filter_anisotropic")===!0){let _=t.get("EXT_texture_filter_anisotropic");s=i.getParameter(_.MAX_TEXTURE_MAX_ANISOTROPY_EXT)}else s=0;return s}function o(_){return!(_!==Qi&&n.convert(_)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_FORMAT))}function a(_){let E=_===ji&&(t.has("EXT_color_buffer_half_float")||t.has("EXT_color_buffer_float"));return!(_!==Mi&&_!==Ji&&!E&&n.convert(_)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_TYPE))}function l(_){if(_==="highp"){if(i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.HIGH_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.HIGH_FLOAT).precision>0)return"highp";_="mediump"}return _==="mediump"&&i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.MEDIUM_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.MEDIUM_FLOAT).precision>0?"mediump":"lowp"}let c=e.precision!==void 0?e.precision:"highp",h=l(c);h!==c&&(ne("WebGLRenderer:",c,"not supported, using",h,"instead."),c=h);let u=e.reversedDepthBuffer===!0&&t.has("EXT_clip_control"),d=e.logarithmicDepthBuffer===!0&&u===!1;e.reversedDepthBuffer===!0&&u===!1&&ne("WebGLRenderer: Unable to use reversed depth buffer due to missing EXT_clip_control extension. Fallback to default depth buffer."),e.logarithmicDepthBuffer===!0&&u===!0&&ne("WebGLRenderer: Logarithmic depth buffer is ignored when reversed depth buffer is enabled.");let f=i.getParameter(i.MAX_TEXTURE_IMAGE_UNITS),p=i.getParameter(i.MAX_VERTEX_TEXTURE_IMAGE_UNITS),y=i.getParameter(i.MAX_TEXTURE_SIZE),m=i.getParameter(i.MAX_CUBE_MAP_TEXTURE_SIZE),g=i.getParameter(i.MAX_VERTEX_ATTRIBS),b=i.getParameter(i.MAX_VERTEX_UNIFORM_VECTORS),T=i.getParameter(i.MAX_VARYING_VECTORS),x=i.getParameter(i.MAX_FRAGMENT_UNIFORM_VECTORS),C=i.getParameter(i.MAX_SAMPLES),A=i.getParameter(i.SAMPLES);return{isWebGL2:!0,getMaxAnisotropy:r,getMaxPrecision:l,textureFormatReadable:o,textureTypeReadable:a,precision:c,logarithmicDepthBuffer:d,reversedDepthBuffer:u,maxTextures:f,maxVertexTextures:p,maxTextureSize:y,maxCubemapSize:m,maxAttributes:g,maxVertexUniforms:b,maxVaryings:T,maxFragmentUniforms:x,maxSamples:C,samples:A}}function XA(i){let t=this,e=null,n=0,s=!1,r=!1,o=new gi,a=new fe,l={value:null,needsUpdate:!1};this.uniform=l,this.numPlanes=0,this.numIntersection=0,this.init=function(u,d){let f=u.length!==0||d||n!==0||s;return s=d,n=u.length,f},this.beginShadows=function(){r=!0,h(null)},this.endShadows=function(){r=!1},this.setGlobalState=function(u,d){e=h(u,d,0)},this.setState=function(u,d,f){let p=u.clippingPlanes,y=u.clipIntersection,m=u.clipShadows,g=i.get(u);if(!s||p===null||p.length===0||r&&!m)r?h(null):c();else{let b=r?0:n,T=b*4,x=g.clippingState||null;l.value=x,x=h(p,d,T,f);for(let C=0;C!==T;++C)x[C]=e[C];g.clippingState=x,this.numIntersection=y?this.numPlanes:0,this.numPlanes+=b}};function c(){l.value!==e&&(l.value=e,l.needsUpdate=n>0),t.numPlanes=n,t.numIntersection=0}function h(u,d,f,p){let y=u!==null?u.length:0,m=null;if(y!==0){if(m=l.value,p!==!0||m===null){let g=f+y*4,b=d.matrixWorldInverse;a.getNormalMatrix(b),(m===null||m.length<g)&&(m=new Float32Array(g));for(let T=0,x=f;T!==y;++T,x+=4)o.copy(u[T]).applyMatrix4(b,a),o.normal.toArray(m,x),m[x+3]=o.constant}l.value=m,l.needsUpdate=!0}return t.numPlanes=y,t.numIntersection=0,m}}var tc=class extends _i{constructor(t=1,e={}){super(t,t,e),this.isWebGLCubeRenderTarget=!0;let n={width:t,height:t,depth:1},s=[n,n,n,n,n,n];this.texture=new bl(s),this._setTextureOptions(e),this.texture.isRenderTargetTexture=!0}fromEquirectangularTexture(t,e){this.texture.type=e.type,this.texture.colorSpace=e.colorSpace,this.texture.generateMipmaps=e.generateMipmaps,this.texture.minFilter=e.minFilter,this.texture.magFilter=e.magFilter;let n={uniforms:{tEquirect:{value:null}},vertexShader:`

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
			`},s=new mr(5,5,5),r=new si({name:"CubemapFromEquirect",uniforms:Kr(n.uniforms),vertexShader:n.vertexShader,fragmentShader:n.fragmentShader,side:ni,blending:$r});r.uniforms.tEquirect.value=e;let o=new An(s,r),a=e.minFilter;return e.minFilter===Gs&&(e.minFilter=pn),new la(1,10,this).update(t,o),e.minFilter=a,o.geometry.dispose(),o.material.dispose(),this}clear(t,e=!0,n=!0,s=!0){let r=t.getRenderTarget();for(let o=0;o<6;o++)t.setRenderTarget(this,o),t.clear(e,n,s);t.setRenderTarget(r)}},_x=256,qA=3,YA=20,Gx=256,Hx=16,ZA=3,KA=new z,JA=new Re,vd=class i{constructor(t){this._renderer=t,this._cubeSize=0,this._sourceTarget=null,this._cubeCamera=new la(1,10,null),this._boxMesh=new An(new mr(5,5,5),null),this._cubemapMaterial=null,this._equirectMaterial=null,this._blurMaterial=null,this._ggxMaterial=null,this._integrationMaterial=null}fromScene(t,e=0,n=.1,s=100,r={}){let{size:o=256,position:a=KA}=r,l=this._renderer;this._setSize(o);let c=this._allocateTarget(),h=this._getSourceTarget(!0);e>0&&(h.texture.mipmapsAutoUpdate=!1);let u=l.autoClear,d=l.autoClearColor,f=l.autoClearDepth,p=l.autoClearStencil,y=t.background;l.autoClear=!0,l.autoClearColor=!0,l.autoClearDepth=!0,l.autoClearStencil=!0,y===null&&(t.background=l.getClearColor(JA));let m=new la(n,s,h);return m.position.copy(a),m.update(l,t),l.autoClear=u,l.autoClearColor=d,l.autoClearDepth=f,l.autoClearStencil=p,t.background=y,e>0&&(h.texture.mipmapsAutoUpdate=!0,this._blur(c,e)),this._applyPMREM(c),c}fromEquirectangular(t,e=null){return this._fromTexture(t,e)}fromCubemap(t,e=null){return this._fromTexture(t,e)}compileCubemapShader(){this._cubemapMaterial===null&&(this._cubemapMaterial=bx(),this._compileMaterial(this._cubemapMaterial))}compileEquirectangularShader(){this._equirectMaterial===null&&(this._equirectMaterial=vx(),this._compileMaterial(this._equirectMaterial))}dispose(){this._sourceTarget!==null&&this._sourceTarget.dispose(),this._cubemapMaterial!==null&&this._cubemapMaterial.dispose(),this._equirectMaterial!==null&&this._equirectMaterial.dispose(),this._blurMaterial!==null&&this._blurMaterial.dispose(),this._ggxMaterial!==null&&this._ggxMaterial.dispose(),this._integrationMaterial!==null&&this._integrationMaterial.dispose(),this._boxMesh.geometry.dispose()}static lodToRoughness(t,e){return e>0?1-Math.sqrt(1-t/e):0}_setSize(t){this._cubeSize=Math.max(_x,Mm(t))}_fromTexture(t,e){t.mapping===qr||t.mapping===da?this._setSize(t.image.length===0?_x:t.image[0].width||t.image[0].image.width):this._setSize(t.image.width/4);let n=e||this._allocateTarget();return this._textureToCubemap(t),this._applyPMREM(n),n}_allocateTarget(){let t=this._cubeSize,e=xx(t,!1,!1),n=Math.log2(t)-qA;for(let s=0;s<=n;s++)e.texture.mipmaps.push({width:t>>s,height:t>>s});return e.texture.name="PMREM",e.texture.isPMREMTexture=!0,e}_getSourceTarget(t=!1){let e=this._cubeSize,n=this._sourceTarget;return(n===null||n.width!==e||t&&n.depthBuffer===!1)&&(n!==null&&n.dispose(),this._sourceTarget=xx(e,!0,t)),this._sourceTarget}_compileMaterial(t){this._boxMesh.material=t,this._renderer.compile(this._boxMesh,this._cubeCamera.children[0])}_renderCube(t,e,n){let s=this._boxMesh,r=this._cubeCamera;s.material=n,r.renderTarget=t,r.activeMipmapLevel=e;let o=t.width>>e;t.viewport.set(0,0,o,o),r.update(this._renderer,s),t.viewport.set(0,0,t.width,t.height)}_textureToCubemap(t){let e;t.mapping===qr||t.mapping===da?(this._cubemapMaterial===null&&(this._cubemapMaterial=bx()),e=this._cubemapMaterial,e.uniforms.flipEnvMap.value=t.isRenderTargetTexture===!1?-1:1):(this._equirectMaterial===null&&(this._equirectMaterial=vx()),e=this._equirectMaterial),e.uniforms.envMap.value=t,this._renderCube(this._getSourceTarget(),0,e)}_applyPMREM(t){this._ggxMaterial===null&&(this._ggxMaterial=jA(),this._integrationMaterial=QA());let e=this._cubeSize,n=t.texture.mipmaps.length-1,s=this._ggxMaterial.uniforms;s.envMap.value=this._sourceTarget.texture;let r=this._integrationMaterial.uniforms;r.envMap.value=this._sourceTarget.texture,r.sourceLod.value=Math.log2(e/Hx);for(let o=0;o<=n;o++){let a=i.lodToRoughness(o,n);if(o>n-ZA)r.roughness.value=a,this._renderCube(t,o,this._integrationMaterial);else{let l=a>0?Math.log2(e)+.5*Math.log2(6/(Gx*Math.pow(a,4)))+.5:0;s.roughness.value=a,s.lodBias.value=l,this._renderCube(t,o,this._ggxMaterial)}}}_blur(t,e){this._blurMaterial===null&&(this._blurMaterial=tC());let n=this._blurMaterial,s=n.uniforms,r=this._sourceTarget;s.sigma.value=Math.min(e,Math.PI)/Math.SQRT2,s.envMap.value=r.texture,this._renderCube(t,0,n),s.envMap.value=t.texture,this._renderCube(r,0,n)}};function xx(i,t,e){return new tc(i,{minFilter:Gs,generateMipmaps:t,type:ji,colorSpace:ul,depthBuffer:e})}function ec(i,t,e){return new si({name:i,uniforms:t,vertexShader:Se.cube_vert,fragmentShader:e,side:ni,blending:$r,depthTest:!1,depthWrite:!1})}function jA(){return ec("PMREMGGXConvolution",{envMap:{value:null},roughness:{value:0},lodBias:{value:0}},`

		#define GGX_SAMPLES ${Gx}u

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
	`)}function QA(){return ec("PMREMGGXIntegration",{envMap:{value:null},roughness:{value:0},sourceLod:{value:0},sourceSize:{value:Hx}},`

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
	`)}function tC(){return ec("PMREMSphericalGaussianBlur",{envMap:{value:null},sigma:{value:0}},`

		#define SAMPLES ${YA}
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
	`)}function vx(){return ec("PMREMEquirectangularToCubemap",{envMap:{value:null}},`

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
	`)}function bx(){return ec("PMREMCubemapToCubemap",{envMap:{value:null},flipEnvMap:{value:-1}},`

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float flipEnvMap;

		void main() {

			gl_FragColor = vec4( textureCube( envMap, vec3( flipEnvMap * vWorldDirection.x, vWorldDirection.yz ) ).rgb, 1.0 );

		}
	`)}function eC(i){let t=new WeakMap,e=new WeakMap,n=null;function s(d,f=!1){return d==null?null:f?o(d):r(d)}function r(d){if(d&&d.isTexture){let f=d.mapping;if(f===Du||f===Nu)if(t.has(d)){let p=t.get(d).texture;return a(p,d.mapping)}else{let p=d.image;if(p&&p.height>0){let y=new tc(p.height);return y.fromEquirectangularTexture(i,d),t.set(d,y),d.addEventListener("dispose",c),a(y.texture,d.mapping)}else return null}}return d}function o(d){if(d&&d.isTexture&&d.isPMREMTexture!==!0){let f=d.mapping,p=f===Du||f===Nu,y=f===qr||f===da;if(p||y){let m=e.get(d),g=m!==void 0?m.texture.pmremVersion:0;if(d.isRenderTargetTexture&&d.pmremVersion!==g)return n===null&&(n=new vd(i)),m=p?n.fromEquirectangular(d,m):n.fromCubemap(d,m),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),m.texture;if(m!==void 0)return m.texture;{let b=d.image;return p&&b&&b.height>0||y&&b&&l(b)?(n===null&&(n=new vd(i)),m=p?n.fromEquirectangular(d):n.fromCubemap(d),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),d.addEventListener("dispose",h),m.texture):null}}}return d}function a(d,f){return f===Du?d.mapping=qr:f===Nu&&(d.mapping=da),d}function l(d){let f=0,p=6;for(let y=0;y<p;y++)d[y]!==void 0&&f++;return f===p}function c(d){let f=d.target;f.removeEventListener("dispose",c);let p=t.get(f);p!==void 0&&(t.delete(f),p.dispose())}function h(d){let f=d.target;f.removeEventListener("dispose",h);let p=e.get(f);p!==void 0&&(e.delete(f),p.dispose())}function u(){t=new WeakMap,e=new WeakMap,n!==null&&(n.dispose(),n=null)}return{get:s,dispose:u}}function nC(i){let t={};function e(n){if(t[n]!==void 0)return t[n];let s=i.getExtension(n);return t[n]=s,s}return{has:function(n){return e(n)!==null},init:function(){e("EXT_color_buffer_float"),e("WEBGL_clip_cull_distance"),e("OES_texture_float_linear"),e("EXT_color_buffer_half_float"),e("WEBGL_multisampled_render_to_texture"),e("WEBGL_render_shared_exponent")},get:function(n){let s=e(n);return s===null&&ol("WebGLRenderer: "+n+" extension not supported."),s}}}function iC(i,t,e,n){let s={},r=new WeakMap,o=new FinalizationRegistry(p=>delete s[p]);function a(p){l(p.target)}function l(p){p.index!==null&&t.remove(p.index);for(let m in p.attributes)t.remove(p.attributes[m]);p.removeEventListener("dispose",a),delete s[p.id],o.unregister(p);let y=r.get(p);y&&(t.remove(y),r.delete(p)),n.releaseStatesOfGeometry(p),p.isInstancedBufferGeometry===!0&&delete p._maxInstanceCount,e.memory.geometries--}function c(p,y){return s[y.id]!==void 0||(y.addEventListener("dispose",a),s[y.id]=new WeakRef(y),o.register(y,y.id,y),e.memory.geometries++),y}function h(p){let y=p.attributes;for(let m in y)t.update(y[m],i.ARRAY_BUFFER)}function u(p){let y=p.index,m=p.attributes.position,g=0;if(m===void 0)return;let b=y!==null?y.array.length:m.array.length/3-1,T=m.count>=65535?xl:_l,x=new T(Math.ceil(b/3)*6,1),C=x.array;if(y!==null){let _=y.array;g=y.version;for(let E=0,F=0;E<b;E+=3){let L=_[E+0],I=_[E+1],V=_[E+2];C[F++]=L,C[F++]=I,C[F++]=I,C[F++]=V,C[F++]=V,C[F++]=L}}else{g=m.version;for(let _=0,E=0;_<b;_+=3){let F=_+0,L=_+1,I=_+2;C[E++]=F,C[E++]=L,C[E++]=L,C[E++]=I,C[E++]=I,C[E++]=F}}x.version=g;let A=r.get(p);A&&t.remove(A),r.set(p,x)}function d(p){let y=r.get(p);if(y){let m=p.index;m!==null&&y.version<m.version&&u(p)}else u(p);return r.get(p)}function f(){for(let p in s){let y=s[p].deref();y!==void 0&&l(y)}}return{get:c,update:h,getWireframeAttribute:d,dispose:f}}function sC(i,t,e){let n;function s(u){n=u}let r,o;function a(u){r=u.type,o=u.bytesPerElement}function l(u,d){i.drawElements(n,d,r,u*o),e.update(d,n,1)}function c(u,d,f){f!==0&&(i.drawElementsInstanced(n,d,r,u*o,f),e.update(d,n,f))}function h(u,d,f){if(f===0)return;t.get("WEBGL_multi_draw").multiDrawElementsWEBGL(n,d,0,r,u,0,f);let y=0;for(let m=0;m<f;m++)y+=d[m];e.update(y,n,1)}this.setMode=s,this.setIndex=a,this.render=l,this.renderInstances=c,this.renderMultiDraw=h}function rC(i){let t={geometries:0,textures:0},e={frame:0,calls:0,triangles:0,points:0,lines:0};function n(r,o,a){switch(e.calls++,o){case i.TRIANGLES:e.triangles+=a*(r/3);break;case i.LINES:e.lines+=a*(r/2);break;case i.LINE_STRIP:e.lines+=a*(r-1);break;case i.LINE_LOOP:e.lines+=a*r;break;case i.POINTS:e.points+=a*r;break;default:ce("WebGLInfo: Unknown draw mode:",o);break}}function s(){e.calls=0,e.triangles=0,e.points=0,e.lines=0}return{memory:t,render:e,programs:null,autoReset:!0,reset:s,update:n}}function oC(i,t,e){let n=new WeakMap,s=new an;function r(o,a,l){let c=o.morphTargetInfluences,h=a.morphAttributes.position||a.morphAttributes.normal||a.morphAttributes.color,u=h!==void 0?h.length:0,d=n.get(a);if(d===void 0||d.count!==u){let F=function(){_.dispose(),n.delete(a),a.removeEventListener("dispose",F)};d!==void 0&&d.texture.dispose();let f=a.morphAttributes.position!==void 0,p=a.morphAttributes.normal!==void 0,y=a.morphAttributes.color!==void 0,m=a.morphAttributes.position||[],g=a.morphAttributes.normal||[],b=a.morphAttributes.color||[],T=0;f===!0&&(T=1),p===!0&&(T=2),y===!0&&(T=3);let x=a.attributes.position.count*T,C=1;x>t.maxTextureSize&&(C=Math.ceil(x/t.maxTextureSize),x=t.maxTextureSize);let A=new Float32Array(x*C*4*u),_=new ml(A,x,C,u);_.type=Ji,_.needsUpdate=!0;let E=T*4;for(let L=0;L<u;L++){let I=m[L],V=g[L],$=b[L],D=x*C*4*L;for(let H=0;H<I.count;H++){let q=H*E;f===!0&&(s.fromBufferAttribute(I,H),A[D+q+0]=s.x,A[D+q+1]=s.y,A[D+q+2]=s.z,A[D+q+3]=0),p===!0&&(s.fromBufferAttribute(V,H),A[D+q+4]=s.x,A[D+q+5]=s.y,A[D+q+6]=s.z,A[D+q+7]=0),y===!0&&(s.fromBufferAttribute($,H),A[D+q+8]=s.x,A[D+q+9]=s.y,A[D+q+10]=s.z,A[D+q+11]=$.itemSize===4?s.w:1)}}d={count:u,texture:_,size:new gt(x,C)},n.set(a,d),a.addEventListener("dispose",F)}if(o.isInstancedMesh===!0&&o.morphTexture!==null)l.getUniforms().setValue(i,"morphTexture",o.morphTexture,e);else{let f=0;for(let y=0;y<c.length;y++)f+=c[y];let p=a.morphTargetsRelative?1:1-f;l.getUniforms().setValue(i,"morphTargetBaseInfluence",p),l.getUniforms().setValue(i,"morphTargetInfluences",c)}l.getUniforms().setValue(i,"morphTargetsTexture",d.texture,e),l.getUniforms().setValue(i,"morphTargetsTextureSize",d.size)}return{update:r}}function aC(i,t,e,n,s){let r=new WeakMap;function o(c){let h=s.render.frame,u=c.geometry,d=t.get(c,u);if(r.get(d)!==h&&(t.update(d),r.set(d,h)),c.isInstancedMesh&&(c.hasEventListener("dispose",l)===!1&&c.addEventListener("dispose",l),r.get(c)!==h&&(e.update(c.instanceMatrix,i.ARRAY_BUFFER),c.instanceColor!==null&&e.update(c.instanceColor,i.ARRAY_BUFFER),r.set(c,h))),c.isSkinnedMesh){let f=c.skeleton;r.get(f)!==h&&(f.update(),r.set(f,h))}return d}function a(){r=new WeakMap}function l(c){let h=c.target;h.removeEventListener("dispose",l),n.releaseStatesOfObject(h),e.remove(h.instanceMatrix),h.instanceColor!==null&&e.remove(h.instanceColor)}return{update:o,dispose:a}}var lC={[nm]:"LINEAR_TONE_MAPPING",[im]:"REINHARD_TONE_MAPPING",[sm]:"CINEON_TONE_MAPPING",[rm]:"ACES_FILMIC_TONE_MAPPING",[am]:"AGX_TONE_MAPPING",[lm]:"NEUTRAL_TONE_MAPPING",[om]:"CUSTOM_TONE_MAPPING"};function cC(i,t,e,n,s,r){let o=new _i(t,e,{type:i,depthBuffer:s,stencilBuffer:r,samples:n?4:0,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,resolveDepthBuffer:!1,resolveStencilBuffer:!1}),a=null,l=null,c=null,h=new En;h.setAttribute("position",new We([-1,3,0,-1,-1,0,3,-1,0],3)),h.setAttribute("uv",new We([0,2,0,0,2,0],2));let u=new yu({uniforms:{tDiffuse:{value:null}},vertexShader:`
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
			}`,depthTest:!1,depthWrite:!1}),d=new An(h,u),f=new Zi(-1,1,1,-1,0,1),p=null,y=null,m=!1,g,b=null,T=[],x=!1;this.setSize=function(C,A){o.setSize(C,A),a!==null&&a.setSize(C,A),l!==null&&l.setSize(C,A);for(let _=0;_<T.length;_++){let E=T[_];E.setSize&&E.setSize(C,A)}},this.setEffects=function(C){T=C,x=T.length>0&&T[0].isRenderPass===!0;let A=o.width,_=o.height;T.length>0&&a===null&&(a=new _i(A,_,{type:ji,depthBuffer:!1,stencilBuffer:!1}),l=new _i(A,_,{type:ji,depthBuffer:!1,stencilBuffer:!1}));let E=s===!0&&T.some(F=>F.needsDepthTexture===!0);E!==(o.depthTexture!==null)&&(E===!0&&c===null&&(c=new zs(A,_),r===!0&&(c.format=Hs,c.type=Yr)),o.dispose(),o.depthTexture=E?c:null,o.resolveDepthBuffer=E,o.storeMultisampledDepthBuffer=E);for(let F=0;F<T.length;F++){let L=T[F];L.setSize&&L.setSize(A,_),E&&L.needsDepthTexture===!0&&L.setDepthTexture&&L.setDepthTexture(c)}},this.begin=function(C,A){if(m||C.toneMapping===ps&&T.length===0)return!1;if(b=A,A!==null){let _=A.width,E=A.height;(o.width!==_||o.height!==E)&&this.setSize(_,E)}return x===!1&&C.setRenderTarget(o),g=C.toneMapping,C.toneMapping=ps,!0},this.hasRenderPass=function(){return x},this.end=function(C,A){C.toneMapping=g,m=!0;let _=o,E=a;for(let F=0;F<T.length;F++){let L=T[F];L.enabled!==!1&&(L.render(C,E,_,A),L.needsSwap!==!1&&(_=E,E=E===a?l:a))}if(p!==C.outputColorSpace||y!==C.toneMapping){p=C.outputColorSpace,y=C.toneMapping,u.defines={},Te.getTransfer(p)===Be&&(u.defines.SRGB_TRANSFER="");let F=lC[y];F&&(u.defines[F]=""),u.needsUpdate=!0}u.uniforms.tDiffuse.value=_.texture,C.setRenderTarget(b),C.render(d,f),b=null,m=!1},this.isCompositing=function(){return m},this.dispose=function(){o.dispose(),a!==null&&a.dispose(),l!==null&&l.dispose(),h.dispose(),u.dispose()}}var Vx=new Gn,Wx=new zs(1,1),$x=new Sl(1),Xx=new ml,qx=new lu,Yx=new bl,Sx=[],Mx=[],wx=new Float32Array(16),Tx=new Float32Array(9),Ex=new Float32Array(4);function ga(i,t,e){let n=i[0];if(n<=0||n>0)return i;let s=t*e,r=Sx[s];if(r===void 0&&(r=new Float32Array(s),Sx[s]=r),t!==0){n.toArray(r,0);for(let o=1,a=0;o!==t;++o)a+=e,i[o].toArray(r,a)}return r}function Cn(i,t){if(i.length!==t.length)return!1;for(let e=0,n=i.length;e<n;e++)if(i[e]!==t[e])return!1;return!0}function Rn(i,t){for(let e=0,n=t.length;e<n;e++)i[e]=t[e]}function Sd(i,t){let e=Mx[t];e===void 0&&(e=new Int32Array(t),Mx[t]=e);for(let n=0;n!==t;++n)e[n]=i.allocateTextureUnit();return e}function hC(i,t){let e=this.cache;e[0]!==t&&(i.uniform1f(this.addr,t),e[0]=t)}function uC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2f(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Cn(e,t))return;i.uniform2fv(this.addr,t),Rn(e,t)}}function dC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3f(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else if(t.r!==void 0)(e[0]!==t.r||e[1]!==t.g||e[2]!==t.b)&&(i.uniform3f(this.addr,t.r,t.g,t.b),e[0]=t.r,e[1]=t.g,e[2]=t.b);else{if(Cn(e,t))return;i.uniform3fv(this.addr,t),Rn(e,t)}}function fC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4f(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Cn(e,t))return;i.uniform4fv(this.addr,t),Rn(e,t)}}function pC(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Cn(e,t))return;i.uniformMatrix2fv(this.addr,!1,t),Rn(e,t)}else{if(Cn(e,n))return;Ex.set(n),i.uniformMatrix2fv(this.addr,!1,Ex),Rn(e,n)}}function mC(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Cn(e,t))return;i.uniformMatrix3fv(this.addr,!1,t),Rn(e,t)}else{if(Cn(e,n))return;Tx.set(n),i.uniformMatrix3fv(this.addr,!1,Tx),Rn(e,n)}}function gC(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Cn(e,t))return;i.uniformMatrix4fv(this.addr,!1,t),Rn(e,t)}else{if(Cn(e,n))return;wx.set(n),i.uniformMatrix4fv(this.addr,!1,wx),Rn(e,n)}}function yC(i,t){let e=this.cache;e[0]!==t&&(i.uniform1i(this.addr,t),e[0]=t)}function _C(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2i(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Cn(e,t))return;i.uniform2iv(this.addr,t),Rn(e,t)}}function xC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3i(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(Cn(e,t))return;i.uniform3iv(this.addr,t),Rn(e,t)}}function vC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4i(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Cn(e,t))return;i.uniform4iv(this.addr,t),Rn(e,t)}}function bC(i,t){let e=this.cache;e[0]!==t&&(i.uniform1ui(this.addr,t),e[0]=t)}function SC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2ui(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Cn(e,t))return;i.uniform2uiv(this.addr,t),Rn(e,t)}}function MC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3ui(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(Cn(e,t))return;i.uniform3uiv(this.addr,t),Rn(e,t)}}function wC(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4ui(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Cn(e,t))return;i.uniform4uiv(this.addr,t),Rn(e,t)}}function Md(i){return i.version===0&&(i.compareFunction=xm,i.needsUpdate=!0),i}function TC(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_2D_SHADOW?r=Md(Wx):r=Vx,e.setTexture2D(t||r,s)}function EC(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture3D(t||qx,s)}function AC(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_CUBE_SHADOW?r=Md($x):r=Yx,e.setTextureCube(t||r,s)}function CC(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture2DArray(t||Xx,s)}function RC(i){switch(i){case 5126:return hC;case 35664:return uC;case 35665:return dC;case 35666:return fC;case 35674:return pC;case 35675:return mC;case 35676:return gC;case 5124:case 35670:return yC;case 35667:case 35671:return _C;case 35668:case 35672:return xC;case 35669:case 35673:return vC;case 5125:return bC;case 36294:return SC;case 36295:return MC;case 36296:return wC;case 35678:case 36198:case 36298:case 36306:case 35682:return TC;case 35679:case 36299:case 36307:return EC;case 35680:case 36300:case 36308:case 36293:return AC;case 36289:case 36303:case 36311:case 36292:return CC}}function PC(i,t){i.uniform1fv(this.addr,t)}function IC(i,t){let e=ga(t,this.size,2);i.uniform2fv(this.addr,e)}function LC(i,t){let e=ga(t,this.size,3);i.uniform3fv(this.addr,e)}function DC(i,t){let e=ga(t,this.size,4);i.uniform4fv(this.addr,e)}function NC(i,t){let e=ga(t,this.size,4);i.uniformMatrix2fv(this.addr,!1,e)}function kC(i,t){let e=ga(t,this.size,9);i.uniformMatrix3fv(this.addr,!1,e)}function OC(i,t){let e=ga(t,this.size,16);i.uniformMatrix4fv(this.addr,!1,e)}function UC(i,t){i.uniform1iv(this.addr,t)}function FC(i,t){i.uniform2iv(this.addr,t)}function BC(i,t){i.uniform3iv(this.addr,t)}function zC(i,t){i.uniform4iv(this.addr,t)}function GC(i,t){i.uniform1uiv(this.addr,t)}function HC(i,t){i.uniform2uiv(this.addr,t)}function VC(i,t){i.uniform3uiv(this.addr,t)}function WC(i,t){i.uniform4uiv(this.addr,t)}function $C(i,t,e){let n=this.cache,s=t.length,r=Sd(e,s);Cn(n,r)||(i.uniform1iv(this.addr,r),Rn(n,r));let o;this.type===i.SAMPLER_2D_SHADOW?o=Md(Wx):o=Vx;for(let a=0;a!==s;++a)e.setTexture2D(t[a]||o,r[a])}function XC(i,t,e){let n=this.cache,s=t.length,r=Sd(e,s);Cn(n,r)||(i.uniform1iv(this.addr,r),Rn(n,r));for(let o=0;o!==s;++o)e.setTexture3D(t[o]||qx,r[o])}function qC(i,t,e){let n=this.cache,s=t.length,r=Sd(e,s);Cn(n,r)||(i.uniform1iv(this.addr,r),Rn(n,r));let o;this.type===i.SAMPLER_CUBE_SHADOW?o=Md($x):o=Yx;for(let a=0;a!==s;++a)e.setTextureCube(t[a]||o,r[a])}function YC(i,t,e){let n=this.cache,s=t.length,r=Sd(e,s);Cn(n,r)||(i.uniform1iv(this.addr,r),Rn(n,r));for(let o=0;o!==s;++o)e.setTexture2DArray(t[o]||Xx,r[o])}function ZC(i){switch(i){case 5126:return PC;case 35664:return IC;case 35665:return LC;case 35666:return DC;case 35674:return NC;case 35675:return kC;case 35676:return OC;case 5124:case 35670:return UC;case 35667:case 35671:return FC;case 35668:case 35672:return BC;case 35669:case 35673:return zC;case 5125:return GC;case 36294:return HC;case 36295:return VC;case 36296:return WC;case 35678:case 36198:case 36298:case 36306:case 35682:return $C;case 35679:case 36299:case 36307:return XC;case 35680:case 36300:case 36308:case 36293:return qC;case 36289:case 36303:case 36311:case 36292:return YC}}var Lm=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.setValue=RC(e.type)}},Dm=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.size=e.size,this.setValue=ZC(e.type)}},Nm=class{constructor(t){this.id=t,this.seq=[],this.map={}}setValue(t,e,n){let s=this.seq;for(let r=0,o=s.length;r!==o;++r){let a=s[r];a.setValue(t,e[a.id],n)}}},Pm=/(\w+)(\])?(\[|\.)?/g;function Ax(i,t){i.seq.push(t),i.map[t.id]=t}function KC(i,t,e){let n=i.name,s=n.length;for(Pm.lastIndex=0;;){let r=Pm.exec(n),o=Pm.lastIndex,a=r[1],l=r[2]==="]",c=r[3];if(l&&(a=a|0),c===void 0||c==="["&&o+2===s){Ax(e,c===void 0?new Lm(a,i,t):new Dm(a,i,t));break}else{let u=e.map[a];u===void 0&&(u=new Nm(a),Ax(e,u)),e=u}}}var ma=class{constructor(t,e){this.seq=[],this.map={};let n=t.getProgramParameter(e,t.ACTIVE_UNIFORMS);for(let o=0;o<n;++o){let a=t.getActiveUniform(e,o),l=t.getUniformLocation(e,a.name);KC(a,l,this)}let s=[],r=[];for(let o of this.seq)o.type===t.SAMPLER_2D_SHADOW||o.type===t.SAMPLER_CUBE_SHADOW||o.type===t.SAMPLER_2D_ARRAY_SHADOW?s.push(o):r.push(o);s.length>0&&(this.seq=s.concat(r))}setValue(t,e,n,s){let r=this.map[e];r!==void 0&&r.setValue(t,n,s)}setOptional(t,e,n){let s=e[n];s!==void 0&&this.setValue(t,n,s)}static upload(t,e,n,s){for(let r=0,o=e.length;r!==o;++r){let a=e[r],l=n[a.id];l.needsUpdate!==!1&&a.setValue(t,l.value,s)}}static seqWithValue(t,e){let n=[];for(let s=0,r=t.length;s!==r;++s){let o=t[s];o.id in e&&n.push(o)}return n}};function Cx(i,t,e){let n=i.createShader(t);return i.shaderSource(n,e),i.compileShader(n),n}var JC=37297,jC=0;function QC(i,t){let e=i.split(`
`),n=[],s=Math.max(t-6,0),r=Math.min(t+6,e.length);for(let o=s;o<r;o++){let a=o+1;n.push(`${a===t?">":" "} ${a}: ${e[o]}`)}return n.join(`
`)}var Rx=new fe;function tR(i){Te._getMatrix(Rx,Te.workingColorSpace,i);let t=`mat3( ${Rx.elements.map(e=>e.toFixed(4))} )`;switch(Te.getTransfer(i)){case dl:return[t,"LinearTransferOETF"];case Be:return[t,"sRGBTransferOETF"];default:return ne("WebGLProgram: Unsupported color space: ",i),[t,"LinearTransferOETF"]}}function Px(i,t,e){let n=i.getShaderParameter(t,i.COMPILE_STATUS),r=(i.getShaderInfoLog(t)||"").trim();if(n&&r==="")return"";let o=/ERROR: 0:(\d+)/.exec(r);if(o){let a=parseInt(o[1]);return e.toUpperCase()+`

`+r+`

`+QC(i.getShaderSource(t),a)}else return r}function eR(i,t){let e=tR(t);return[`vec4 ${i}( vec4 value ) {`,`	return ${e[1]}( vec4( ${e[0]} * value.rgb, value.a ) );`,"}"].join(`
`)}var nR={[nm]:"Linear",[im]:"Reinhard",[sm]:"Cineon",[rm]:"ACESFilmic",[am]:"AgX",[lm]:"Neutral",[om]:"Custom"};function iR(i,t){let e=nR[t];return e===void 0?(ne("WebGLProgram: Unsupported toneMapping:",t),"vec3 "+i+"( vec3 color ) { return LinearToneMapping( color ); }"):"vec3 "+i+"( vec3 color ) { return "+e+"ToneMapping( color ); }"}var xd=new z;function sR(){Te.getLuminanceCoefficients(xd);let i=xd.x.toFixed(4),t=xd.y.toFixed(4),e=xd.z.toFixed(4);return["float luminance( const in vec3 rgb ) {",`	const vec3 weights = vec3( ${i}, ${t}, ${e} );`,"	return dot( weights, rgb );","}"].join(`
`)}function rR(i){return[i.extensionClipCullDistance?"#extension GL_ANGLE_clip_cull_distance : require":"",i.extensionMultiDraw?"#extension GL_ANGLE_multi_draw : require":""].filter(Ql).join(`
`)}function oR(i){let t=[];for(let e in i){let n=i[e];n!==!1&&t.push("#define "+e+" "+n)}return t.join(`
`)}function aR(i,t){let e={},n=i.getProgramParameter(t,i.ACTIVE_ATTRIBUTES);for(let s=0;s<n;s++){let r=i.getActiveAttrib(t,s),o=r.name,a=1;r.type===i.FLOAT_MAT2&&(a=2),r.type===i.FLOAT_MAT3&&(a=3),r.type===i.FLOAT_MAT4&&(a=4),e[o]={type:r.type,location:i.getAttribLocation(t,o),locationSize:a}}return e}function Ql(i){return i!==""}function Ix(i,t){let e=t.numSpotLightShadows+t.numSpotLightMaps-t.numSpotLightShadowsWithMaps;return i.replace(/NUM_SUN_LIGHTS/g,t.numSunLights).replace(/NUM_DIR_LIGHTS/g,t.numDirLights).replace(/NUM_SPOT_LIGHTS/g,t.numSpotLights).replace(/NUM_SPOT_LIGHT_MAPS/g,t.numSpotLightMaps).replace(/NUM_SPOT_LIGHT_COORDS/g,e).replace(/NUM_RECT_AREA_LIGHTS/g,t.numRectAreaLights).replace(/NUM_POINT_LIGHTS/g,t.numPointLights).replace(/NUM_HEMI_LIGHTS/g,t.numHemiLights).replace(/NUM_SUN_LIGHT_SHADOWS/g,t.numSunLightShadows).replace(/NUM_DIR_LIGHT_SHADOWS/g,t.numDirLightShadows).replace(/NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS/g,t.numSpotLightShadowsWithMaps).replace(/NUM_SPOT_LIGHT_SHADOWS/g,t.numSpotLightShadows).replace(/NUM_POINT_LIGHT_SHADOWS/g,t.numPointLightShadows).replace(/NUM_LIGHT_PROBE_GRIDS/g,t.numLightProbeGrids)}function Lx(i,t){return i.replace(/NUM_CLIPPING_PLANES/g,t.numClippingPlanes).replace(/UNION_CLIPPING_PLANES/g,t.numClippingPlanes-t.numClipIntersection)}var lR=/^[ \t]*#include +<([\w\d./]+)>/gm;function km(i){return i.replace(lR,cR)}function cR(i,t){let e=Se[t];if(e===void 0)throw new Error("THREE.WebGLProgram: Can not resolve #include <"+t+">");return km(e)}var hR=/#pragma unroll_loop_start\s+for\s*\(\s*int\s+i\s*=\s*(\d+)\s*;\s*i\s*<\s*(\d+)\s*;\s*i\s*\+\+\s*\)\s*{([\s\S]+?)}\s+#pragma unroll_loop_end/g;function Dx(i){return i.replace(hR,uR)}function uR(i,t,e,n){let s="";for(let r=parseInt(t);r<parseInt(e);r++)s+=n.replace(/\[\s*i\s*\]/g,"[ "+r+" ]").replace(/UNROLLED_LOOP_INDEX/g,r);return s}function Nx(i){let t=`precision ${i.precision} float;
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
#define LOW_PRECISION`),t}var dR={[Gl]:"SHADOWMAP_TYPE_PCF",[ha]:"SHADOWMAP_TYPE_VSM"};function fR(i){return dR[i.shadowMapType]||"SHADOWMAP_TYPE_BASIC"}var pR={[da]:"ENVMAP_MODE_REFRACTION"};function mR(i){return i.envMap===!1?"ENVMAP_MODE_REFLECTION":pR[i.envMapMode]||"ENVMAP_MODE_REFLECTION"}var gR={[em]:"ENVMAP_BLENDING_MULTIPLY",[X_]:"ENVMAP_BLENDING_MIX",[q_]:"ENVMAP_BLENDING_ADD"};function yR(i){return i.envMap===!1?"ENVMAP_BLENDING_NONE":gR[i.combine]||"ENVMAP_BLENDING_NONE"}function _R(i,t,e,n){let s=i.getContext(),r=e.defines,o=e.vertexShader,a=e.fragmentShader,l=fR(e),c=e.envMapPMREM===!0?"ENVMAP_TYPE_PMREM":"ENVMAP_TYPE_CUBE",h=mR(e),u=yR(e),d=rR(e),f=oR(r),p=s.createProgram(),y,m,g=e.glslVersion?"#version "+e.glslVersion+`
`:"";e.isRawShaderMaterial?(y=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Ql).join(`
`),y.length>0&&(y+=`
`),m=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Ql).join(`
`),m.length>0&&(m+=`
`)):(y=[Nx(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.extensionClipCullDistance?"#define USE_CLIP_DISTANCE":"",e.batching?"#define USE_BATCHING":"",e.batchingColor?"#define USE_BATCHING_COLOR":"",e.instancing?"#define USE_INSTANCING":"",e.instancingColor?"#define USE_INSTANCING_COLOR":"",e.instancingMorph?"#define USE_INSTANCING_MORPH":"",e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.map?"#define USE_MAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+h:"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.displacementMap?"#define USE_DISPLACEMENTMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.mapUv?"#define MAP_UV "+e.mapUv:"",e.alphaMapUv?"#define ALPHAMAP_UV "+e.alphaMapUv:"",e.lightMapUv?"#define LIGHTMAP_UV "+e.lightMapUv:"",e.aoMapUv?"#define AOMAP_UV "+e.aoMapUv:"",e.emissiveMapUv?"#define EMISSIVEMAP_UV "+e.emissiveMapUv:"",e.bumpMapUv?"#define BUMPMAP_UV "+e.bumpMapUv:"",e.normalMapUv?"#define NORMALMAP_UV "+e.normalMapUv:"",e.displacementMapUv?"#define DISPLACEMENTMAP_UV "+e.displacementMapUv:"",e.metalnessMapUv?"#define METALNESSMAP_UV "+e.metalnessMapUv:"",e.roughnessMapUv?"#define ROUGHNESSMAP_UV "+e.roughnessMapUv:"",e.anisotropyMapUv?"#define ANISOTROPYMAP_UV "+e.anisotropyMapUv:"",e.clearcoatMapUv?"#define CLEARCOATMAP_UV "+e.clearcoatMapUv:"",e.clearcoatNormalMapUv?"#define CLEARCOAT_NORMALMAP_UV "+e.clearcoatNormalMapUv:"",e.clearcoatRoughnessMapUv?"#define CLEARCOAT_ROUGHNESSMAP_UV "+e.clearcoatRoughnessMapUv:"",e.diffuseRoughnessMapUv?"#define DIFFUSE_ROUGHNESSMAP_UV "+e.diffuseRoughnessMapUv:"",e.iridescenceMapUv?"#define IRIDESCENCEMAP_UV "+e.iridescenceMapUv:"",e.iridescenceThicknessMapUv?"#define IRIDESCENCE_THICKNESSMAP_UV "+e.iridescenceThicknessMapUv:"",e.sheenColorMapUv?"#define SHEEN_COLORMAP_UV "+e.sheenColorMapUv:"",e.sheenRoughnessMapUv?"#define SHEEN_ROUGHNESSMAP_UV "+e.sheenRoughnessMapUv:"",e.specularMapUv?"#define SPECULARMAP_UV "+e.specularMapUv:"",e.specularColorMapUv?"#define SPECULAR_COLORMAP_UV "+e.specularColorMapUv:"",e.specularIntensityMapUv?"#define SPECULAR_INTENSITYMAP_UV "+e.specularIntensityMapUv:"",e.transmissionMapUv?"#define TRANSMISSIONMAP_UV "+e.transmissionMapUv:"",e.thicknessMapUv?"#define THICKNESSMAP_UV "+e.thicknessMapUv:"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexNormals?"#define HAS_NORMAL":"",e.vertexColors?"#define USE_COLOR":"",e.vertexAlphas?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.flatShading?"#define FLAT_SHADED":"",e.skinning?"#define USE_SKINNING":"",e.morphTargets?"#define USE_MORPHTARGETS":"",e.morphNormals&&e.flatShading===!1?"#define USE_MORPHNORMALS":"",e.morphColors?"#define USE_MORPHCOLORS":"",e.morphTargetsCount>0?"#define MORPHTARGETS_TEXTURE_STRIDE "+e.morphTextureStride:"",e.morphTargetsCount>0?"#define MORPHTARGETS_COUNT "+e.morphTargetsCount:"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.sizeAttenuation?"#define USE_SIZEATTENUATION":"",e.numLightProbes>0?"#define USE_LIGHT_PROBES":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 modelMatrix;","uniform mat4 modelViewMatrix;","uniform mat4 projectionMatrix;","uniform mat4 viewMatrix;","uniform mat3 normalMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;","#ifdef USE_INSTANCING","	attribute mat4 instanceMatrix;","#endif","#ifdef USE_INSTANCING_COLOR","	attribute vec3 instanceColor;","#endif","#ifdef USE_INSTANCING_MORPH","	uniform sampler2D morphTexture;","#endif","attribute vec3 position;","attribute vec3 normal;","attribute vec2 uv;","#ifdef USE_UV1","	attribute vec2 uv1;","#endif","#ifdef USE_UV2","	attribute vec2 uv2;","#endif","#ifdef USE_UV3","	attribute vec2 uv3;","#endif","#ifdef USE_TANGENT","	attribute vec4 tangent;","#endif","#if defined( USE_COLOR_ALPHA )","	attribute vec4 color;","#elif defined( USE_COLOR )","	attribute vec3 color;","#endif","#ifdef USE_SKINNING","	attribute vec4 skinIndex;","	attribute vec4 skinWeight;","#endif",`
`].filter(Ql).join(`
`),m=[Nx(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.alphaToCoverage?"#define ALPHA_TO_COVERAGE":"",e.map?"#define USE_MAP":"",e.matcap?"#define USE_MATCAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+c:"",e.envMap?"#define "+h:"",e.envMap?"#define "+u:"",e.envMapPMREM?"#define ENVMAP_MAX_LOD "+e.envMapMaxLod+".0":"",e.envMapPMREM?"#define ENVMAP_SIZE "+e.envMapSize+".0":"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.packedNormalMap?"#define USE_PACKED_NORMALMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoat?"#define USE_CLEARCOAT":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughness?"#define USE_DIFFUSE_ROUGHNESS":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.dispersion?"#define USE_DISPERSION":"",e.retroreflection?"#define USE_RETROREFLECTION":"",e.iridescence?"#define USE_IRIDESCENCE":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaTest?"#define USE_ALPHATEST":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.sheen?"#define USE_SHEEN":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexColors||e.instancingColor?"#define USE_COLOR":"",e.vertexAlphas||e.batchingColor?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.gradientMap?"#define USE_GRADIENTMAP":"",e.flatShading?"#define FLAT_SHADED":"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.premultipliedAlpha?"#define PREMULTIPLIED_ALPHA":"",e.numLightProbes>0?"#define USE_LIGHT_PROBES":"",e.decodeVideoTexture?"#define DECODE_VIDEO_TEXTURE":"",e.decodeVideoTextureEmissive?"#define DECODE_VIDEO_TEXTURE_EMISSIVE":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 viewMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;",e.toneMapping!==ps?"#define TONE_MAPPING":"",e.toneMapping!==ps?Se.tonemapping_pars_fragment:"",e.toneMapping!==ps?iR("toneMapping",e.toneMapping):"",e.dithering?"#define DITHERING":"",e.opaque?"#define OPAQUE":"",Se.colorspace_pars_fragment,eR("linearToOutputTexel",e.outputColorSpace),sR(),e.useDepthPacking?"#define DEPTH_PACKING "+e.depthPacking:"",`
`].filter(Ql).join(`
`)),o=km(o),o=Ix(o,e),o=Lx(o,e),a=km(a),a=Ix(a,e),a=Lx(a,e),o=Dx(o),a=Dx(a),e.isRawShaderMaterial!==!0&&(g=`#version 300 es
`,y=[d,"#define attribute in","#define varying out","#define texture2D texture"].join(`
`)+`
`+y,m=["#define varying in",e.glslVersion===Jl?"":"layout(location = 0) out highp vec4 pc_fragColor;",e.glslVersion===Jl?"":"#define gl_FragColor pc_fragColor","#define gl_FragDepthEXT gl_FragDepth","#define texture2D texture","#define textureCube texture","#define texture2DProj textureProj","#define texture2DLodEXT textureLod","#define texture2DProjLodEXT textureProjLod","#define textureCubeLodEXT textureLod","#define texture2DGradEXT textureGrad","#define texture2DProjGradEXT textureProjGrad","#define textureCubeGradEXT textureGrad"].join(`
`)+`
`+m);let b=g+y+o,T=g+m+a,x=Cx(s,s.VERTEX_SHADER,b),C=Cx(s,s.FRAGMENT_SHADER,T);s.attachShader(p,x),s.attachShader(p,C),e.index0AttributeName!==void 0?s.bindAttribLocation(p,0,e.index0AttributeName):e.hasPositionAttribute===!0&&s.bindAttribLocation(p,0,"position"),s.linkProgram(p);function A(L){if(i.debug.checkShaderErrors){let I=s.getProgramInfoLog(p)||"",V=s.getShaderInfoLog(x)||"",$=s.getShaderInfoLog(C)||"",D=I.trim(),H=V.trim(),q=$.trim(),G=!0,ct=!0;if(s.getProgramParameter(p,s.LINK_STATUS)===!1)if(G=!1,typeof i.debug.onShaderError=="function")i.debug.onShaderError(s,p,x,C);else{let K=Px(s,x,"vertex"),Q=Px(s,C,"fragment");ce("WebGLProgram: Shader Error "+s.getError()+" - VALIDATE_STATUS "+s.getProgramParameter(p,s.VALIDATE_STATUS)+`

Material Name: `+L.name+`
Material Type: `+L.type+`

Program Info Log: `+D+`
`+K+`
`+Q)}else D!==""?ne("WebGLProgram: Program Info Log:",D):(H===""||q==="")&&(ct=!1);ct&&(L.diagnostics={runnable:G,programLog:D,vertexShader:{log:H,prefix:y},fragmentShader:{log:q,prefix:m}})}s.deleteShader(x),s.deleteShader(C),_=new ma(s,p),E=aR(s,p)}let _;this.getUniforms=function(){return _===void 0&&A(this),_};let E;this.getAttributes=function(){return E===void 0&&A(this),E};let F=e.rendererExtensionParallelShaderCompile===!1;return this.isReady=function(){return F===!1&&(F=s.getProgramParameter(p,JC)),F},this.destroy=function(){n.releaseStatesOfProgram(this),s.deleteProgram(p),this.program=void 0},this.type=e.shaderType,this.name=e.shaderName,this.id=jC++,this.cacheKey=t,this.usedTimes=1,this.program=p,this.vertexShader=x,this.fragmentShader=C,this}var xR=0,Om=class{constructor(){this.shaderCache=new Map,this.materialCache=new Map}update(t,e,n){let s=this._getShaderCacheForMaterial(t);return s.has(e)===!1&&(s.add(e),e.usedTimes++),s.has(n)===!1&&(s.add(n),n.usedTimes++),this}remove(t){let e=this.materialCache.get(t);for(let n of e)n.usedTimes--,n.usedTimes===0&&this.shaderCache.delete(n.code);return this.materialCache.delete(t),this}getVertexShaderStage(t){return this._getShaderStage(t.vertexShader)}getFragmentShaderStage(t){return this._getShaderStage(t.fragmentShader)}dispose(){this.shaderCache.clear(),this.materialCache.clear()}_getShaderCacheForMaterial(t){let e=this.materialCache,n=e.get(t);return n===void 0&&(n=new Set,e.set(t,n)),n}_getShaderStage(t){let e=this.shaderCache,n=e.get(t);return n===void 0&&(n=new Um(t),e.set(t,n)),n}},Um=class{constructor(t){this.id=xR++,this.code=t,this.usedTimes=0}};function vR(i){return i===vr||i===Zl||i===Kl}function bR(i,t,e,n,s,r){let o=new gl,a=new Om,l=new Set,c=[],h=new Map,u=n.logarithmicDepthBuffer,d={MeshDepthMaterial:"depth",MeshDistanceMaterial:"distance",MeshNormalMaterial:"normal",MeshBasicMaterial:"basic",MeshLambertMaterial:"lambert",MeshPhongMaterial:"phong",MeshToonMaterial:"toon",MeshStandardMaterial:"physical",MeshPhysicalMaterial:"physical",MeshMatcapMaterial:"matcap",LineBasicMaterial:"basic",LineDashedMaterial:"dashed",PointsMaterial:"points",ShadowMaterial:"shadow",SpriteMaterial:"sprite"};function f(_){return l.add(_),_===0?"uv":`uv${_}`}function p(_,E,F,L,I,V){let $=L.fog,D=I.geometry,H=_.isMeshStandardMaterial||_.isMeshLambertMaterial||_.isMeshPhongMaterial?L.environment:null,q=_.isMeshStandardMaterial||_.isMeshLambertMaterial&&!_.envMap||_.isMeshPhongMaterial&&!_.envMap,G=t.get(_.envMap||H,q),ct=d[_.type],K=n.precision;_.precision!==null&&(K=n.getMaxPrecision(_.precision),K!==_.precision&&ne("WebGLProgram.getParameters:",_.precision,"not supported, using",K,"instead."));let Q=D.morphAttributes.position||D.morphAttributes.normal||D.morphAttributes.color,et=Q!==void 0?Q.length:0,ft=0;D.morphAttributes.position!==void 0&&(ft=1),D.morphAttributes.normal!==void 0&&(ft=2),D.morphAttributes.color!==void 0&&(ft=3);let ht,tt,yt,xt;if(ct){let Nt=gs[ct];ht=Nt.vertexShader,tt=Nt.fragmentShader}else{ht=_.vertexShader,tt=_.fragmentShader;let Nt=a.getVertexShaderStage(_),_e=a.getFragmentShaderStage(_);a.update(_,Nt,_e),yt=Nt.id,xt=_e.id}let Lt=i.getRenderTarget(),wt=i.state.buffers.depth.getReversed(),Ht=I.isInstancedMesh===!0,se=I.isBatchedMesh===!0,Kt=!!_.map,re=!!_.matcap,ie=!!G,ot=ie&&G.isPMREMTexture===!0,vt=!!_.aoMap,_t=!!_.lightMap,Ft=!!_.bumpMap&&_.wireframe===!1,Dt=!!_.normalMap,ee=!!_.displacementMap,Bt=!!_.emissiveMap,me=!!_.metalnessMap,de=!!_.roughnessMap,xe=_.anisotropy>0,O=_.clearcoat>0,St=_.diffuseRoughness>0,$t=_.dispersion>0,he=_.retroreflectivity>0,Tt=_.iridescence>0,Ue=_.sheen>0,Yt=_.transmission>0,te=xe&&!!_.anisotropyMap,R=O&&!!_.clearcoatMap,S=O&&!!_.clearcoatNormalMap,X=O&&!!_.clearcoatRoughnessMap,dt=St&&!!_.diffuseRoughnessMap,at=Tt&&!!_.iridescenceMap,Mt=Tt&&!!_.iridescenceThicknessMap,Et=Ue&&!!_.sheenColorMap,nt=Ue&&!!_.sheenRoughnessMap,st=!!_.specularMap,mt=!!_.specularColorMap,U=!!_.specularIntensityMap,rt=Yt&&!!_.transmissionMap,it=Yt&&!!_.thicknessMap,Rt=!!_.gradientMap,bt=!!_.alphaMap,Ct=_.alphaTest>0,Jt=!!_.alphaHash,ae=!!_.extensions,ut=ps;_.toneMapped&&(Lt===null||Lt.isXRRenderTarget===!0)&&(ut=i.toneMapping);let Xt=ot?G.isCompressedCubeTexture?G.image[0].mipmaps:G.mipmaps:null,le={shaderID:ct,shaderType:_.type,shaderName:_.name,vertexShader:ht,fragmentShader:tt,defines:_.defines,customVertexShaderID:yt,customFragmentShaderID:xt,isRawShaderMaterial:_.isRawShaderMaterial===!0,glslVersion:_.glslVersion,precision:K,batching:se,batchingColor:se&&I._colorsTexture!==null,instancing:Ht,instancingColor:Ht&&I.instanceColor!==null,instancingMorph:Ht&&I.morphTexture!==null,outputColorSpace:Lt===null?i.outputColorSpace:Lt.isXRRenderTarget===!0?Lt.texture.colorSpace:Te.workingColorSpace,alphaToCoverage:!!_.alphaToCoverage,map:Kt,matcap:re,envMap:ie,envMapMode:ie&&G.mapping,envMapPMREM:ot,envMapMaxLod:ot?Xt.length-1:null,envMapSize:ot?Xt[0].width:null,aoMap:vt,lightMap:_t,bumpMap:Ft,normalMap:Dt,displacementMap:ee,emissiveMap:Bt,normalMapObjectSpace:Dt&&_.normalMapType===K_,normalMapTangentSpace:Dt&&_.normalMapType===gm,packedNormalMap:Dt&&_.normalMapType===gm&&vR(_.normalMap.format),metalnessMap:me,roughnessMap:de,anisotropy:xe,anisotropyMap:te,clearcoat:O,clearcoatMap:R,clearcoatNormalMap:S,clearcoatRoughnessMap:X,diffuseRoughness:St,diffuseRoughnessMap:dt,dispersion:$t,retroreflection:he,iridescence:Tt,iridescenceMap:at,iridescenceThicknessMap:Mt,sheen:Ue,sheenColorMap:Et,sheenRoughnessMap:nt,specularMap:st,specularColorMap:mt,specularIntensityMap:U,transmission:Yt,transmissionMap:rt,thicknessMap:it,gradientMap:Rt,opaque:_.transparent===!1&&_.blending===ua&&_.alphaToCoverage===!1,alphaMap:bt,alphaTest:Ct,alphaHash:Jt,combine:_.combine,mapUv:Kt&&f(_.map.channel),aoMapUv:vt&&f(_.aoMap.channel),lightMapUv:_t&&f(_.lightMap.channel),bumpMapUv:Ft&&f(_.bumpMap.channel),normalMapUv:Dt&&f(_.normalMap.channel),displacementMapUv:ee&&f(_.displacementMap.channel),emissiveMapUv:Bt&&f(_.emissiveMap.channel),metalnessMapUv:me&&f(_.metalnessMap.channel),roughnessMapUv:de&&f(_.roughnessMap.channel),anisotropyMapUv:te&&f(_.anisotropyMap.channel),clearcoatMapUv:R&&f(_.clearcoatMap.channel),clearcoatNormalMapUv:S&&f(_.clearcoatNormalMap.channel),clearcoatRoughnessMapUv:X&&f(_.clearcoatRoughnessMap.channel),diffuseRoughnessMapUv:dt&&f(_.diffuseRoughnessMap.channel),iridescenceMapUv:at&&f(_.iridescenceMap.channel),iridescenceThicknessMapUv:Mt&&f(_.iridescenceThicknessMap.channel),sheenColorMapUv:Et&&f(_.sheenColorMap.channel),sheenRoughnessMapUv:nt&&f(_.sheenRoughnessMap.channel),specularMapUv:st&&f(_.specularMap.channel),specularColorMapUv:mt&&f(_.specularColorMap.channel),specularIntensityMapUv:U&&f(_.specularIntensityMap.channel),transmissionMapUv:rt&&f(_.transmissionMap.channel),thicknessMapUv:it&&f(_.thicknessMap.channel),alphaMapUv:bt&&f(_.alphaMap.channel),vertexTangents:!!D.attributes.tangent&&(Dt||xe),vertexNormals:!!D.attributes.normal,vertexColors:_.vertexColors,vertexAlphas:_.vertexColors===!0&&!!D.attributes.color&&D.attributes.color.itemSize===4,pointsUvs:I.isPoints===!0&&!!D.attributes.uv&&(Kt||bt),fog:!!$,useFog:_.fog===!0,fogExp2:!!$&&$.isFogExp2,flatShading:_.wireframe===!1&&(_.flatShading===!0||D.attributes.normal===void 0&&Dt===!1&&(_.isMeshLambertMaterial||_.isMeshPhongMaterial||_.isMeshStandardMaterial||_.isMeshPhysicalMaterial)),sizeAttenuation:_.sizeAttenuation===!0,logarithmicDepthBuffer:u,reversedDepthBuffer:wt,skinning:I.isSkinnedMesh===!0,hasPositionAttribute:D.attributes.position!==void 0,morphTargets:D.morphAttributes.position!==void 0,morphNormals:D.morphAttributes.normal!==void 0,morphColors:D.morphAttributes.color!==void 0,morphTargetsCount:et,morphTextureStride:ft,numSunLights:E.sun.length,numDirLights:E.directional.length,numPointLights:E.point.length,numSpotLights:E.spot.length,numSpotLightMaps:E.spotLightMap.length,numRectAreaLights:E.rectArea.length,numHemiLights:E.hemi.length,numSunLightShadows:E.sunShadowMap.length,numDirLightShadows:E.directionalShadowMap.length,numPointLightShadows:E.pointShadowMap.length,numSpotLightShadows:E.spotShadowMap.length,numSpotLightShadowsWithMaps:E.numSpotLightShadowsWithMaps,numLightProbes:E.numLightProbes,numLightProbeGrids:V.filter(Nt=>Nt.texture!==null).length,numClippingPlanes:r.numPlanes,numClipIntersection:r.numIntersection,dithering:_.dithering,shadowMapEnabled:i.shadowMap.enabled&&F.length>0,shadowMapType:i.shadowMap.type,toneMapping:ut,decodeVideoTexture:Kt&&_.map.isVideoTexture===!0&&Te.getTransfer(_.map.colorSpace)===Be,decodeVideoTextureEmissive:Bt&&_.emissiveMap.isVideoTexture===!0&&Te.getTransfer(_.emissiveMap.colorSpace)===Be,premultipliedAlpha:_.premultipliedAlpha,doubleSided:_.side===$n,flipSided:_.side===ni,useDepthPacking:_.depthPacking>=0,depthPacking:_.depthPacking||0,index0AttributeName:_.index0AttributeName,extensionClipCullDistance:ae&&_.extensions.clipCullDistance===!0&&e.has("WEBGL_clip_cull_distance"),extensionMultiDraw:(ae&&_.extensions.multiDraw===!0||se)&&e.has("WEBGL_multi_draw"),rendererExtensionParallelShaderCompile:e.has("KHR_parallel_shader_compile"),customProgramCacheKey:_.customProgramCacheKey()};return le.vertexUv1s=l.has(1),le.vertexUv2s=l.has(2),le.vertexUv3s=l.has(3),l.clear(),le}function y(_){let E=[];if(_.shaderID?E.push(_.shaderID):(E.push(_.customVertexShaderID),E.push(_.customFragmentShaderID)),_.defines!==void 0)for(let F in _.defines)E.push(F),E.push(_.defines[F]);return _.isRawShaderMaterial===!1&&(m(E,_),g(E,_),E.push(i.outputColorSpace)),E.push(_.customProgramCacheKey),E.join()}function m(_,E){_.push(E.precision),_.push(E.outputColorSpace),_.push(E.envMapMode),_.push(E.envMapPMREM),_.push(E.envMapMaxLod),_.push(E.envMapSize),_.push(E.mapUv),_.push(E.alphaMapUv),_.push(E.lightMapUv),_.push(E.aoMapUv),_.push(E.bumpMapUv),_.push(E.normalMapUv),_.push(E.displacementMapUv),_.push(E.emissiveMapUv),_.push(E.metalnessMapUv),_.push(E.roughnessMapUv),_.push(E.anisotropyMapUv),_.push(E.clearcoatMapUv),_.push(E.clearcoatNormalMapUv),_.push(E.clearcoatRoughnessMapUv),_.push(E.diffuseRoughnessMapUv),_.push(E.iridescenceMapUv),_.push(E.iridescenceThicknessMapUv),_.push(E.sheenColorMapUv),_.push(E.sheenRoughnessMapUv),_.push(E.specularMapUv),_.push(E.specularColorMapUv),_.push(E.specularIntensityMapUv),_.push(E.transmissionMapUv),_.push(E.thicknessMapUv),_.push(E.combine),_.push(E.fogExp2),_.push(E.sizeAttenuation),_.push(E.morphTargetsCount),_.push(E.numSunLights),_.push(E.numDirLights),_.push(E.numPointLights),_.push(E.numSpotLights),_.push(E.numSpotLightMaps),_.push(E.numHemiLights),_.push(E.numRectAreaLights),_.push(E.numSunLightShadows),_.push(E.numDirLightShadows),_.push(E.numPointLightShadows),_.push(E.numSpotLightShadows),_.push(E.numSpotLightShadowsWithMaps),_.push(E.numLightProbes),_.push(E.numLightProbeGrids),_.push(E.shadowMapType),_.push(E.toneMapping),_.push(E.numClippingPlanes),_.push(E.numClipIntersection),_.push(E.depthPacking)}function g(_,E){o.disableAll(),E.instancing&&o.enable(0),E.instancingColor&&o.enable(1),E.instancingMorph&&o.enable(2),E.matcap&&o.enable(3),E.envMap&&o.enable(4),E.normalMapObjectSpace&&o.enable(5),E.normalMapTangentSpace&&o.enable(6),E.clearcoat&&o.enable(7),E.iridescence&&o.enable(8),E.alphaTest&&o.enable(9),E.vertexColors&&o.enable(10),E.vertexAlphas&&o.enable(11),E.vertexUv1s&&o.enable(12),E.vertexUv2s&&o.enable(13),E.vertexUv3s&&o.enable(14),E.vertexTangents&&o.enable(15),E.anisotropy&&o.enable(16),E.alphaHash&&o.enable(17),E.batching&&o.enable(18),E.dispersion&&o.enable(19),E.retroreflection&&o.enable(24),E.diffuseRoughness&&o.enable(25),E.batchingColor&&o.enable(20),E.gradientMap&&o.enable(21),E.packedNormalMap&&o.enable(22),E.vertexNormals&&o.enable(23),_.push(o.mask),o.disableAll(),E.fog&&o.enable(0),E.useFog&&o.enable(1),E.flatShading&&o.enable(2),E.logarithmicDepthBuffer&&o.enable(3),E.reversedDepthBuffer&&o.enable(4),E.skinning&&o.enable(5),E.morphTargets&&o.enable(6),E.morphNormals&&o.enable(7),E.morphColors&&o.enable(8),E.premultipliedAlpha&&o.enable(9),E.shadowMapEnabled&&o.enable(10),E.doubleSided&&o.enable(11),E.flipSided&&o.enable(12),E.useDepthPacking&&o.enable(13),E.dithering&&o.enable(14),E.transmission&&o.enable(15),E.sheen&&o.enable(16),E.opaque&&o.enable(17),E.pointsUvs&&o.enable(18),E.decodeVideoTexture&&o.enable(19),E.decodeVideoTextureEmissive&&o.enable(20),E.alphaToCoverage&&o.enable(21),E.numLightProbeGrids>0&&o.enable(22),E.hasPositionAttribute&&o.enable(23),_.push(o.mask)}function b(_){let E=d[_.type],F;if(E){let L=gs[E];F=mx.clone(L.uniforms)}else F=_.uniforms;return F}function T(_,E){let F=h.get(E);return F!==void 0?++F.usedTimes:(F=new _R(i,E,_,s),c.push(F),h.set(E,F)),F}function x(_){if(--_.usedTimes===0){let E=c.indexOf(_);c[E]=c[c.length-1],c.pop(),h.delete(_.cacheKey),_.destroy()}}function C(_){a.remove(_)}function A(){a.dispose()}return{getParameters:p,getProgramCacheKey:y,getUniforms:b,acquireProgram:T,releaseProgram:x,releaseShaderCache:C,programs:c,dispose:A}}function SR(){let i=new WeakMap;function t(o){return i.has(o)}function e(o){let a=i.get(o);return a===void 0&&(a={},i.set(o,a)),a}function n(o){i.delete(o)}function s(o,a,l){i.get(o)[a]=l}function r(){i=new WeakMap}return{has:t,get:e,remove:n,update:s,dispose:r}}function MR(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.material.id!==t.material.id?i.material.id-t.material.id:i.materialVariant!==t.materialVariant?i.materialVariant-t.materialVariant:i.z!==t.z?i.z-t.z:i.id-t.id}function kx(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.z!==t.z?t.z-i.z:i.id-t.id}function Ox(){let i=[],t=0,e=[],n=[],s=[];function r(){t=0,e.length=0,n.length=0,s.length=0}function o(d){let f=0;return d.isInstancedMesh&&(f+=2),d.isSkinnedMesh&&(f+=1),f}function a(d,f,p,y,m,g){let b=i[t];return b===void 0?(b={id:d.id,object:d,geometry:f,material:p,materialVariant:o(d),groupOrder:y,renderOrder:d.renderOrder,z:m,group:g},i[t]=b):(b.id=d.id,b.object=d,b.geometry=f,b.material=p,b.materialVariant=o(d),b.groupOrder=y,b.renderOrder=d.renderOrder,b.z=m,b.group=g),t++,b}function l(d,f,p,y,m,g,b){b.reversedDepth===!0&&(m=-m);let T=a(d,f,p,y,m,g);p.transmission>0?n.push(T):p.transparent===!0?s.push(T):e.push(T)}function c(d,f,p,y,m,g){let b=a(d,f,p,y,m,g);p.transmission>0?n.unshift(b):p.transparent===!0?s.unshift(b):e.unshift(b)}function h(d,f){e.length>1&&e.sort(d||MR),n.length>1&&n.sort(f||kx),s.length>1&&s.sort(f||kx)}function u(){for(let d=t,f=i.length;d<f;d++){let p=i[d];if(p.id===null)break;p.id=null,p.object=null,p.geometry=null,p.material=null,p.group=null}}return{opaque:e,transmissive:n,transparent:s,init:r,push:l,unshift:c,finish:u,sort:h}}function wR(){let i=new WeakMap;function t(n,s){let r=i.get(n),o;return r===void 0?(o=new Ox,i.set(n,[o])):s>=r.length?(o=new Ox,r.push(o)):o=r[s],o}function e(){i=new WeakMap}return{get:t,dispose:e}}function TR(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={direction:new z,color:new Re};break;case"SpotLight":e={position:new z,direction:new z,color:new Re,distance:0,coneCos:0,penumbraCos:0,decay:0};break;case"PointLight":e={position:new z,color:new Re,distance:0,decay:0};break;case"HemisphereLight":e={direction:new z,skyColor:new Re,groundColor:new Re};break;case"RectAreaLight":e={color:new Re,position:new z,halfWidth:new z,halfHeight:new z};break}return i[t.id]=e,e}}}function ER(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt};break;case"SpotLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt};break;case"PointLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt,shadowCameraNear:1,shadowCameraFar:1e3};break}return i[t.id]=e,e}}}var AR=0;function CR(i,t){return(t.castShadow?2:0)-(i.castShadow?2:0)+(t.map?1:0)-(i.map?1:0)}function RR(i){let t=new TR,e=ER(),n={version:0,hash:{sunLength:-1,directionalLength:-1,pointLength:-1,spotLength:-1,rectAreaLength:-1,hemiLength:-1,numSunShadows:-1,numDirectionalShadows:-1,numPointShadows:-1,numSpotShadows:-1,numSpotMaps:-1,numLightProbes:-1},ambient:[0,0,0],probe:[],sun:[],sunShadow:[],sunShadowMap:[],sunShadowMatrix:[],sunShadowCascade:[],directional:[],directionalShadow:[],directionalShadowMap:[],directionalShadowMatrix:[],spot:[],spotLightMap:[],spotShadow:[],spotShadowMap:[],spotLightMatrix:[],rectArea:[],rectAreaLTC1:null,rectAreaLTC2:null,point:[],pointShadow:[],pointShadowMap:[],pointShadowMatrix:[],hemi:[],numSpotLightShadowsWithMaps:0,numLightProbes:0};for(let c=0;c<9;c++)n.probe.push(new z);let s=new z,r=new Ze,o=new Ze;function a(c){let h=0,u=0,d=0;for(let V=0;V<9;V++)n.probe[V].set(0,0,0);let f=0,p=0,y=0,m=0,g=0,b=0,T=0,x=0,C=0,A=0,_=0,E=0,F=0,L=0;c.sort(CR);for(let V=0,$=c.length;V<$;V++){let D=c[V],H=D.color,q=D.intensity,G=D.distance,ct=null;if(D.shadow&&D.shadow.map&&(D.shadow.map.texture.format===vr?ct=D.shadow.map.texture:ct=D.shadow.map.depthTexture||D.shadow.map.texture),D.isAmbientLight)h+=H.r*q,u+=H.g*q,d+=H.b*q;else if(D.isLightProbe){for(let K=0;K<9;K++)n.probe[K].addScaledVector(D.sh.coefficients[K],q);L++}else if(D.isSunLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize.copy(Q.mapSize).multiply(Q.getFrameExtents()),n.sunShadow[p]=et,n.sunShadowMap[p]=ct;let ft=Q.getViewportCount();for(let ht=0;ht<ft;ht++)n.sunShadowMatrix[y+ht]=Q.getMatrix(ht),n.sunShadowCascade[y+ht]=Q._cascadeData[ht];y+=ft,p++}n.sun[f]=K,f++}else if(D.isDirectionalLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,n.directionalShadow[m]=et,n.directionalShadowMap[m]=ct,n.directionalShadowMatrix[m]=D.shadow.matrix,C++}n.directional[m]=K,m++}else if(D.isSpotLight){let K=t.get(D);K.position.setFromMatrixPosition(D.matrixWorld),K.color.copy(H).multiplyScalar(q),K.distance=G,K.coneCos=Math.cos(D.angle),K.penumbraCos=Math.cos(D.angle*(1-D.penumbra)),K.decay=D.decay,n.spot[b]=K;let Q=D.shadow;if(D.map&&(n.spotLightMap[E]=D.map,E++,Q.updateMatrices(D),D.castShadow&&F++),n.spotLightMatrix[b]=Q.matrix,D.castShadow){let et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,n.spotShadow[b]=et,n.spotShadowMap[b]=ct,_++}b++}else if(D.isRectAreaLight){let K=t.get(D);K.color.copy(H).multiplyScalar(q),K.halfWidth.set(D.width*.5,0,0),K.halfHeight.set(0,D.height*.5,0),n.rectArea[T]=K,T++}else if(D.isPointLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),K.distance=D.distance,K.decay=D.decay,D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,et.shadowCameraNear=Q.camera.near,et.shadowCameraFar=Q.camera.far,n.pointShadow[g]=et,n.pointShadowMap[g]=ct,n.pointShadowMatrix[g]=D.shadow.matrix,A++}n.point[g]=K,g++}else if(D.isHemisphereLight){let K=t.get(D);K.skyColor.copy(D.color).multiplyScalar(q),K.groundColor.copy(D.groundColor).multiplyScalar(q),n.hemi[x]=K,x++}}T>0&&(i.has("OES_texture_float_linear")===!0?(n.rectAreaLTC1=Ut.LTC_FLOAT_1,n.rectAreaLTC2=Ut.LTC_FLOAT_2):(n.rectAreaLTC1=Ut.LTC_HALF_1,n.rectAreaLTC2=Ut.LTC_HALF_2)),n.ambient[0]=h,n.ambient[1]=u,n.ambient[2]=d;let I=n.hash;(I.sunLength!==f||I.directionalLength!==m||I.pointLength!==g||I.spotLength!==b||I.rectAreaLength!==T||I.hemiLength!==x||I.numSunShadows!==p||I.numDirectionalShadows!==C||I.numPointShadows!==A||I.numSpotShadows!==_||I.numSpotMaps!==E||I.numLightProbes!==L)&&(n.sun.length=f,n.directional.length=m,n.spot.length=b,n.rectArea.length=T,n.point.length=g,n.hemi.length=x,n.sunShadow.length=p,n.sunShadowMap.length=p,n.sunShadowMatrix.length=y,n.sunShadowCascade.length=y,n.directionalShadow.length=C,n.directionalShadowMap.length=C,n.directionalShadowMatrix.length=C,n.pointShadow.length=A,n.pointShadowMap.length=A,n.pointShadowMatrix.length=A,n.spotShadow.length=_,n.spotShadowMap.length=_,n.spotLightMatrix.length=_+E-F,n.spotLightMap.length=E,n.numSpotLightShadowsWithMaps=F,n.numLightProbes=L,I.sunLength=f,I.directionalLength=m,I.pointLength=g,I.spotLength=b,I.rectAreaLength=T,I.hemiLength=x,I.numSunShadows=p,I.numDirectionalShadows=C,I.numPointShadows=A,I.numSpotShadows=_,I.numSpotMaps=E,I.numLightProbes=L,n.version=AR++)}function l(c,h){let u=0,d=0,f=0,p=0,y=0,m=0,g=h.matrixWorldInverse;for(let b=0,T=c.length;b<T;b++){let x=c[b];if(x.isSunLight){let C=n.sun[u];C.direction.setFromMatrixPosition(x.matrixWorld),C.direction.transformDirection(g),u++}else if(x.isDirectionalLight){let C=n.directional[d];C.direction.setFromMatrixPosition(x.matrixWorld),s.setFromMatrixPosition(x.target.matrixWorld),C.direction.sub(s),C.direction.transformDirection(g),d++}else if(x.isSpotLight){let C=n.spot[p];C.position.setFromMatrixPosition(x.matrixWorld),C.position.applyMatrix4(g),C.direction.setFromMatrixPosition(x.matrixWorld),s.setFromMatrixPosition(x.target.matrixWorld),C.direction.sub(s),C.direction.transformDirection(g),p++}else if(x.isRectAreaLight){let C=n.rectArea[y];C.position.setFromMatrixPosition(x.matrixWorld),C.position.applyMatrix4(g),o.identity(),r.copy(x.matrixWorld),r.premultiply(g),o.extractRotation(r),C.halfWidth.set(x.width*.5,0,0),C.halfHeight.set(0,x.height*.5,0),C.halfWidth.applyMatrix4(o),C.halfHeight.applyMatrix4(o),y++}else if(x.isPointLight){let C=n.point[f];C.position.setFromMatrixPosition(x.matrixWorld),C.position.applyMatrix4(g),f++}else if(x.isHemisphereLight){let C=n.hemi[m];C.direction.setFromMatrixPosition(x.matrixWorld),C.direction.transformDirection(g),m++}}}return{setup:a,setupView:l,state:n}}function Ux(i){let t=new RR(i),e=[],n=[],s=[];function r(u){h.camera=u,e.length=0,n.length=0,s.length=0}function o(u){u.isLightProbeGrid?s.push(u):e.push(u)}function a(u){n.push(u)}function l(){t.setup(e),s.sort((u,d)=>u.priority-d.priority||u.id-d.id)}function c(u){t.setupView(e,u)}let h={lightsArray:e,shadowsArray:n,lightProbeGridArray:s,camera:null,lights:t,transmissionRenderTarget:{},textureUnits:0};return{init:r,state:h,setupLights:l,setupLightsView:c,pushLight:o,pushShadow:a}}function PR(i){let t=new WeakMap;function e(s,r=0){let o=t.get(s),a;return o===void 0?(a=new Ux(i),t.set(s,[a])):r>=o.length?(a=new Ux(i),o.push(a)):a=o[r],a}function n(){t=new WeakMap}return{get:e,dispose:n}}var IR=`void main() {
	gl_Position = vec4( position, 1.0 );
}`,LR=`uniform sampler2D shadow_pass;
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
			vec2 distribution = texture2D( shadow_pass, ( gl_FragCoord.xy + vec2( uvOffset, 0.0 ) * radius ) / resolution ).rg;
			mean += distribution.x;
			squared_mean += distribution.y * distribution.y + distribution.x * distribution.x;
		#else
			float depth = texture2D( shadow_pass, ( gl_FragCoord.xy + vec2( 0.0, uvOffset ) * radius ) / resolution ).r;
			mean += depth;
			squared_mean += depth * depth;
		#endif
	}
	mean = mean / samples;
	squared_mean = squared_mean / samples;
	float std_dev = sqrt( max( 0.0, squared_mean - mean * mean ) );
	gl_FragColor = vec4( mean, std_dev, 0.0, 1.0 );
}`,DR=[new z(1,0,0),new z(-1,0,0),new z(0,1,0),new z(0,-1,0),new z(0,0,1),new z(0,0,-1)],NR=[new z(0,-1,0),new z(0,-1,0),new z(0,0,1),new z(0,0,-1),new z(0,-1,0),new z(0,-1,0)],Fx=new Ze,jl=new z,Im=new z;function kR(i,t,e){let n=new Gr,s=new gt,r=new gt,o=new an,a=new _u,l=new xu,c={},h=e.maxTextureSize,u={[xr]:ni,[ni]:xr,[$n]:$n},d=new si({defines:{VSM_SAMPLES:8},uniforms:{shadow_pass:{value:null},resolution:{value:new gt},radius:{value:4}},vertexShader:IR,fragmentShader:LR}),f=d.clone();f.defines.HORIZONTAL_PASS=1;let p=new En;p.setAttribute("position",new ei(new Float32Array([-1,-1,.5,3,-1,.5,-1,3,.5]),3));let y=new An(p,d),m=this;this.enabled=!1,this.autoUpdate=!0,this.needsUpdate=!1,this.type=Gl;let g=this.type;this.render=function(A,_,E){if(m.enabled===!1||m.autoUpdate===!1&&m.needsUpdate===!1||A.length===0)return;this.type===R_&&(ne("WebGLShadowMap: PCFSoftShadowMap has been removed. Using PCFShadowMap instead."),this.type=Gl);let F=i.getRenderTarget(),L=i.getActiveCubeFace(),I=i.getActiveMipmapLevel(),V=i.state;V.setBlending($r),V.buffers.depth.getReversed()===!0?V.buffers.color.setClear(0,0,0,0):V.buffers.color.setClear(1,1,1,1),V.buffers.depth.setTest(!0),V.setScissorTest(!1);let $=g!==this.type;$&&_.traverse(function(D){D.material&&(Array.isArray(D.material)?D.material.forEach(H=>H.needsUpdate=!0):D.material.needsUpdate=!0)});for(let D=0,H=A.length;D<H;D++){let q=A[D],G=q.shadow;if(G===void 0){ne("WebGLShadowMap:",q,"has no shadow.");continue}if(G.autoUpdate===!1&&G.needsUpdate===!1)continue;s.copy(G.mapSize);let ct=G.getFrameExtents();s.multiply(ct),r.copy(G.mapSize),(s.x>h||s.y>h)&&(s.x>h&&(r.x=Math.floor(h/ct.x),s.x=r.x*ct.x,G.mapSize.x=r.x),s.y>h&&(r.y=Math.floor(h/ct.y),s.y=r.y*ct.y,G.mapSize.y=r.y));let K=i.state.buffers.depth.getReversed();if(G.camera._reversedDepth=K,G.map===null||$===!0){if(G.map!==null&&(G.map.depthTexture!==null&&(G.map.depthTexture.dispose(),G.map.depthTexture=null),G.map.dispose()),this.type===ha){if(q.isPointLight){ne("WebGLShadowMap: VSM shadow maps are not supported for PointLights. Use PCF or BasicShadowMap instead.");continue}G.map=new _i(s.x,s.y,{format:vr,type:ji,minFilter:pn,magFilter:pn,generateMipmaps:!1}),G.map.texture.name=q.name+".shadowMap",G.map.depthTexture=new zs(s.x,s.y,Ji),G.map.depthTexture.name=q.name+".shadowMapDepth",G.map.depthTexture.format=Fs,G.map.depthTexture.compareFunction=null,G.map.depthTexture.minFilter=Fn,G.map.depthTexture.magFilter=Fn}else q.isPointLight?(G.map=new tc(s.x),G.map.depthTexture=new Sl(s.x,Ki)):(G.map=new _i(s.x,s.y),G.map.depthTexture=new zs(s.x,s.y,Ki)),G.map.depthTexture.name=q.name+".shadowMap",G.map.depthTexture.format=Fs,this.type===Gl?(G.map.depthTexture.compareFunction=K?_m:ym,G.map.depthTexture.minFilter=pn,G.map.depthTexture.magFilter=pn):(G.map.depthTexture.compareFunction=null,G.map.depthTexture.minFilter=Fn,G.map.depthTexture.magFilter=Fn);G.camera.updateProjectionMatrix()}G.map.isWebGLCubeRenderTarget!==!0&&(G.map.width!==s.x||G.map.height!==s.y)&&G.map.setSize(s.x,s.y);let Q=G.map.isWebGLCubeRenderTarget?6:G.getViewportCount();q.isPointLight!==!0&&G.updateMatrices(q,E);let et=(G.camera.layers.mask&4294967294)!==0?G.camera.layers:E.layers;for(let ft=0;ft<Q;ft++){let ht=G.getCamera(ft);if(q.isPointLight){let tt=G.camera,yt=G.matrix,xt=q.distance||tt.far;xt!==tt.far&&(tt.far=xt,tt.updateProjectionMatrix()),jl.setFromMatrixPosition(q.matrixWorld),tt.position.copy(jl),Im.copy(tt.position),Im.add(DR[ft]),tt.up.copy(NR[ft]),tt.lookAt(Im),tt.updateMatrixWorld(),yt.makeTranslation(-jl.x,-jl.y,-jl.z),Fx.multiplyMatrices(tt.projectionMatrix,tt.matrixWorldInverse),G._frustum.setFromProjectionMatrix(Fx,tt.coordinateSystem,tt.reversedDepth)}if(G.map.isWebGLCubeRenderTarget)i.setRenderTarget(G.map,ft),i.clear();else{ft===0&&(i.setRenderTarget(G.map),i.clear());let tt=G.getViewport(ft);o.set(r.x*tt.x,r.y*tt.y,r.x*tt.z,r.y*tt.w),V.viewport(o)}n=G.getFrustum(ft),x(_,E,ht,q,et,this.type)}G.isPointLightShadow!==!0&&this.type===ha&&b(G,E),G.needsUpdate=!1}g=this.type,m.needsUpdate=!1,i.setRenderTarget(F,L,I)};function b(A,_){let E=t.update(y);d.defines.VSM_SAMPLES!==A.blurSamples&&(d.defines.VSM_SAMPLES=A.blurSamples,f.defines.VSM_SAMPLES=A.blurSamples,d.needsUpdate=!0,f.needsUpdate=!0),A.mapPass===null?A.mapPass=new _i(s.x,s.y,{format:vr,type:ji}):(A.mapPass.width!==A.map.width||A.mapPass.height!==A.map.height)&&A.mapPass.setSize(A.map.width,A.map.height),d.uniforms.shadow_pass.value=A.map.depthTexture,d.uniforms.resolution.value.set(A.map.width,A.map.height),d.uniforms.radius.value=A.radius,i.setRenderTarget(A.mapPass),i.clear(),i.renderBufferDirect(_,null,E,d,y,null),f.uniforms.shadow_pass.value=A.mapPass.texture,f.uniforms.resolution.value.set(A.map.width,A.map.height),f.uniforms.radius.value=A.radius,i.setRenderTarget(A.map),i.clear(),i.renderBufferDirect(_,null,E,f,y,null)}function T(A,_,E,F){let L=null,I=E.isPointLight===!0?A.customDistanceMaterial:A.customDepthMaterial;if(I!==void 0)L=I;else if(L=E.isPointLight===!0?l:a,i.localClippingEnabled&&_.clipShadows===!0&&Array.isArray(_.clippingPlanes)&&_.clippingPlanes.length!==0||_.displacementMap&&_.displacementScale!==0||_.alphaMap&&_.alphaTest>0||_.map&&_.alphaTest>0||_.alphaToCoverage===!0){let V=L.uuid,$=_.uuid,D=c[V];D===void 0&&(D={},c[V]=D);let H=D[$];H===void 0&&(H=L.clone(),D[$]=H,_.addEventListener("dispose",C)),L=H}if(L.visible=_.visible,L.wireframe=_.wireframe,F===ha?L.side=_.shadowSide!==null?_.shadowSide:_.side:L.side=_.shadowSide!==null?_.shadowSide:u[_.side],L.alphaMap=_.alphaMap,L.alphaTest=_.alphaToCoverage===!0?.5:_.alphaTest,L.map=_.map,L.clipShadows=_.clipShadows,L.clippingPlanes=_.clippingPlanes,L.clipIntersection=_.clipIntersection,L.displacementMap=_.displacementMap,L.displacementScale=_.displacementScale,L.displacementBias=_.displacementBias,L.wireframeLinewidth=_.wireframeLinewidth,L.linewidth=_.linewidth,E.isPointLight===!0&&L.isMeshDistanceMaterial===!0){let V=i.properties.get(L);V.light=E}return L}function x(A,_,E,F,L,I){if(A.visible===!1)return;if(A.layers.test(L)&&(A.isMesh||A.isLine||A.isPoints)&&(A.castShadow||A.receiveShadow&&I===ha)&&(!A.frustumCulled||A.intersectsFrustum(n))){A.modelViewMatrix.multiplyMatrices(E.matrixWorldInverse,A.matrixWorld);let D=t.update(A),H=A.material;if(Array.isArray(H)){let q=D.groups;for(let G=0,ct=q.length;G<ct;G++){let K=q[G],Q=H[K.materialIndex];if(Q&&Q.visible){let et=T(A,Q,F,I);A.onBeforeShadow(i,A,_,E,D,et,K),i.renderBufferDirect(E,null,D,et,A,K),A.onAfterShadow(i,A,_,E,D,et,K)}}}else if(H.visible){let q=T(A,H,F,I);A.onBeforeShadow(i,A,_,E,D,q,null),i.renderBufferDirect(E,null,D,q,A,null),A.onAfterShadow(i,A,_,E,D,q,null)}}let $=A.children;for(let D=0,H=$.length;D<H;D++)x($[D],_,E,F,L,I)}function C(A){A.target.removeEventListener("dispose",C);for(let E in c){let F=c[E],L=A.target.uuid;L in F&&(F[L].dispose(),delete F[L])}}}function OR(i,t){function e(){let U=!1,rt=new an,it=null,Rt=new an(0,0,0,0);return{setMask:function(bt){it!==bt&&!U&&(i.colorMask(bt,bt,bt,bt),it=bt)},setLocked:function(bt){U=bt},setClear:function(bt,Ct,Jt,ae,ut){ut===!0&&(bt*=ae,Ct*=ae,Jt*=ae),rt.set(bt,Ct,Jt,ae),Rt.equals(rt)===!1&&(i.clearColor(bt,Ct,Jt,ae),Rt.copy(rt))},reset:function(){U=!1,it=null,Rt.set(-1,0,0,0)}}}function n(){let U=!1,rt=!1,it=null,Rt=null,bt=null;return{setReversed:function(Ct){if(rt!==Ct){let Jt=t.get("EXT_clip_control");Ct?Jt.clipControlEXT(Jt.LOWER_LEFT_EXT,Jt.ZERO_TO_ONE_EXT):Jt.clipControlEXT(Jt.LOWER_LEFT_EXT,Jt.NEGATIVE_ONE_TO_ONE_EXT),rt=Ct;let ae=bt;bt=null,this.setClear(ae)}},getReversed:function(){return rt},setTest:function(Ct){Ct?wt(i.DEPTH_TEST):Ht(i.DEPTH_TEST)},setMask:function(Ct){it!==Ct&&!U&&(i.depthMask(Ct),it=Ct)},setFunc:function(Ct){if(rt&&(Ct=ax[Ct]),Rt!==Ct){switch(Ct){case Kh:i.depthFunc(i.NEVER);break;case Jh:i.depthFunc(i.ALWAYS);break;case jh:i.depthFunc(i.LESS);break;case ta:i.depthFunc(i.LEQUAL);break;case Qh:i.depthFunc(i.EQUAL);break;case tu:i.depthFunc(i.GEQUAL);break;case eu:i.depthFunc(i.GREATER);break;case nu:i.depthFunc(i.NOTEQUAL);break;default:i.depthFunc(i.LEQUAL)}Rt=Ct}},setLocked:function(Ct){U=Ct},setClear:function(Ct){bt!==Ct&&(bt=Ct,rt&&(Ct=1-Ct),i.clearDepth(Ct))},reset:function(){U=!1,it=null,Rt=null,bt=null,rt=!1}}}function s(){let U=!1,rt=null,it=null,Rt=null,bt=null,Ct=null,Jt=null,ae=null,ut=null;return{setTest:function(Xt){U||(Xt?wt(i.STENCIL_TEST):Ht(i.STENCIL_TEST))},setMask:function(Xt){rt!==Xt&&!U&&(i.stencilMask(Xt),rt=Xt)},setFunc:function(Xt,le,Nt){(it!==Xt||Rt!==le||bt!==Nt)&&(i.stencilFunc(Xt,le,Nt),it=Xt,Rt=le,bt=Nt)},setOp:function(Xt,le,Nt){(Ct!==Xt||Jt!==le||ae!==Nt)&&(i.stencilOp(Xt,le,Nt),Ct=Xt,Jt=le,ae=Nt)},setLocked:function(Xt){U=Xt},setClear:function(Xt){ut!==Xt&&(i.clearStencil(Xt),ut=Xt)},reset:function(){U=!1,rt=null,it=null,Rt=null,bt=null,Ct=null,Jt=null,ae=null,ut=null}}}let r=new e,o=new n,a=new s,l={},c=new WeakMap,h={},u={},d={},f=new WeakMap,p=[],y=null,m=!1,g=null,b=null,T=null,x=null,C=null,A=null,_=null,E=new Re(0,0,0),F=0,L=!1,I=null,V=null,$=null,D=null,H=null,q=i.getParameter(i.MAX_COMBINED_TEXTURE_IMAGE_UNITS),G=!1,ct=0,K=i.getParameter(i.VERSION);K.indexOf("WebGL")!==-1?(ct=parseFloat(/^WebGL (\d)/.exec(K)[1]),G=ct>=1):K.indexOf("OpenGL ES")!==-1&&(ct=parseFloat(/^OpenGL ES (\d)/.exec(K)[1]),G=ct>=2);let Q=null,et={},ft=i.getParameter(i.SCISSOR_BOX),ht=i.getParameter(i.VIEWPORT),tt=new an().fromArray(ft),yt=new an().fromArray(ht);function xt(U,rt,it,Rt){let bt=new Uint8Array(4),Ct=i.createTexture();i.bindTexture(U,Ct),i.texParameteri(U,i.TEXTURE_MIN_FILTER,i.NEAREST),i.texParameteri(U,i.TEXTURE_MAG_FILTER,i.NEAREST);for(let Jt=0;Jt<it;Jt++)U===i.TEXTURE_3D||U===i.TEXTURE_2D_ARRAY?i.texImage3D(rt,0,i.RGBA,1,1,Rt,0,i.RGBA,i.UNSIGNED_BYTE,bt):i.texImage2D(rt+Jt,0,i.RGBA,1,1,0,i.RGBA,i.UNSIGNED_BYTE,bt);return Ct}let Lt={};Lt[i.TEXTURE_2D]=xt(i.TEXTURE_2D,i.TEXTURE_2D,1),Lt[i.TEXTURE_CUBE_MAP]=xt(i.TEXTURE_CUBE_MAP,i.TEXTURE_CUBE_MAP_POSITIVE_X,6),Lt[i.TEXTURE_2D_ARRAY]=xt(i.TEXTURE_2D_ARRAY,i.TEXTURE_2D_ARRAY,1,1),Lt[i.TEXTURE_3D]=xt(i.TEXTURE_3D,i.TEXTURE_3D,1,1),r.setClear(0,0,0,1),o.setClear(1),a.setClear(0),wt(i.DEPTH_TEST),o.setFunc(ta),Ft(!1),Dt(Kp),wt(i.CULL_FACE),vt($r);function wt(U){h[U]!==!0&&(i.enable(U),h[U]=!0)}function Ht(U){h[U]!==!1&&(i.disable(U),h[U]=!1)}function se(U,rt){return d[U]!==rt?(i.bindFramebuffer(U,rt),d[U]=rt,U===i.DRAW_FRAMEBUFFER&&(d[i.FRAMEBUFFER]=rt),U===i.FRAMEBUFFER&&(d[i.DRAW_FRAMEBUFFER]=rt),!0):!1}function Kt(U,rt){let it=p,Rt=!1;if(U){it=f.get(rt),it===void 0&&(it=[],f.set(rt,it));let bt=U.textures;if(it.length!==bt.length||it[0]!==i.COLOR_ATTACHMENT0){for(let Ct=0,Jt=bt.length;Ct<Jt;Ct++)it[Ct]=i.COLOR_ATTACHMENT0+Ct;it.length=bt.length,Rt=!0}}else it[0]!==i.BACK&&(it[0]=i.BACK,Rt=!0);Rt&&i.drawBuffers(it)}function re(U){return y!==U?(i.useProgram(U),y=U,!0):!1}let ie={[Xr]:i.FUNC_ADD,[P_]:i.FUNC_SUBTRACT,[I_]:i.FUNC_REVERSE_SUBTRACT};ie[L_]=i.MIN,ie[D_]=i.MAX;let ot={[N_]:i.ZERO,[Lu]:i.ONE,[k_]:i.SRC_COLOR,[tm]:i.SRC_ALPHA,[G_]:i.SRC_ALPHA_SATURATE,[B_]:i.DST_COLOR,[U_]:i.DST_ALPHA,[O_]:i.ONE_MINUS_SRC_COLOR,[Hl]:i.ONE_MINUS_SRC_ALPHA,[z_]:i.ONE_MINUS_DST_COLOR,[F_]:i.ONE_MINUS_DST_ALPHA,[H_]:i.CONSTANT_COLOR,[V_]:i.ONE_MINUS_CONSTANT_COLOR,[W_]:i.CONSTANT_ALPHA,[$_]:i.ONE_MINUS_CONSTANT_ALPHA};function vt(U,rt,it,Rt,bt,Ct,Jt,ae,ut,Xt){if(U===$r){m===!0&&(Ht(i.BLEND),m=!1);return}if(m===!1&&(wt(i.BLEND),m=!0),U!==Iu){if(U!==g||Xt!==L){if((b!==Xr||C!==Xr)&&(i.blendEquation(i.FUNC_ADD),b=Xr,C=Xr),Xt)switch(U){case ua:i.blendFuncSeparate(i.ONE,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case Jp:i.blendFunc(i.ONE,i.ONE);break;case jp:i.blendFuncSeparate(i.ZERO,i.ONE_MINUS_SRC_COLOR,i.ZERO,i.ONE);break;case Qp:i.blendFuncSeparate(i.DST_COLOR,i.ONE_MINUS_SRC_ALPHA,i.ZERO,i.ONE);break;default:ce("WebGLState: Invalid blending: ",U);break}else switch(U){case ua:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case Jp:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE,i.ONE,i.ONE);break;case jp:ce("WebGLState: SubtractiveBlending requires material.premultipliedAlpha = true");break;case Qp:ce("WebGLState: MultiplyBlending requires material.premultipliedAlpha = true");break;default:ce("WebGLState: Invalid blending: ",U);break}T=null,x=null,A=null,_=null,E.set(0,0,0),F=0,g=U,L=Xt}return}bt=bt||rt,Ct=Ct||it,Jt=Jt||Rt,(rt!==b||bt!==C)&&(i.blendEquationSeparate(ie[rt],ie[bt]),b=rt,C=bt),(it!==T||Rt!==x||Ct!==A||Jt!==_)&&(i.blendFuncSeparate(ot[it],ot[Rt],ot[Ct],ot[Jt]),T=it,x=Rt,A=Ct,_=Jt),(ae.equals(E)===!1||ut!==F)&&(i.blendColor(ae.r,ae.g,ae.b,ut),E.copy(ae),F=ut),g=U,L=!1}function _t(U,rt){U.side===$n?Ht(i.CULL_FACE):wt(i.CULL_FACE);let it=U.side===ni;rt&&(it=!it),Ft(it),U.blending===ua&&U.transparent===!1?vt($r):vt(U.blending,U.blendEquation,U.blendSrc,U.blendDst,U.blendEquationAlpha,U.blendSrcAlpha,U.blendDstAlpha,U.blendColor,U.blendAlpha,U.premultipliedAlpha),o.setFunc(U.depthFunc),o.setTest(U.depthTest),o.setMask(U.depthWrite),r.setMask(U.colorWrite);let Rt=U.stencilWrite;a.setTest(Rt),Rt&&(a.setMask(U.stencilWriteMask),a.setFunc(U.stencilFunc,U.stencilRef,U.stencilFuncMask),a.setOp(U.stencilFail,U.stencilZFail,U.stencilZPass)),Bt(U.polygonOffset,U.polygonOffsetFactor,U.polygonOffsetUnits),U.alphaToCoverage===!0?wt(i.SAMPLE_ALPHA_TO_COVERAGE):Ht(i.SAMPLE_ALPHA_TO_COVERAGE)}function Ft(U){I!==U&&(U?i.frontFace(i.CW):i.frontFace(i.CCW),I=U)}function Dt(U){U!==A_?(wt(i.CULL_FACE),U!==V&&(U===Kp?i.cullFace(i.BACK):U===C_?i.cullFace(i.FRONT):i.cullFace(i.FRONT_AND_BACK))):Ht(i.CULL_FACE),V=U}function ee(U){U!==$&&(G&&i.lineWidth(U),$=U)}function Bt(U,rt,it){U?(wt(i.POLYGON_OFFSET_FILL),(D!==rt||H!==it)&&(D=rt,H=it,o.getReversed()&&(rt=-rt,it=-it),i.polygonOffset(rt,it))):Ht(i.POLYGON_OFFSET_FILL)}function me(U){U?wt(i.SCISSOR_TEST):Ht(i.SCISSOR_TEST)}function de(U){U===void 0&&(U=i.TEXTURE0+q-1),Q!==U&&(i.activeTexture(U),Q=U)}function xe(U,rt,it){it===void 0&&(Q===null?it=i.TEXTURE0+q-1:it=Q);let Rt=et[it];Rt===void 0&&(Rt={type:void 0,texture:void 0},et[it]=Rt),(Rt.type!==U||Rt.texture!==rt)&&(Q!==it&&(i.activeTexture(it),Q=it),i.bindTexture(U,rt||Lt[U]),Rt.type=U,Rt.texture=rt)}function O(){let U=et[Q];U!==void 0&&U.type!==void 0&&(i.bindTexture(U.type,null),U.type=void 0,U.texture=void 0)}function St(){try{i.compressedTexImage2D(...arguments)}catch(U){ce("WebGLState:",U)}}function $t(){try{i.compressedTexImage3D(...arguments)}catch(U){ce("WebGLState:",U)}}function he(){try{i.texSubImage2D(...arguments)}catch(U){ce("WebGLState:",U)}}function Tt(){try{i.texSubImage3D(...arguments)}catch(U){ce("WebGLState:",U)}}function Ue(){try{i.compressedTexSubImage2D(...arguments)}catch(U){ce("WebGLState:",U)}}function Yt(){try{i.compressedTexSubImage3D(...arguments)}catch(U){ce("WebGLState:",U)}}function te(){try{i.texStorage2D(...arguments)}catch(U){ce("WebGLState:",U)}}function R(){try{i.texStorage3D(...arguments)}catch(U){ce("WebGLState:",U)}}function S(){try{i.texImage2D(...arguments)}catch(U){ce("WebGLState:",U)}}function X(){try{i.texImage3D(...arguments)}catch(U){ce("WebGLState:",U)}}function dt(U){return u[U]!==void 0?u[U]:i.getParameter(U)}function at(U,rt){u[U]!==rt&&(i.pixelStorei(U,rt),u[U]=rt)}function Mt(U){tt.equals(U)===!1&&(i.scissor(U.x,U.y,U.z,U.w),tt.copy(U))}function Et(U){yt.equals(U)===!1&&(i.viewport(U.x,U.y,U.z,U.w),yt.copy(U))}function nt(U,rt){let it=c.get(rt);it===void 0&&(it=new WeakMap,c.set(rt,it));let Rt=it.get(U);Rt===void 0&&(Rt=i.getUniformBlockIndex(rt,U.name),i.uniformBlockBinding(rt,Rt,Rt),it.set(U,Rt))}function st(U,rt,it){let bt=c.get(rt).get(U);l[bt]!==it&&(i.bindBufferBase(i.UNIFORM_BUFFER,bt,it),l[bt]=it)}function mt(){i.disable(i.BLEND),i.disable(i.CULL_FACE),i.disable(i.DEPTH_TEST),i.disable(i.POLYGON_OFFSET_FILL),i.disable(i.SCISSOR_TEST),i.disable(i.STENCIL_TEST),i.disable(i.SAMPLE_ALPHA_TO_COVERAGE),i.blendEquation(i.FUNC_ADD),i.blendFunc(i.ONE,i.ZERO),i.blendFuncSeparate(i.ONE,i.ZERO,i.ONE,i.ZERO),i.blendColor(0,0,0,0),i.colorMask(!0,!0,!0,!0),i.clearColor(0,0,0,0),i.depthMask(!0),i.depthFunc(i.LESS),o.setReversed(!1),i.clearDepth(1),i.stencilMask(4294967295),i.stencilFunc(i.ALWAYS,0,4294967295),i.stencilOp(i.KEEP,i.KEEP,i.KEEP),i.clearStencil(0),i.cullFace(i.BACK),i.frontFace(i.CCW),i.polygonOffset(0,0),i.activeTexture(i.TEXTURE0),i.bindFramebuffer(i.FRAMEBUFFER,null),i.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),i.bindFramebuffer(i.READ_FRAMEBUFFER,null),i.useProgram(null),i.lineWidth(1),i.scissor(0,0,i.canvas.width,i.canvas.height),i.viewport(0,0,i.canvas.width,i.canvas.height),i.pixelStorei(i.PACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,!1),i.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,!1),i.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,i.BROWSER_DEFAULT_WEBGL),i.pixelStorei(i.PACK_ROW_LENGTH,0),i.pixelStorei(i.PACK_SKIP_PIXELS,0),i.pixelStorei(i.PACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_ROW_LENGTH,0),i.pixelStorei(i.UNPACK_IMAGE_HEIGHT,0),i.pixelStorei(i.UNPACK_SKIP_PIXELS,0),i.pixelStorei(i.UNPACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_SKIP_IMAGES,0),h={},u={},Q=null,et={},d={},l={},f=new WeakMap,p=[],y=null,m=!1,g=null,b=null,T=null,x=null,C=null,A=null,_=null,E=new Re(0,0,0),F=0,L=!1,I=null,V=null,$=null,D=null,H=null,tt.set(0,0,i.canvas.width,i.canvas.height),yt.set(0,0,i.canvas.width,i.canvas.height),r.reset(),o.reset(),a.reset()}return{buffers:{color:r,depth:o,stencil:a},enable:wt,disable:Ht,bindFramebuffer:se,drawBuffers:Kt,useProgram:re,setBlending:vt,setMaterial:_t,setFlipSided:Ft,setCullFace:Dt,setLineWidth:ee,setPolygonOffset:Bt,setScissorTest:me,activeTexture:de,bindTexture:xe,unbindTexture:O,compressedTexImage2D:St,compressedTexImage3D:$t,texImage2D:S,texImage3D:X,pixelStorei:at,getParameter:dt,updateUBOMapping:nt,uniformBlockBinding:st,texStorage2D:te,texStorage3D:R,texSubImage2D:he,texSubImage3D:Tt,compressedTexSubImage2D:Ue,compressedTexSubImage3D:Yt,scissor:Mt,viewport:Et,reset:mt}}function UR(i,t,e,n,s,r,o){let a=t.has("WEBGL_multisampled_render_to_texture")?t.get("WEBGL_multisampled_render_to_texture"):null,l=typeof navigator>"u"?!1:/OculusBrowser/g.test(navigator.userAgent),c=new gt,h=new WeakMap,u=new Set,d,f=new WeakMap,p=new Set,y=new FinalizationRegistry(R=>p.delete(R)),m=!1;try{m=typeof OffscreenCanvas<"u"&&new OffscreenCanvas(1,1).getContext("2d")!==null}catch{}function g(R,S){return m?new OffscreenCanvas(R,S):pl("canvas")}function b(R,S,X){let dt=1,at=te(R);if((at.width>X||at.height>X)&&(dt=X/Math.max(at.width,at.height)),dt<1)if(typeof HTMLImageElement<"u"&&R instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&R instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&R instanceof ImageBitmap||typeof VideoFrame<"u"&&R instanceof VideoFrame){let Mt=Math.floor(dt*at.width),Et=Math.floor(dt*at.height);d===void 0&&(d=g(Mt,Et));let nt=S?g(Mt,Et):d;return nt.width=Mt,nt.height=Et,nt.getContext("2d").drawImage(R,0,0,Mt,Et),ne("WebGLRenderer: Texture has been resized from ("+at.width+"x"+at.height+") to ("+Mt+"x"+Et+")."),nt}else return"data"in R&&ne("WebGLRenderer: Image in DataTexture is too big ("+at.width+"x"+at.height+")."),R;return R}function T(R){return R.generateMipmaps}function x(R){i.generateMipmap(R)}function C(R){return R.isWebGLCubeRenderTarget?i.TEXTURE_CUBE_MAP:R.isWebGL3DRenderTarget?i.TEXTURE_3D:R.isWebGLArrayRenderTarget||R.isCompressedArrayTexture?i.TEXTURE_2D_ARRAY:i.TEXTURE_2D}function A(R,S,X,dt,at,Mt=!1){if(R!==null){if(i[R]!==void 0)return i[R];ne("WebGLRenderer: Attempt to use non-existing WebGL internal format '"+R+"'")}let Et;dt&&(Et=t.get("EXT_texture_norm16"),Et||ne("WebGLRenderer: Unable to use normalized textures without EXT_texture_norm16 extension"));let nt=S;if(S===i.RED&&(X===i.FLOAT&&(nt=i.R32F),X===i.HALF_FLOAT&&(nt=i.R16F),X===i.UNSIGNED_BYTE&&(nt=i.R8),X===i.UNSIGNED_SHORT&&Et&&(nt=Et.R16_EXT),X===i.SHORT&&Et&&(nt=Et.R16_SNORM_EXT)),S===i.RED_INTEGER&&(X===i.UNSIGNED_BYTE&&(nt=i.R8UI),X===i.UNSIGNED_SHORT&&(nt=i.R16UI),X===i.UNSIGNED_INT&&(nt=i.R32UI),X===i.BYTE&&(nt=i.R8I),X===i.SHORT&&(nt=i.R16I),X===i.INT&&(nt=i.R32I)),S===i.RG&&(X===i.FLOAT&&(nt=i.RG32F),X===i.HALF_FLOAT&&(nt=i.RG16F),X===i.UNSIGNED_BYTE&&(nt=i.RG8),X===i.UNSIGNED_SHORT&&Et&&(nt=Et.RG16_EXT),X===i.SHORT&&Et&&(nt=Et.RG16_SNORM_EXT)),S===i.RG_INTEGER&&(X===i.UNSIGNED_BYTE&&(nt=i.RG8UI),X===i.UNSIGNED_SHORT&&(nt=i.RG16UI),X===i.UNSIGNED_INT&&(nt=i.RG32UI),X===i.BYTE&&(nt=i.RG8I),X===i.SHORT&&(nt=i.RG16I),X===i.INT&&(nt=i.RG32I)),S===i.RGB_INTEGER&&(X===i.UNSIGNED_BYTE&&(nt=i.RGB8UI),X===i.UNSIGNED_SHORT&&(nt=i.RGB16UI),X===i.UNSIGNED_INT&&(nt=i.RGB32UI),X===i.BYTE&&(nt=i.RGB8I),X===i.SHORT&&(nt=i.RGB16I),X===i.INT&&(nt=i.RGB32I)),S===i.RGBA_INTEGER&&(X===i.UNSIGNED_BYTE&&(nt=i.RGBA8UI),X===i.UNSIGNED_SHORT&&(nt=i.RGBA16UI),X===i.UNSIGNED_INT&&(nt=i.RGBA32UI),X===i.BYTE&&(nt=i.RGBA8I),X===i.SHORT&&(nt=i.RGBA16I),X===i.INT&&(nt=i.RGBA32I)),S===i.RGB&&(X===i.UNSIGNED_SHORT&&Et&&(nt=Et.RGB16_EXT),X===i.SHORT&&Et&&(nt=Et.RGB16_SNORM_EXT),X===i.UNSIGNED_INT_5_9_9_9_REV&&(nt=i.RGB9_E5),X===i.UNSIGNED_INT_10F_11F_11F_REV&&(nt=i.R11F_G11F_B10F)),S===i.RGBA){let st=Mt?dl:Te.getTransfer(at);X===i.FLOAT&&(nt=i.RGBA32F),X===i.HALF_FLOAT&&(nt=i.RGBA16F),X===i.UNSIGNED_BYTE&&(nt=st===Be?i.SRGB8_ALPHA8:i.RGBA8),X===i.UNSIGNED_SHORT&&Et&&(nt=Et.RGBA16_EXT),X===i.SHORT&&Et&&(nt=Et.RGBA16_SNORM_EXT),X===i.UNSIGNED_SHORT_4_4_4_4&&(nt=i.RGBA4),X===i.UNSIGNED_SHORT_5_5_5_1&&(nt=i.RGB5_A1)}return(nt===i.R16F||nt===i.R32F||nt===i.RG16F||nt===i.RG32F||nt===i.RGBA16F||nt===i.RGBA32F)&&t.get("EXT_color_buffer_float"),nt}function _(R,S){let X;return R?S===null||S===Ki||S===Yr?X=i.DEPTH24_STENCIL8:S===Ji?X=i.DEPTH32F_STENCIL8:S===pa&&(X=i.DEPTH24_STENCIL8,ne("DepthTexture: 16 bit depth attachment is not supported with stencil. Using 24-bit attachment.")):S===null||S===Ki||S===Yr?X=i.DEPTH_COMPONENT24:S===Ji?X=i.DEPTH_COMPONENT32F:S===pa&&(X=i.DEPTH_COMPONENT16),X}function E(R,S){return T(R)===!0||R.isFramebufferTexture&&R.minFilter!==Fn&&R.minFilter!==pn?Math.log2(Math.max(S.width,S.height))+1:R.mipmaps.length>0?R.mipmaps.length:R.isCompressedTexture&&Array.isArray(R.image)?S.mipmaps.length:1}function F(R){let S=new WeakRef(R);n.get(R).__ref=S,p.add(S),y.register(R,S,S)}function L(R){let S=n.get(R).__ref;S!==void 0&&(p.delete(S),y.unregister(S))}function I(R){$(R.target)}function V(R){D(R.target)}function $(R){R.removeEventListener("dispose",I),L(R),q(R),R.isVideoTexture&&h.delete(R),R.isHTMLTexture&&u.delete(R)}function D(R){R.removeEventListener("dispose",V),L(R),ct(R)}function H(){for(let R of p){let S=R.deref();S!==void 0&&(S.isRenderTarget===!0?D(S):$(S))}p.clear(),u.clear()}function q(R){let S=n.get(R);if(S.__webglInit===void 0)return;let X=R.source,dt=f.get(X);if(dt){let at=dt[S.__cacheKey];at.usedTimes--,at.usedTimes===0&&G(R),Object.keys(dt).length===0&&f.delete(X)}n.remove(R)}function G(R){let S=n.get(R);i.deleteTexture(S.__webglTexture);let X=R.source,dt=f.get(X);delete dt[S.__cacheKey],o.memory.textures--}function ct(R){let S=n.get(R);S.__depthDisposeCallback&&S.__depthDisposeCallback();let X=R.depthTexture;if(X&&X.renderTarget===R&&$(X),R.isWebGLCubeRenderTarget)for(let at=0;at<6;at++){if(Array.isArray(S.__webglFramebuffer[at]))for(let Mt=0;Mt<S.__webglFramebuffer[at].length;Mt++)i.deleteFramebuffer(S.__webglFramebuffer[at][Mt]);else i.deleteFramebuffer(S.__webglFramebuffer[at]);S.__webglDepthbuffer&&i.deleteRenderbuffer(S.__webglDepthbuffer[at])}else{if(Array.isArray(S.__webglFramebuffer))for(let at=0;at<S.__webglFramebuffer.length;at++)i.deleteFramebuffer(S.__webglFramebuffer[at]);else i.deleteFramebuffer(S.__webglFramebuffer);if(S.__webglDepthbuffer&&i.deleteRenderbuffer(S.__webglDepthbuffer),S.__webglMultisampledFramebuffer&&i.deleteFramebuffer(S.__webglMultisampledFramebuffer),S.__webglColorRenderbuffer)for(let at=0;at<S.__webglColorRenderbuffer.length;at++)S.__webglColorRenderbuffer[at]&&i.deleteRenderbuffer(S.__webglColorRenderbuffer[at]);S.__webglDepthRenderbuffer&&i.deleteRenderbuffer(S.__webglDepthRenderbuffer)}let dt=R.textures;for(let at=0,Mt=dt.length;at<Mt;at++){let Et=n.get(dt[at]);Et.__webglTexture&&(i.deleteTexture(Et.__webglTexture),o.memory.textures--),n.remove(dt[at])}n.remove(R)}let K=0;function Q(){K=0}function et(){return K}function ft(R){K=R}function ht(){let R=K;return R>=s.maxTextures&&ne("WebGLTextures: Trying to use "+(R+1)+" texture units while this GPU supports only "+s.maxTextures),K+=1,R}function tt(R){let S=[];return S.push(R.wrapS),S.push(R.wrapT),S.push(R.wrapR||0),S.push(R.magFilter),S.push(R.minFilter),S.push(R.anisotropy),S.push(R.internalFormat),S.push(R.format),S.push(R.type),S.push(R.generateMipmaps),S.push(R.mipmapsAutoUpdate),S.push(R.premultiplyAlpha),S.push(R.flipY),S.push(R.unpackAlignment),S.push(R.colorSpace),S.join()}function yt(R,S){let X=n.get(R);if(R.isVideoTexture&&Ue(R),R.isRenderTargetTexture===!1&&R.isExternalTexture!==!0&&R.version>0&&X.__version!==R.version){let dt=R.image;if(dt===null)ne("WebGLRenderer: Texture marked for update but no image data found.");else if(dt.complete===!1)ne("WebGLRenderer: Texture marked for update but image is incomplete");else{_t(X,R,S);return}}else R.isExternalTexture&&(X.__webglTexture=R.sourceTexture?R.sourceTexture:null);e.bindTexture(i.TEXTURE_2D,X.__webglTexture,i.TEXTURE0+S)}function xt(R,S){let X=n.get(R);if(R.isRenderTargetTexture===!1&&R.version>0&&X.__version!==R.version){_t(X,R,S);return}else R.isExternalTexture&&(X.__webglTexture=R.sourceTexture?R.sourceTexture:null);e.bindTexture(i.TEXTURE_2D_ARRAY,X.__webglTexture,i.TEXTURE0+S)}function Lt(R,S){let X=n.get(R);if(R.isRenderTargetTexture===!1&&R.version>0&&X.__version!==R.version){_t(X,R,S);return}e.bindTexture(i.TEXTURE_3D,X.__webglTexture,i.TEXTURE0+S)}function wt(R,S){let X=n.get(R);if(R.version>0&&X.__version!==R.version){Ft(X,R,S);return}e.bindTexture(i.TEXTURE_CUBE_MAP,X.__webglTexture,i.TEXTURE0+S)}let Ht={[iu]:i.REPEAT,[ds]:i.CLAMP_TO_EDGE,[su]:i.MIRRORED_REPEAT},se={[Fn]:i.NEAREST,[Y_]:i.NEAREST_MIPMAP_NEAREST,[Vl]:i.NEAREST_MIPMAP_LINEAR,[pn]:i.LINEAR,[fa]:i.LINEAR_MIPMAP_NEAREST,[Gs]:i.LINEAR_MIPMAP_LINEAR},Kt={[j_]:i.NEVER,[xm]:i.ALWAYS,[Q_]:i.LESS,[ym]:i.LEQUAL,[tx]:i.EQUAL,[_m]:i.GEQUAL,[ex]:i.GREATER,[nx]:i.NOTEQUAL};function re(R,S){if(S.type===Ji&&t.has("OES_texture_float_linear")===!1&&(S.magFilter===pn||S.magFilter===fa||S.magFilter===Vl||S.magFilter===Gs||S.minFilter===pn||S.minFilter===fa||S.minFilter===Vl||S.minFilter===Gs)&&ne("WebGLRenderer: Unable to use linear filtering with floating point textures. OES_texture_float_linear not supported on this device."),i.texParameteri(R,i.TEXTURE_WRAP_S,Ht[S.wrapS]),i.texParameteri(R,i.TEXTURE_WRAP_T,Ht[S.wrapT]),(R===i.TEXTURE_3D||R===i.TEXTURE_2D_ARRAY)&&i.texParameteri(R,i.TEXTURE_WRAP_R,Ht[S.wrapR]),i.texParameteri(R,i.TEXTURE_MAG_FILTER,se[S.magFilter]),i.texParameteri(R,i.TEXTURE_MIN_FILTER,se[S.minFilter]),S.compareFunction&&(i.texParameteri(R,i.TEXTURE_COMPARE_MODE,i.COMPARE_REF_TO_TEXTURE),i.texParameteri(R,i.TEXTURE_COMPARE_FUNC,Kt[S.compareFunction])),t.has("EXT_texture_filter_anisotropic")===!0){if(S.magFilter===Fn||S.minFilter!==Vl&&S.minFilter!==Gs||S.type===Ji&&t.has("OES_texture_float_linear")===!1)return;if(S.anisotropy>1||n.get(S).__currentAnisotropy){let X=t.get("EXT_texture_filter_anisotropic");i.texParameterf(R,X.TEXTURE_MAX_ANISOTROPY_EXT,Math.min(S.anisotropy,s.getMaxAnisotropy())),n.get(S).__currentAnisotropy=S.anisotropy}}}function ie(R,S){let X=!1;R.__webglInit===void 0&&(R.__webglInit=!0,S.addEventListener("dispose",I),F(S));let dt=S.source,at=f.get(dt);at===void 0&&(at={},f.set(dt,at));let Mt=tt(S);if(Mt!==R.__cacheKey){at[Mt]===void 0&&(at[Mt]={texture:i.createTexture(),usedTimes:0},o.memory.textures++,X=!0),at[Mt].usedTimes++;let Et=at[R.__cacheKey];Et!==void 0&&(at[R.__cacheKey].usedTimes--,Et.usedTimes===0&&G(S)),R.__cacheKey=Mt,R.__webglTexture=at[Mt].texture}return X}function ot(R,S,X){return Math.floor(Math.floor(R/X)/S)}function vt(R,S,X,dt){let Mt=R.updateRanges;if(Mt.length===0)e.texSubImage2D(i.TEXTURE_2D,0,0,0,S.width,S.height,X,dt,S.data);else{Mt.sort((U,rt)=>U.start-rt.start);let Et=0;for(let U=1;U<Mt.length;U++){let rt=Mt[Et],it=Mt[U],Rt=rt.start+rt.count,bt=ot(it.start,S.width,4),Ct=ot(rt.start,S.width,4);it.start<=Rt+1&&bt===Ct&&ot(it.start+it.count-1,S.width,4)===bt?rt.count=Math.max(rt.count,it.start+it.count-rt.start):(++Et,Mt[Et]=it)}Mt.length=Et+1;let nt=e.getParameter(i.UNPACK_ROW_LENGTH),st=e.getParameter(i.UNPACK_SKIP_PIXELS),mt=e.getParameter(i.UNPACK_SKIP_ROWS);e.pixelStorei(i.UNPACK_ROW_LENGTH,S.width);for(let U=0,rt=Mt.length;U<rt;U++){let it=Mt[U],Rt=Math.floor(it.start/4),bt=Math.ceil(it.count/4),Ct=Rt%S.width,Jt=Math.floor(Rt/S.width),ae=bt,ut=1;e.pixelStorei(i.UNPACK_SKIP_PIXELS,Ct),e.pixelStorei(i.UNPACK_SKIP_ROWS,Jt),e.texSubImage2D(i.TEXTURE_2D,0,Ct,Jt,ae,ut,X,dt,S.data)}R.clearUpdateRanges(),e.pixelStorei(i.UNPACK_ROW_LENGTH,nt),e.pixelStorei(i.UNPACK_SKIP_PIXELS,st),e.pixelStorei(i.UNPACK_SKIP_ROWS,mt)}}function _t(R,S,X){let dt=i.TEXTURE_2D;(S.isDataArrayTexture||S.isCompressedArrayTexture)&&(dt=i.TEXTURE_2D_ARRAY),S.isData3DTexture&&(dt=i.TEXTURE_3D);let at=ie(R,S),Mt=S.source;e.bindTexture(dt,R.__webglTexture,i.TEXTURE0+X);let Et=n.get(Mt);if(Mt.version!==Et.__version||at===!0){if(e.activeTexture(i.TEXTURE0+X),(typeof ImageBitmap<"u"&&S.image instanceof ImageBitmap)===!1){let ut=Te.getPrimaries(Te.workingColorSpace),Xt=S.colorSpace===wi?null:Te.getPrimaries(S.colorSpace),le=S.colorSpace===wi||ut===Xt?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,S.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,S.premultiplyAlpha),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,le)}e.pixelStorei(i.UNPACK_ALIGNMENT,S.unpackAlignment);let st=b(S.image,!1,s.maxTextureSize);st=Yt(S,st);let mt=r.convert(S.format,S.colorSpace),U=r.convert(S.type),rt=A(S.internalFormat,mt,U,S.normalized,S.colorSpace,S.isVideoTexture);re(dt,S);let it,Rt=S.mipmaps,bt=S.isVideoTexture!==!0,Ct=Et.__version===void 0||at===!0,Jt=Mt.dataReady,ae=E(S,st);if(S.isDepthTexture)rt=_(S.format===Hs,S.type),Ct&&(bt?e.texStorage2D(i.TEXTURE_2D,1,rt,st.width,st.height):e.texImage2D(i.TEXTURE_2D,0,rt,st.width,st.height,0,mt,U,null));else if(S.isDataTexture)if(Rt.length>0){bt&&Ct&&e.texStorage2D(i.TEXTURE_2D,ae,rt,Rt[0].width,Rt[0].height);for(let ut=0,Xt=Rt.length;ut<Xt;ut++)it=Rt[ut],bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,U,it.data):e.texImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,mt,U,it.data);S.generateMipmaps=!1}else bt?(Ct&&e.texStorage2D(i.TEXTURE_2D,ae,rt,st.width,st.height),Jt&&vt(S,st,mt,U)):e.texImage2D(i.TEXTURE_2D,0,rt,st.width,st.height,0,mt,U,st.data);else if(S.isCompressedTexture)if(S.isCompressedArrayTexture){bt&&Ct&&e.texStorage3D(i.TEXTURE_2D_ARRAY,ae,rt,Rt[0].width,Rt[0].height,st.depth);for(let ut=0,Xt=Rt.length;ut<Xt;ut++)if(it=Rt[ut],S.format!==Qi)if(mt!==null)if(bt){if(Jt)if(S.layerUpdates.size>0){let le=Rm(it.width,it.height,S.format,S.type);for(let Nt of S.layerUpdates){let _e=it.data.subarray(Nt*le/it.data.BYTES_PER_ELEMENT,(Nt+1)*le/it.data.BYTES_PER_ELEMENT);e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,Nt,it.width,it.height,1,mt,_e)}}else e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,0,it.width,it.height,st.depth,mt,it.data)}else e.compressedTexImage3D(i.TEXTURE_2D_ARRAY,ut,rt,it.width,it.height,st.depth,0,it.data,0,0);else ne("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()");else bt?Jt&&e.texSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,0,it.width,it.height,st.depth,mt,U,it.data):e.texImage3D(i.TEXTURE_2D_ARRAY,ut,rt,it.width,it.height,st.depth,0,mt,U,it.data);S.layerUpdates.size>0&&S.clearLayerUpdates()}else{bt&&Ct&&e.texStorage2D(i.TEXTURE_2D,ae,rt,Rt[0].width,Rt[0].height);for(let ut=0,Xt=Rt.length;ut<Xt;ut++)it=Rt[ut],S.format!==Qi?mt!==null?bt?Jt&&e.compressedTexSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,it.data):e.compressedTexImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,it.data):ne("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()"):bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,U,it.data):e.texImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,mt,U,it.data)}else if(S.isDataArrayTexture)if(bt){if(Ct&&e.texStorage3D(i.TEXTURE_2D_ARRAY,ae,rt,st.width,st.height,st.depth),Jt)if(S.layerUpdates.size>0){let ut=Rm(st.width,st.height,S.format,S.type);for(let Xt of S.layerUpdates){let le=st.data.subarray(Xt*ut/st.data.BYTES_PER_ELEMENT,(Xt+1)*ut/st.data.BYTES_PER_ELEMENT);e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,Xt,st.width,st.height,1,mt,U,le)}S.clearLayerUpdates()}else e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,0,st.width,st.height,st.depth,mt,U,st.data)}else e.texImage3D(i.TEXTURE_2D_ARRAY,0,rt,st.width,st.height,st.depth,0,mt,U,st.data);else if(S.isData3DTexture)bt?(Ct&&e.texStorage3D(i.TEXTURE_3D,ae,rt,st.width,st.height,st.depth),Jt&&e.texSubImage3D(i.TEXTURE_3D,0,0,0,0,st.width,st.height,st.depth,mt,U,st.data)):e.texImage3D(i.TEXTURE_3D,0,rt,st.width,st.height,st.depth,0,mt,U,st.data);else if(S.isFramebufferTexture){if(Ct)if(bt)e.texStorage2D(i.TEXTURE_2D,ae,rt,st.width,st.height);else{let ut=st.width,Xt=st.height;for(let le=0;le<ae;le++)e.texImage2D(i.TEXTURE_2D,le,rt,ut,Xt,0,mt,U,null),ut>>=1,Xt>>=1}}else if(S.isHTMLTexture){if("texElementImage2D"in i){let ut=i.canvas;if(ut.hasAttribute("layoutsubtree")||ut.setAttribute("layoutsubtree","true"),st.parentNode!==ut){ut.appendChild(st),u.add(S),ut.onpaint=Xt=>{let le=Xt.changedElements;for(let Nt of u)le.includes(Nt.image)&&(Nt.needsUpdate=!0)},ut.requestPaint();return}if(i.texElementImage2D.length===3)i.texElementImage2D(i.TEXTURE_2D,i.RGBA8,st);else{let le=i.RGBA,Nt=i.RGBA,_e=i.UNSIGNED_BYTE;i.texElementImage2D(i.TEXTURE_2D,0,le,Nt,_e,st)}i.texParameteri(i.TEXTURE_2D,i.TEXTURE_MIN_FILTER,i.LINEAR),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_S,i.CLAMP_TO_EDGE),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_T,i.CLAMP_TO_EDGE)}}else if(Rt.length>0){if(bt&&Ct){let ut=te(Rt[0]);e.texStorage2D(i.TEXTURE_2D,ae,rt,ut.width,ut.height)}for(let ut=0,Xt=Rt.length;ut<Xt;ut++)it=Rt[ut],bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,mt,U,it):e.texImage2D(i.TEXTURE_2D,ut,rt,mt,U,it);S.generateMipmaps=!1}else if(bt){if(Ct){let ut=te(st);e.texStorage2D(i.TEXTURE_2D,ae,rt,ut.width,ut.height)}Jt&&e.texSubImage2D(i.TEXTURE_2D,0,0,0,mt,U,st)}else e.texImage2D(i.TEXTURE_2D,0,rt,mt,U,st);T(S)&&S.mipmapsAutoUpdate===!0&&x(dt),Et.__version=Mt.version,S.onUpdate&&S.onUpdate(S)}R.__version=S.version}function Ft(R,S,X){if(S.image.length!==6)return;let dt=ie(R,S),at=S.source;e.bindTexture(i.TEXTURE_CUBE_MAP,R.__webglTexture,i.TEXTURE0+X);let Mt=n.get(at);if(at.version!==Mt.__version||dt===!0){e.activeTexture(i.TEXTURE0+X);let Et=Te.getPrimaries(Te.workingColorSpace),nt=S.colorSpace===wi?null:Te.getPrimaries(S.colorSpace),st=S.colorSpace===wi||Et===nt?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,S.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,S.premultiplyAlpha),e.pixelStorei(i.UNPACK_ALIGNMENT,S.unpackAlignment),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,st);let mt=S.isCompressedTexture||S.image[0].isCompressedTexture,U=S.image[0]&&S.image[0].isDataTexture,rt=[];for(let Nt=0;Nt<6;Nt++)!mt&&!U?rt[Nt]=b(S.image[Nt],!0,s.maxCubemapSize):rt[Nt]=U?S.image[Nt].image:S.image[Nt],rt[Nt]=Yt(S,rt[Nt]);let it=rt[0],Rt=r.convert(S.format,S.colorSpace),bt=r.convert(S.type),Ct=A(S.internalFormat,Rt,bt,S.normalized,S.colorSpace),Jt=S.isVideoTexture!==!0,ae=Mt.__version===void 0||dt===!0,ut=at.dataReady,Xt=E(S,it);re(i.TEXTURE_CUBE_MAP,S);let le;if(S.isDepthTexture){if(Ct=_(S.format===Hs,S.type),ae)if(Jt)e.texStorage2D(i.TEXTURE_CUBE_MAP,1,Ct,it.width,it.height);else for(let Nt=0;Nt<6;Nt++)e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,it.width,it.height,0,Rt,bt,null)}else if(mt){Jt&&ae&&e.texStorage2D(i.TEXTURE_CUBE_MAP,Xt,Ct,it.width,it.height);for(let Nt=0;Nt<6;Nt++){le=rt[Nt].mipmaps;for(let _e=0;_e<le.length;_e++){let Ke=le[_e];S.format!==Qi?Rt!==null?Jt?ut&&e.compressedTexSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e,0,0,Ke.width,Ke.height,Rt,Ke.data):e.compressedTexImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e,Ct,Ke.width,Ke.height,0,Ke.data):ne("WebGLRenderer: Attempt to load unsupported compressed texture format in .setTextureCube()"):Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e,0,0,Ke.width,Ke.height,Rt,bt,Ke.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e,Ct,Ke.width,Ke.height,0,Rt,bt,Ke.data)}}}else{if(le=S.mipmaps,Jt&&ae){le.length>0&&Xt++;let Nt=te(rt[0]);e.texStorage2D(i.TEXTURE_CUBE_MAP,Xt,Ct,Nt.width,Nt.height)}for(let Nt=0;Nt<6;Nt++)if(U){Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,0,0,rt[Nt].width,rt[Nt].height,Rt,bt,rt[Nt].data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,rt[Nt].width,rt[Nt].height,0,Rt,bt,rt[Nt].data);for(let _e=0;_e<le.length;_e++){let qn=le[_e].image[Nt].image;Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e+1,0,0,qn.width,qn.height,Rt,bt,qn.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e+1,Ct,qn.width,qn.height,0,Rt,bt,qn.data)}}else{Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,0,0,Rt,bt,rt[Nt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,Rt,bt,rt[Nt]);for(let _e=0;_e<le.length;_e++){let Ke=le[_e];Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e+1,0,0,Rt,bt,Ke.image[Nt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,_e+1,Ct,Rt,bt,Ke.image[Nt])}}}T(S)&&S.mipmapsAutoUpdate===!0&&x(i.TEXTURE_CUBE_MAP),Mt.__version=at.version,S.onUpdate&&S.onUpdate(S)}R.__version=S.version}function Dt(R,S,X,dt,at,Mt){let Et=r.convert(X.format,X.colorSpace),nt=r.convert(X.type),st=A(X.internalFormat,Et,nt,X.normalized,X.colorSpace),mt=n.get(S),U=n.get(X);if(U.__renderTarget=S,!mt.__hasExternalTextures){let rt=Math.max(1,S.width>>Mt),it=Math.max(1,S.height>>Mt);at===i.TEXTURE_3D||at===i.TEXTURE_2D_ARRAY?e.texImage3D(at,Mt,st,rt,it,S.depth,0,Et,nt,null):e.texImage2D(at,Mt,st,rt,it,0,Et,nt,null)}e.bindFramebuffer(i.FRAMEBUFFER,R),Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,dt,at,U.__webglTexture,0,he(S)):(at===i.TEXTURE_2D||at>=i.TEXTURE_CUBE_MAP_POSITIVE_X&&at<=i.TEXTURE_CUBE_MAP_NEGATIVE_Z)&&i.framebufferTexture2D(i.FRAMEBUFFER,dt,at,U.__webglTexture,Mt),e.bindFramebuffer(i.FRAMEBUFFER,null)}function ee(R,S,X){if(i.bindRenderbuffer(i.RENDERBUFFER,R),S.depthBuffer){let dt=S.depthTexture,at=dt&&dt.isDepthTexture?dt.type:null,Mt=_(S.stencilBuffer,at),Et=S.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;Tt(S)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,he(S),Mt,S.width,S.height):X?i.renderbufferStorageMultisample(i.RENDERBUFFER,he(S),Mt,S.width,S.height):i.renderbufferStorage(i.RENDERBUFFER,Mt,S.width,S.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,Et,i.RENDERBUFFER,R)}else{let dt=S.textures;for(let at=0;at<dt.length;at++){let Mt=dt[at],Et=r.convert(Mt.format,Mt.colorSpace),nt=r.convert(Mt.type),st=A(Mt.internalFormat,Et,nt,Mt.normalized,Mt.colorSpace);Tt(S)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,he(S),st,S.width,S.height):X?i.renderbufferStorageMultisample(i.RENDERBUFFER,he(S),st,S.width,S.height):i.renderbufferStorage(i.RENDERBUFFER,st,S.width,S.height)}}i.bindRenderbuffer(i.RENDERBUFFER,null)}function Bt(R,S,X){let dt=S.isWebGLCubeRenderTarget===!0;if(e.bindFramebuffer(i.FRAMEBUFFER,R),!(S.depthTexture&&S.depthTexture.isDepthTexture))throw new Error("THREE.WebGLTextures: renderTarget.depthTexture must be an instance of THREE.DepthTexture.");let at=n.get(S.depthTexture);at.__renderTarget=S;let Mt=dt?S.depthTexture.image[0]:S.depthTexture.image;(!at.__webglTexture||Mt.width!==S.width||Mt.height!==S.height)&&(Mt.width=S.width,Mt.height=S.height,S.depthTexture.needsUpdate=!0),dt?wt(S.depthTexture,0):yt(S.depthTexture,0);let Et=at.__webglTexture,nt=he(S),st=dt?i.TEXTURE_CUBE_MAP_POSITIVE_X+X:i.TEXTURE_2D,mt=S.depthTexture.format===Hs?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;if(S.depthTexture.format===Fs)Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,mt,st,Et,0,nt):i.framebufferTexture2D(i.FRAMEBUFFER,mt,st,Et,0);else if(S.depthTexture.format===Hs)Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,mt,st,Et,0,nt):i.framebufferTexture2D(i.FRAMEBUFFER,mt,st,Et,0);else throw new Error("THREE.WebGLTextures: Unknown depthTexture format.")}function me(R){let S=n.get(R),X=R.isWebGLCubeRenderTarget===!0;if(S.__boundDepthTexture!==R.depthTexture){let dt=R.depthTexture;if(S.__depthDisposeCallback&&S.__depthDisposeCallback(),dt){let at=()=>{delete S.__boundDepthTexture,delete S.__depthDisposeCallback,dt.removeEventListener("dispose",at)};dt.addEventListener("dispose",at),S.__depthDisposeCallback=at}S.__boundDepthTexture=dt}if(R.depthTexture&&!S.__autoAllocateDepthBuffer)if(X)for(let dt=0;dt<6;dt++)Bt(S.__webglFramebuffer[dt],R,dt);else R.texture.mipmaps.length>0?Bt(S.__webglFramebuffer[0],R,0):Bt(S.__webglFramebuffer,R,0);else if(X){S.__webglDepthbuffer=[];for(let dt=0;dt<6;dt++)if(e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer[dt]),S.__webglDepthbuffer[dt]===void 0)S.__webglDepthbuffer[dt]=i.createRenderbuffer(),ee(S.__webglDepthbuffer[dt],R,!1);else{let at=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Mt=S.__webglDepthbuffer[dt];i.bindRenderbuffer(i.RENDERBUFFER,Mt),i.framebufferRenderbuffer(i.FRAMEBUFFER,at,i.RENDERBUFFER,Mt)}}else if(R.texture.mipmaps.length>0?e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer[0]):e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer),S.__webglDepthbuffer===void 0)S.__webglDepthbuffer=i.createRenderbuffer(),ee(S.__webglDepthbuffer,R,!1);else{let at=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Mt=S.__webglDepthbuffer;i.bindRenderbuffer(i.RENDERBUFFER,Mt),i.framebufferRenderbuffer(i.FRAMEBUFFER,at,i.RENDERBUFFER,Mt)}e.bindFramebuffer(i.FRAMEBUFFER,null)}function de(R,S,X){let dt=n.get(R);S!==void 0&&Dt(dt.__webglFramebuffer,R,R.texture,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,0),X!==void 0&&me(R)}function xe(R){let S=R.texture,X=n.get(R),dt=n.get(S);R.addEventListener("dispose",V),F(R);let at=R.textures,Mt=R.isWebGLCubeRenderTarget===!0,Et=at.length>1;if(Et||(dt.__webglTexture===void 0&&(dt.__webglTexture=i.createTexture()),dt.__version=S.version,o.memory.textures++),Mt){X.__webglFramebuffer=[];for(let nt=0;nt<6;nt++)if(S.mipmaps.length>0){X.__webglFramebuffer[nt]=[];for(let st=0;st<S.mipmaps.length;st++)X.__webglFramebuffer[nt][st]=i.createFramebuffer()}else X.__webglFramebuffer[nt]=i.createFramebuffer()}else{if(S.mipmaps.length>0){X.__webglFramebuffer=[];for(let nt=0;nt<S.mipmaps.length;nt++)X.__webglFramebuffer[nt]=i.createFramebuffer()}else X.__webglFramebuffer=i.createFramebuffer();if(Et)for(let nt=0,st=at.length;nt<st;nt++){let mt=n.get(at[nt]);mt.__webglTexture===void 0&&(mt.__webglTexture=i.createTexture(),o.memory.textures++)}if(R.samples>0&&Tt(R)===!1){X.__webglMultisampledFramebuffer=i.createFramebuffer(),X.__webglColorRenderbuffer=[],e.bindFramebuffer(i.FRAMEBUFFER,X.__webglMultisampledFramebuffer);for(let nt=0;nt<at.length;nt++){let st=at[nt];X.__webglColorRenderbuffer[nt]=i.createRenderbuffer(),i.bindRenderbuffer(i.RENDERBUFFER,X.__webglColorRenderbuffer[nt]);let mt=r.convert(st.format,st.colorSpace),U=r.convert(st.type),rt=A(st.internalFormat,mt,U,st.normalized,st.colorSpace,R.isXRRenderTarget===!0),it=he(R);i.renderbufferStorageMultisample(i.RENDERBUFFER,it,rt,R.width,R.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+nt,i.RENDERBUFFER,X.__webglColorRenderbuffer[nt])}i.bindRenderbuffer(i.RENDERBUFFER,null),R.depthBuffer&&(X.__webglDepthRenderbuffer=i.createRenderbuffer(),ee(X.__webglDepthRenderbuffer,R,!0)),e.bindFramebuffer(i.FRAMEBUFFER,null)}}if(Mt){e.bindTexture(i.TEXTURE_CUBE_MAP,dt.__webglTexture),re(i.TEXTURE_CUBE_MAP,S);for(let nt=0;nt<6;nt++)if(S.mipmaps.length>0)for(let st=0;st<S.mipmaps.length;st++)Dt(X.__webglFramebuffer[nt][st],R,S,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+nt,st);else Dt(X.__webglFramebuffer[nt],R,S,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+nt,0);T(S)?x(i.TEXTURE_CUBE_MAP):S.mipmaps.length>0&&i.texParameteri(i.TEXTURE_CUBE_MAP,i.TEXTURE_MAX_LEVEL,S.mipmaps.length-1),e.unbindTexture()}else if(Et){for(let nt=0,st=at.length;nt<st;nt++){let mt=at[nt],U=n.get(mt),rt=i.TEXTURE_2D;(R.isWebGL3DRenderTarget||R.isWebGLArrayRenderTarget)&&(rt=R.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(rt,U.__webglTexture),re(rt,mt),Dt(X.__webglFramebuffer,R,mt,i.COLOR_ATTACHMENT0+nt,rt,0),T(mt)&&x(rt)}e.unbindTexture()}else{let nt=i.TEXTURE_2D;if((R.isWebGL3DRenderTarget||R.isWebGLArrayRenderTarget)&&(nt=R.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(nt,dt.__webglTexture),re(nt,S),S.mipmaps.length>0)for(let st=0;st<S.mipmaps.length;st++)Dt(X.__webglFramebuffer[st],R,S,i.COLOR_ATTACHMENT0,nt,st);else Dt(X.__webglFramebuffer,R,S,i.COLOR_ATTACHMENT0,nt,0);T(S)?x(nt):S.mipmaps.length>0&&i.texParameteri(nt,i.TEXTURE_MAX_LEVEL,S.mipmaps.length-1),e.unbindTexture()}R.depthBuffer&&me(R)}function O(R){let S=R.textures;for(let X=0,dt=S.length;X<dt;X++){let at=S[X];if(T(at)&&at.mipmapsAutoUpdate===!0){let Mt=C(R),Et=n.get(at).__webglTexture;e.bindTexture(Mt,Et),x(Mt),e.unbindTexture()}}}let St=[];function $t(R){if(R.samples>0){if(Tt(R)===!1){let S=R.textures,X=R.width,dt=R.height,at=i.COLOR_BUFFER_BIT,Mt=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Et=n.get(R),nt=S.length>1;if(nt)for(let mt=0;mt<S.length;mt++)e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.RENDERBUFFER,null),e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.TEXTURE_2D,null,0);e.bindFramebuffer(i.READ_FRAMEBUFFER,Et.__webglMultisampledFramebuffer),R.texture.mipmaps.length>0?e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer[0]):e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer);for(let mt=0;mt<S.length;mt++){if(R.resolveDepthBuffer&&(R.depthBuffer&&(at|=i.DEPTH_BUFFER_BIT),R.stencilBuffer&&R.resolveStencilBuffer&&(at|=i.STENCIL_BUFFER_BIT)),nt){i.framebufferRenderbuffer(i.READ_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.RENDERBUFFER,Et.__webglColorRenderbuffer[mt]);let U=n.get(S[mt]).__webglTexture;i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,U,0)}i.blitFramebuffer(0,0,X,dt,0,0,X,dt,at,i.NEAREST),l===!0&&(St.length=0,St.push(i.COLOR_ATTACHMENT0+mt),R.depthBuffer&&R.storeMultisampledDepthBuffer===!1&&St.push(Mt),i.invalidateFramebuffer(i.READ_FRAMEBUFFER,St))}if(e.bindFramebuffer(i.READ_FRAMEBUFFER,null),e.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),nt)for(let mt=0;mt<S.length;mt++){e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.RENDERBUFFER,Et.__webglColorRenderbuffer[mt]);let U=n.get(S[mt]).__webglTexture;e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.TEXTURE_2D,U,0)}e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglMultisampledFramebuffer)}else if(R.depthBuffer&&R.storeMultisampledDepthBuffer===!1&&l){let S=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;i.invalidateFramebuffer(i.DRAW_FRAMEBUFFER,[S])}}}function he(R){return Math.min(s.maxSamples,R.samples)}function Tt(R){let S=n.get(R);return R.samples>0&&t.has("WEBGL_multisampled_render_to_texture")===!0&&S.__useRenderToTexture!==!1}function Ue(R){let S=o.render.frame;h.get(R)!==S&&(h.set(R,S),R.update())}function Yt(R,S){let X=R.colorSpace,dt=R.format,at=R.type;return R.isCompressedTexture===!0||R.isVideoTexture===!0||X!==ul&&X!==wi&&(Te.getTransfer(X)===Be?(dt!==Qi||at!==Mi)&&ne("WebGLTextures: sRGB encoded textures have to use RGBAFormat and UnsignedByteType."):ce("WebGLTextures: Unsupported texture color space:",X)),S}function te(R){return typeof HTMLImageElement<"u"&&R instanceof HTMLImageElement?(c.width=R.naturalWidth||R.width,c.height=R.naturalHeight||R.height):typeof VideoFrame<"u"&&R instanceof VideoFrame?(c.width=R.displayWidth,c.height=R.displayHeight):(c.width=R.width,c.height=R.height),c}this.allocateTextureUnit=ht,this.resetTextureUnits=Q,this.getTextureUnits=et,this.setTextureUnits=ft,this.setTexture2D=yt,this.setTexture2DArray=xt,this.setTexture3D=Lt,this.setTextureCube=wt,this.rebindTextures=de,this.setupRenderTarget=xe,this.updateRenderTargetMipmap=O,this.updateMultisampleRenderTarget=$t,this.setupDepthRenderbuffer=me,this.setupFrameBufferTexture=Dt,this.useMultisampledRTT=Tt,this.dispose=H}function FR(i,t){function e(n,s=wi){let r,o=Te.getTransfer(s);if(n===Mi)return i.UNSIGNED_BYTE;if(n===Ou)return i.UNSIGNED_SHORT_4_4_4_4;if(n===Uu)return i.UNSIGNED_SHORT_5_5_5_1;if(n===dm)return i.UNSIGNED_INT_5_9_9_9_REV;if(n===fm)return i.UNSIGNED_INT_10F_11F_11F_REV;if(n===hm)return i.BYTE;if(n===um)return i.SHORT;if(n===pa)return i.UNSIGNED_SHORT;if(n===ku)return i.INT;if(n===Ki)return i.UNSIGNED_INT;if(n===Ji)return i.FLOAT;if(n===ji)return i.HALF_FLOAT;if(n===pm)return i.ALPHA;if(n===mm)return i.RGB;if(n===Qi)return i.RGBA;if(n===Fs)return i.DEPTH_COMPONENT;if(n===Hs)return i.DEPTH_STENCIL;if(n===Wl)return i.RED;if(n===Fu)return i.RED_INTEGER;if(n===vr)return i.RG;if(n===Bu)return i.RG_INTEGER;if(n===zu)return i.RGBA_INTEGER;if(n===$l||n===Xl||n===ql||n===Yl)if(o===Be)if(r=t.get("WEBGL_compressed_texture_s3tc_srgb"),r!==null){if(n===$l)return r.COMPRESSED_SRGB_S3TC_DXT1_EXT;if(n===Xl)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT1_EXT;if(n===ql)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT3_EXT;if(n===Yl)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT5_EXT}else return null;else if(r=t.get("WEBGL_compressed_texture_s3tc"),r!==null){if(n===$l)return r.COMPRESSED_RGB_S3TC_DXT1_EXT;if(n===Xl)return r.COMPRESSED_RGBA_S3TC_DXT1_EXT;if(n===ql)return r.COMPRESSED_RGBA_S3TC_DXT3_EXT;if(n===Yl)return r.COMPRESSED_RGBA_S3TC_DXT5_EXT}else return null;if(n===Gu||n===Hu||n===Vu||n===Wu)if(r=t.get("WEBGL_compressed_texture_pvrtc"),r!==null){if(n===Gu)return r.COMPRESSED_RGB_PVRTC_4BPPV1_IMG;if(n===Hu)return r.COMPRESSED_RGB_PVRTC_2BPPV1_IMG;if(n===Vu)return r.COMPRESSED_RGBA_PVRTC_4BPPV1_IMG;if(n===Wu)return r.COMPRESSED_RGBA_PVRTC_2BPPV1_IMG}else return null;if(n===$u||n===Xu||n===qu||n===Yu||n===Zu||n===Zl||n===Ku)if(r=t.get("WEBGL_compressed_texture_etc"),r!==null){if(n===$u||n===Xu)return o===Be?r.COMPRESSED_SRGB8_ETC2:r.COMPRESSED_RGB8_ETC2;if(n===qu)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ETC2_EAC:r.COMPRESSED_RGBA8_ETC2_EAC;if(n===Yu)return r.COMPRESSED_R11_EAC;if(n===Zu)return r.COMPRESSED_SIGNED_R11_EAC;if(n===Zl)return r.COMPRESSED_RG11_EAC;if(n===Ku)return r.COMPRESSED_SIGNED_RG11_EAC}else return null;if(n===Ju||n===ju||n===Qu||n===td||n===ed||n===nd||n===id||n===sd||n===rd||n===od||n===ad||n===ld||n===cd||n===hd)if(r=t.get("WEBGL_compressed_texture_astc"),r!==null){if(n===Ju)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_4x4_KHR:r.COMPRESSED_RGBA_ASTC_4x4_KHR;if(n===ju)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x4_KHR:r.COMPRESSED_RGBA_ASTC_5x4_KHR;if(n===Qu)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x5_KHR:r.COMPRESSED_RGBA_ASTC_5x5_KHR;if(n===td)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x5_KHR:r.COMPRESSED_RGBA_ASTC_6x5_KHR;if(n===ed)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x6_KHR:r.COMPRESSED_RGBA_ASTC_6x6_KHR;if(n===nd)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x5_KHR:r.COMPRESSED_RGBA_ASTC_8x5_KHR;if(n===id)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x6_KHR:r.COMPRESSED_RGBA_ASTC_8x6_KHR;if(n===sd)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x8_KHR:r.COMPRESSED_RGBA_ASTC_8x8_KHR;if(n===rd)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x5_KHR:r.COMPRESSED_RGBA_ASTC_10x5_KHR;if(n===od)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x6_KHR:r.COMPRESSED_RGBA_ASTC_10x6_KHR;if(n===ad)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x8_KHR:r.COMPRESSED_RGBA_ASTC_10x8_KHR;if(n===ld)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x10_KHR:r.COMPRESSED_RGBA_ASTC_10x10_KHR;if(n===cd)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x10_KHR:r.COMPRESSED_RGBA_ASTC_12x10_KHR;if(n===hd)return o===Be?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x12_KHR:r.COMPRESSED_RGBA_ASTC_12x12_KHR}else return null;if(n===ud||n===dd||n===fd)if(r=t.get("EXT_texture_compression_bptc"),r!==null){if(n===ud)return o===Be?r.COMPRESSED_SRGB_ALPHA_BPTC_UNORM_EXT:r.COMPRESSED_RGBA_BPTC_UNORM_EXT;if(n===dd)return r.COMPRESSED_RGB_BPTC_SIGNED_FLOAT_EXT;if(n===fd)return r.COMPRESSED_RGB_BPTC_UNSIGNED_FLOAT_EXT}else return null;if(n===pd||n===md||n===Kl||n===gd)if(r=t.get("EXT_texture_compression_rgtc"),r!==null){if(n===pd)return r.COMPRESSED_RED_RGTC1_EXT;if(n===md)return r.COMPRESSED_SIGNED_RED_RGTC1_EXT;if(n===Kl)return r.COMPRESSED_RED_GREEN_RGTC2_EXT;if(n===gd)return r.COMPRESSED_SIGNED_RED_GREEN_RGTC2_EXT}else return null;return n===Yr?i.UNSIGNED_INT_24_8:i[n]!==void 0?i[n]:null}return{convert:e}}var BR=`
void main() {

	gl_Position = vec4( position, 1.0 );

}`,zR=`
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

}`,Fm=class{constructor(){this.texture=null,this.mesh=null,this.depthNear=0,this.depthFar=0}init(t,e){if(this.texture===null){let n=new Ml(t.texture);(t.depthNear!==e.depthNear||t.depthFar!==e.depthFar)&&(this.depthNear=t.depthNear,this.depthFar=t.depthFar),this.texture=n}}getMesh(t){if(this.texture!==null&&this.mesh===null){let e=t.cameras[0].viewport,n=new si({vertexShader:BR,fragmentShader:zR,uniforms:{depthColor:{value:this.texture},depthWidth:{value:e.z},depthHeight:{value:e.w}}});this.mesh=new An(new Yi(20,20),n)}return this.mesh}reset(){this.texture=null,this.mesh=null}getDepthTexture(){return this.texture}},Bm=class extends qi{constructor(t,e){super();let n=this,s=null,r=1,o=null,a="local-floor",l=1,c=null,h=null,u=null,d=null,f=null,p=null,y=typeof XRWebGLBinding<"u",m=new Fm,g={},b=e.getContextAttributes(),T=null,x=null,C=[],A=[],_=new gt,E=null,F=null,L=new ti;L.viewport=new an;let I=new ti;I.viewport=new an;let V=[L,I],$=new Pu,D=null,H=null;this.cameraAutoUpdate=!0,this.enabled=!1,this.isPresenting=!1,this.getController=function(tt){let yt=C[tt];return yt===void 0&&(yt=new sa,C[tt]=yt),yt.getTargetRaySpace()},this.getControllerGrip=function(tt){let yt=C[tt];return yt===void 0&&(yt=new sa,C[tt]=yt),yt.getGripSpace()},this.getHand=function(tt){let yt=C[tt];return yt===void 0&&(yt=new sa,C[tt]=yt),yt.getHandSpace()};function q(tt){let yt=A.indexOf(tt.inputSource);if(yt===-1)return;let xt=C[yt];xt!==void 0&&(xt.update(tt.inputSource,tt.frame,c||o),xt.dispatchEvent({type:tt.type,data:tt.inputSource}))}function G(){s.removeEventListener("select",q),s.removeEventListener("selectstart",q),s.removeEventListener("selectend",q),s.removeEventListener("squeeze",q),s.removeEventListener("squeezestart",q),s.removeEventListener("squeezeend",q),s.removeEventListener("end",G),s.removeEventListener("inputsourceschange",ct);for(let tt=0;tt<C.length;tt++){let yt=A[tt];yt!==null&&(A[tt]=null,C[tt].disconnect(yt))}D=null,H=null,m.reset();for(let tt in g)delete g[tt];if(t.setRenderTarget(T),f=null,d=null,u=null,s=null,x=null,ht.stop(),n.isPresenting=!1,t.setPixelRatio(E),t.setSize(_.width,_.height,!1),F!==null){let tt=F.camera;tt.fov=F.fov,tt.zoom=F.zoom,tt.updateProjectionMatrix(),F=null}n.dispatchEvent({type:"sessionend"})}this.setFramebufferScaleFactor=function(tt){r=tt,n.isPresenting===!0&&ne("WebXRManager: Cannot change framebuffer scale while presenting.")},this.setReferenceSpaceType=function(tt){a=tt,n.isPresenting===!0&&ne("WebXRManager: Cannot change reference space type while presenting.")},this.getReferenceSpace=function(){return c||o},this.setReferenceSpace=function(tt){c=tt},this.getBaseLayer=function(){return d!==null?d:f},this.getBinding=function(){return u===null&&y&&(u=new XRWebGLBinding(s,e)),u},this.getFrame=function(){return p},this.getSession=function(){return s},this.setSession=async function(tt){if(s=tt,s!==null){if(T=t.getRenderTarget(),s.addEventListener("select",q),s.addEventListener("selectstart",q),s.addEventListener("selectend",q),s.addEventListener("squeeze",q),s.addEventListener("squeezestart",q),s.addEventListener("squeezeend",q),s.addEventListener("end",G),s.addEventListener("inputsourceschange",ct),b.xrCompatible!==!0&&await e.makeXRCompatible(),E=t.getPixelRatio(),t.getSize(_),y&&"createProjectionLayer"in XRWebGLBinding.prototype){let xt=null,Lt=null,wt=null;b.depth&&(wt=b.stencil?e.DEPTH24_STENCIL8:e.DEPTH_COMPONENT24,xt=b.stencil?Hs:Fs,Lt=b.stencil?Yr:Ki);let Ht={colorFormat:e.RGBA8,depthFormat:wt,scaleFactor:r};u=this.getBinding(),d=u.createProjectionLayer(Ht),s.updateRenderState({layers:[d]}),t.setPixelRatio(1),t.setSize(d.textureWidth,d.textureHeight,!1),x=new _i(d.textureWidth,d.textureHeight,{format:Qi,type:Mi,depthTexture:new zs(d.textureWidth,d.textureHeight,Lt,void 0,void 0,void 0,void 0,void 0,void 0,xt),stencilBuffer:b.stencil,colorSpace:t.outputColorSpace,samples:b.antialias?4:0,resolveDepthBuffer:d.ignoreDepthValues===!1,resolveStencilBuffer:d.ignoreDepthValues===!1,storeMultisampledDepthBuffer:d.ignoreDepthValues===!1,storeMultisampledStencilBuffer:d.ignoreDepthValues===!1})}else{let xt={antialias:b.antialias,alpha:!0,depth:b.depth,stencil:b.stencil,framebufferScaleFactor:r};f=new XRWebGLLayer(s,e,xt),s.updateRenderState({baseLayer:f}),t.setPixelRatio(1),t.setSize(f.framebufferWidth,f.framebufferHeight,!1),x=new _i(f.framebufferWidth,f.framebufferHeight,{format:Qi,type:Mi,colorSpace:t.outputColorSpace,stencilBuffer:b.stencil,resolveDepthBuffer:f.ignoreDepthValues===!1,resolveStencilBuffer:f.ignoreDepthValues===!1,storeMultisampledDepthBuffer:f.ignoreDepthValues===!1,storeMultisampledStencilBuffer:f.ignoreDepthValues===!1})}x.isXRRenderTarget=!0,this.setFoveation(l),c=null,o=await s.requestReferenceSpace(a),ht.setContext(s),ht.start(),n.isPresenting=!0,n.dispatchEvent({type:"sessionstart"})}},this.getEnvironmentBlendMode=function(){if(s!==null)return s.environmentBlendMode},this.getDepthTexture=function(){return m.getDepthTexture()};function ct(tt){for(let yt=0;yt<tt.removed.length;yt++){let xt=tt.removed[yt],Lt=A.indexOf(xt);Lt>=0&&(A[Lt]=null,C[Lt].disconnect(xt))}for(let yt=0;yt<tt.added.length;yt++){let xt=tt.added[yt],Lt=A.indexOf(xt);if(Lt===-1){for(let Ht=0;Ht<C.length;Ht++)if(Ht>=A.length){A.push(xt),Lt=Ht;break}else if(A[Ht]===null){A[Ht]=xt,Lt=Ht;break}if(Lt===-1)break}let wt=C[Lt];wt&&wt.connect(xt)}}function K(tt,yt){yt===null?tt.matrixWorld.copy(tt.matrix):tt.matrixWorld.multiplyMatrices(yt.matrixWorld,tt.matrix),tt.matrixWorldInverse.copy(tt.matrixWorld).invert()}this.updateCamera=function(tt){if(s===null)return;let yt=tt.near,xt=tt.far;m.texture!==null&&(m.depthNear>0&&(yt=m.depthNear),m.depthFar>0&&(xt=m.depthFar)),$.near=I.near=L.near=yt,$.far=I.far=L.far=xt,(D!==$.near||H!==$.far)&&(s.updateRenderState({depthNear:$.near,depthFar:$.far}),D=$.near,H=$.far),$.layers.mask=tt.layers.mask|6,L.layers.mask=$.layers.mask&-5,I.layers.mask=$.layers.mask&-3;let Lt=tt.parent,wt=$.cameras;K($,Lt);for(let Ht=0;Ht<wt.length;Ht++)K(wt[Ht],Lt);$.projectionMatrix.copy(L.projectionMatrix),$.projectionMatrixInverse.copy(L.projectionMatrixInverse),F===null&&tt.isPerspectiveCamera&&(F={camera:tt,fov:tt.fov,zoom:tt.zoom}),Q(tt,$,Lt)};function Q(tt,yt,xt){xt===null?tt.matrix.copy(yt.matrixWorld):(tt.matrix.copy(xt.matrixWorld),tt.matrix.invert(),tt.matrix.multiply(yt.matrixWorld)),tt.matrix.decompose(tt.position,tt.quaternion,tt.scale),tt.updateMatrixWorld(!0),tt.projectionMatrix.copy(yt.projectionMatrix),tt.projectionMatrixInverse.copy(yt.projectionMatrixInverse),tt.isPerspectiveCamera&&(tt.fov=na*2*Math.atan(1/tt.projectionMatrix.elements[5]),tt.zoom=1)}this.getCamera=function(){return $},this.getFoveation=function(){if(!(d===null&&f===null))return l},this.setFoveation=function(tt){l=tt,d!==null&&(d.fixedFoveation=tt),f!==null&&f.fixedFoveation!==void 0&&(f.fixedFoveation=tt)},this.hasDepthSensing=function(){return m.texture!==null},this.getDepthSensingMesh=function(){return m.getMesh($)},this.getCameraTexture=function(tt){return g[tt]};let et=null;function ft(tt,yt){if(h=yt.getViewerPose(c||o),p=yt,h!==null){let xt=h.views;f!==null&&(t.setRenderTargetFramebuffer(x,f.framebuffer),t.setRenderTarget(x));let Lt=!1;xt.length!==$.cameras.length&&($.cameras.length=0,Lt=!0);for(let Kt=0;Kt<xt.length;Kt++){let re=xt[Kt],ie=null;if(f!==null)ie=f.getViewport(re);else{let vt=u.getViewSubImage(d,re);ie=vt.viewport,Kt===0&&(t.setRenderTargetTextures(x,vt.colorTexture,vt.depthStencilTexture),t.setRenderTarget(x))}let ot=V[Kt];ot===void 0&&(ot=new ti,ot.layers.enable(Kt),ot.viewport=new an,V[Kt]=ot),ot.matrix.fromArray(re.transform.matrix),ot.matrix.decompose(ot.position,ot.quaternion,ot.scale),ot.projectionMatrix.fromArray(re.projectionMatrix),ot.projectionMatrixInverse.copy(ot.projectionMatrix).invert(),ot.viewport.set(ie.x,ie.y,ie.width,ie.height),Kt===0&&($.matrix.copy(ot.matrix),$.matrix.decompose($.position,$.quaternion,$.scale)),Lt===!0&&$.cameras.push(ot)}let wt=s.enabledFeatures;if(wt&&wt.includes("depth-sensing")&&s.depthUsage=="gpu-optimized"&&y){u=n.getBinding();let Kt=u.getDepthInformation(xt[0]);Kt&&Kt.isValid&&Kt.texture&&m.init(Kt,s.renderState)}if(wt&&wt.includes("camera-access")&&y){t.state.unbindTexture(),u=n.getBinding();for(let Kt=0;Kt<xt.length;Kt++){let re=xt[Kt].camera;if(re){let ie=g[re];ie||(ie=new Ml,g[re]=ie);let ot=u.getCameraImage(re);ie.sourceTexture=ot}}}}for(let xt=0;xt<C.length;xt++){let Lt=A[xt],wt=C[xt];Lt!==null&&wt!==void 0&&wt.update(Lt,yt,c||o)}et&&et(tt,yt),yt.detectedPlanes&&n.dispatchEvent({type:"planesdetected",data:yt}),p=null}let ht=new Bx;ht.setAnimationLoop(ft),this.setAnimationLoop=function(tt){et=tt},this.dispose=function(){}}},GR=new Ze,Zx=new fe;Zx.set(-1,0,0,0,1,0,0,0,1);function HR(i,t){function e(m,g){m.matrixAutoUpdate===!0&&m.updateMatrix(),g.value.copy(m.matrix)}function n(m,g){g.color.getRGB(m.fogColor.value,Em(i)),g.isFog?(m.fogNear.value=g.near,m.fogFar.value=g.far):g.isFogExp2&&(m.fogDensity.value=g.density)}function s(m,g,b,T,x){g.isNodeMaterial?g.uniformsNeedUpdate=!1:g.isMeshBasicMaterial?r(m,g):g.isMeshLambertMaterial?(r(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshToonMaterial?(r(m,g),u(m,g)):g.isMeshPhongMaterial?(r(m,g),h(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshStandardMaterial?(r(m,g),d(m,g),g.isMeshPhysicalMaterial&&f(m,g,x)):g.isMeshMatcapMaterial?(r(m,g),p(m,g)):g.isMeshDepthMaterial?r(m,g):g.isMeshDistanceMaterial?(r(m,g),y(m,g)):g.isMeshNormalMaterial?r(m,g):g.isLineBasicMaterial?(o(m,g),g.isLineDashedMaterial&&a(m,g)):g.isPointsMaterial?l(m,g,b,T):g.isSpriteMaterial?c(m,g):g.isShadowMaterial?(m.color.value.copy(g.color),m.opacity.value=g.opacity):g.isShaderMaterial&&(g.uniformsNeedUpdate=!1)}function r(m,g){m.opacity.value=g.opacity,g.color&&m.diffuse.value.copy(g.color),g.emissive&&m.emissive.value.copy(g.emissive).multiplyScalar(g.emissiveIntensity),g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.bumpMap&&(m.bumpMap.value=g.bumpMap,e(g.bumpMap,m.bumpMapTransform),m.bumpScale.value=g.bumpScale,g.side===ni&&(m.bumpScale.value*=-1)),g.normalMap&&(m.normalMap.value=g.normalMap,e(g.normalMap,m.normalMapTransform),m.normalScale.value.copy(g.normalScale),g.side===ni&&m.normalScale.value.negate()),g.displacementMap&&(m.displacementMap.value=g.displacementMap,e(g.displacementMap,m.displacementMapTransform),m.displacementScale.value=g.displacementScale,m.displacementBias.value=g.displacementBias),g.emissiveMap&&(m.emissiveMap.value=g.emissiveMap,e(g.emissiveMap,m.emissiveMapTransform)),g.specularMap&&(m.specularMap.value=g.specularMap,e(g.specularMap,m.specularMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest);let b=t.get(g),T=b.envMap,x=b.envMapRotation;T&&(m.envMap.value=T,m.envMapRotation.value.setFromMatrix4(GR.makeRotationFromEuler(x)).transpose(),T.isCubeTexture&&T.isRenderTargetTexture===!1&&m.envMapRotation.value.premultiply(Zx),m.reflectivity.value=g.reflectivity,m.ior.value=g.ior,m.refractionRatio.value=g.refractionRatio),g.lightMap&&(m.lightMap.value=g.lightMap,m.lightMapIntensity.value=g.lightMapIntensity,e(g.lightMap,m.lightMapTransform)),g.aoMap&&(m.aoMap.value=g.aoMap,m.aoMapIntensity.value=g.aoMapIntensity,e(g.aoMap,m.aoMapTransform))}function o(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform))}function a(m,g){m.dashSize.value=g.dashSize,m.totalSize.value=g.dashSize+g.gapSize,m.scale.value=g.scale}function l(m,g,b,T){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.size.value=g.size*b,m.scale.value=T*.5,g.map&&(m.map.value=g.map,e(g.map,m.uvTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function c(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.rotation.value=g.rotation,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function h(m,g){m.specular.value.copy(g.specular),m.shininess.value=Math.max(g.shininess,1e-4)}function u(m,g){g.gradientMap&&(m.gradientMap.value=g.gradientMap)}function d(m,g){m.metalness.value=g.metalness,g.metalnessMap&&(m.metalnessMap.value=g.metalnessMap,e(g.metalnessMap,m.metalnessMapTransform)),m.roughness.value=g.roughness,g.roughnessMap&&(m.roughnessMap.value=g.roughnessMap,e(g.roughnessMap,m.roughnessMapTransform)),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)}function f(m,g,b){m.ior.value=g.ior,g.diffuseRoughness>0&&(m.diffuseRoughness.value=g.diffuseRoughness,g.diffuseRoughnessMap&&(m.diffuseRoughnessMap.value=g.diffuseRoughnessMap,e(g.diffuseRoughnessMap,m.diffuseRoughnessMapTransform))),g.sheen>0&&(m.sheenColor.value.copy(g.sheenColor).multiplyScalar(g.sheen),m.sheenRoughness.value=g.sheenRoughness,g.sheenColorMap&&(m.sheenColorMap.value=g.sheenColorMap,e(g.sheenColorMap,m.sheenColorMapTransform)),g.sheenRoughnessMap&&(m.sheenRoughnessMap.value=g.sheenRoughnessMap,e(g.sheenRoughnessMap,m.sheenRoughnessMapTransform))),g.clearcoat>0&&(m.clearcoat.value=g.clearcoat,m.clearcoatRoughness.value=g.clearcoatRoughness,g.clearcoatMap&&(m.clearcoatMap.value=g.clearcoatMap,e(g.clearcoatMap,m.clearcoatMapTransform)),g.clearcoatRoughnessMap&&(m.clearcoatRoughnessMap.value=g.clearcoatRoughnessMap,e(g.clearcoatRoughnessMap,m.clearcoatRoughnessMapTransform)),g.clearcoatNormalMap&&(m.clearcoatNormalMap.value=g.clearcoatNormalMap,e(g.clearcoatNormalMap,m.clearcoatNormalMapTransform),m.clearcoatNormalScale.value.copy(g.clearcoatNormalScale),g.side===ni&&m.clearcoatNormalScale.value.negate())),g.dispersion>0&&(m.dispersion.value=g.dispersion),g.retroreflectivity>0&&(m.retroreflectivity.value=g.retroreflectivity),g.iridescence>0&&(m.iridescence.value=g.iridescence,m.iridescenceIOR.value=g.iridescenceIOR,m.iridescenceThicknessMinimum.value=g.iridescenceThicknessMinimum,m.iridescenceThicknessMaximum.value=g.iridescenceThicknessMaximum,g.iridescenceMap&&(m.iridescenceMap.value=g.iridescenceMap,e(g.iridescenceMap,m.iridescenceMapTransform)),g.iridescenceThicknessMap&&(m.iridescenceThicknessMap.value=g.iridescenceThicknessMap,e(g.iridescenceThicknessMap,m.iridescenceThicknessMapTransform))),g.transmission>0&&(m.transmission.value=g.transmission,m.transmissionSamplerMap.value=b.texture,m.transmissionSamplerSize.value.set(b.width,b.height),g.transmissionMap&&(m.transmissionMap.value=g.transmissionMap,e(g.transmissionMap,m.transmissionMapTransform)),m.thickness.value=g.thickness,g.thicknessMap&&(m.thicknessMap.value=g.thicknessMap,e(g.thicknessMap,m.thicknessMapTransform)),m.attenuationDistance.value=g.attenuationDistance,m.attenuationColor.value.copy(g.attenuationColor)),g.anisotropy>0&&(m.anisotropyVector.value.set(g.anisotropy*Math.cos(g.anisotropyRotation),g.anisotropy*Math.sin(g.anisotropyRotation)),g.anisotropyMap&&(m.anisotropyMap.value=g.anisotropyMap,e(g.anisotropyMap,m.anisotropyMapTransform))),m.specularIntensity.value=g.specularIntensity,m.specularColor.value.copy(g.specularColor),g.specularColorMap&&(m.specularColorMap.value=g.specularColorMap,e(g.specularColorMap,m.specularColorMapTransform)),g.specularIntensityMap&&(m.specularIntensityMap.value=g.specularIntensityMap,e(g.specularIntensityMap,m.specularIntensityMapTransform))}function p(m,g){g.matcap&&(m.matcap.value=g.matcap)}function y(m,g){let b=t.get(g).light;m.referencePosition.value.setFromMatrixPosition(b.matrixWorld),m.nearDistance.value=b.shadow.camera.near,m.farDistance.value=b.shadow.camera.far}return{refreshFogUniforms:n,refreshMaterialUniforms:s}}function VR(i,t,e,n){let s={},r={};function o(b,T){let x=T.program;n.uniformBlockBinding(b,x,s[b.id])}function a(b,T){let x=s[b.id];x===void 0&&(p(b),x=l(b),s[b.id]=x,b.addEventListener("dispose",m));let C=T.program;n.updateUBOMapping(b,C);let A=t.render.frame;r[b.id]!==A&&(c(b),r[b.id]=A)}function l(b){let T=i.createBuffer(),x=b.__size,C=b.usage;return i.bindBuffer(i.UNIFORM_BUFFER,T),i.bufferData(i.UNIFORM_BUFFER,x,C),i.bindBuffer(i.UNIFORM_BUFFER,null),T}function c(b){let T=s[b.id],x=b.uniforms,C=b.__cache;i.bindBuffer(i.UNIFORM_BUFFER,T);for(let A=0,_=x.length;A<_;A++){let E=x[A];if(Array.isArray(E))for(let F=0,L=E.length;F<L;F++)h(E[F],A,F,C);else h(E,A,0,C)}i.bindBuffer(i.UNIFORM_BUFFER,null)}function h(b,T,x,C){if(d(b,T,x,C)===!0){let A=b.__offset,_=b.value;if(Array.isArray(_)){let E=0;for(let F=0;F<_.length;F++){let L=_[F],I=y(L,!0);u(L,b.__data,E),E+=I.storage/Float32Array.BYTES_PER_ELEMENT}}else u(_,b.__data,0);i.bufferSubData(i.UNIFORM_BUFFER,A,b.__data)}}function u(b,T,x){typeof b=="number"||typeof b=="boolean"?T[x]=b:b.isMatrix3?(T[x]=b.elements[0],T[x+1]=b.elements[1],T[x+2]=b.elements[2],T[x+3]=0,T[x+4]=b.elements[3],T[x+5]=b.elements[4],T[x+6]=b.elements[5],T[x+7]=0,T[x+8]=b.elements[6],T[x+9]=b.elements[7],T[x+10]=b.elements[8],T[x+11]=0):ArrayBuffer.isView(b)?T.set(b.subarray(0,T.length-x),x):b.toArray(T,x)}function d(b,T,x,C){let A=b.value,_=T+"_"+x;if(Array.isArray(A)){C[_]===void 0&&(C[_]=[]);let E=C[_],F=!1;for(let L=0;L<A.length;L++)f(A[L],E,L)===!0&&(F=!0);return F}return f(A,C,_)}function f(b,T,x){if(T[x]===void 0)return typeof b=="number"||typeof b=="boolean"?T[x]=b:ArrayBuffer.isView(b)?T[x]=b.slice():T[x]=b.clone(),!0;{let C=T[x];if(typeof b=="number"||typeof b=="boolean"){if(C!==b)return T[x]=b,!0}else{if(ArrayBuffer.isView(b))return!0;if(C.equals(b)===!1)return C.copy(b),!0}}return!1}function p(b){let T=b.uniforms,x=0,C=16;for(let _=0,E=T.length;_<E;_++){let F=Array.isArray(T[_])?T[_]:[T[_]];for(let L=0,I=F.length;L<I;L++){let V=F[L],$=Array.isArray(V.value)?V.value:[V.value],D=Array.isArray(T[_])||Array.isArray(V.value),H=x;for(let G=0,ct=$.length;G<ct;G++){let K=$[G],Q=y(K,D),et=x%C,ft=et%Q.boundary,ht=et+ft;x+=ft,ht!==0&&C-ht<Q.storage&&(x+=C-ht),G===0&&(H=x),x+=Q.storage}let q=V.type==="int"?Int32Array:V.type==="uint"?Uint32Array:Float32Array;V.__data=new q((x-H)/Float32Array.BYTES_PER_ELEMENT),V.__offset=H}}let A=x%C;return A>0&&(x+=C-A),b.__size=x,b.__cache={},this}function y(b,T){let x={boundary:0,storage:0};return typeof b=="number"||typeof b=="boolean"?(x.boundary=4,x.storage=4):b.isVector2?(x.boundary=8,x.storage=8):b.isVector3||b.isColor?(x.boundary=16,x.storage=12):b.isVector4?(x.boundary=16,x.storage=16):b.isMatrix3?(x.boundary=16,x.storage=48):b.isMatrix4?(x.boundary=16,x.storage=64):b.isTexture?ne("WebGLRenderer: Texture samplers can not be part of an uniforms group."):ArrayBuffer.isView(b)?(x.boundary=16,x.storage=b.byteLength):ne("WebGLRenderer: Unsupported uniform value type.",b),T===!0&&(x.boundary=16,x.storage=Math.ceil(x.storage/16)*16),x}function m(b){let T=b.target;T.removeEventListener("dispose",m),i.deleteBuffer(s[T.id]),delete s[T.id],delete r[T.id]}function g(){for(let b in s)i.deleteBuffer(s[b]);s={},r={}}return{bind:o,update:a,dispose:g}}var WR=new Uint16Array([12469,15057,12620,14925,13266,14620,13807,14376,14323,13990,14545,13625,14713,13328,14840,12882,14931,12528,14996,12233,15039,11829,15066,11525,15080,11295,15085,10976,15082,10705,15073,10495,13880,14564,13898,14542,13977,14430,14158,14124,14393,13732,14556,13410,14702,12996,14814,12596,14891,12291,14937,11834,14957,11489,14958,11194,14943,10803,14921,10506,14893,10278,14858,9960,14484,14039,14487,14025,14499,13941,14524,13740,14574,13468,14654,13106,14743,12678,14818,12344,14867,11893,14889,11509,14893,11180,14881,10751,14852,10428,14812,10128,14765,9754,14712,9466,14764,13480,14764,13475,14766,13440,14766,13347,14769,13070,14786,12713,14816,12387,14844,11957,14860,11549,14868,11215,14855,10751,14825,10403,14782,10044,14729,9651,14666,9352,14599,9029,14967,12835,14966,12831,14963,12804,14954,12723,14936,12564,14917,12347,14900,11958,14886,11569,14878,11247,14859,10765,14828,10401,14784,10011,14727,9600,14660,9289,14586,8893,14508,8533,15111,12234,15110,12234,15104,12216,15092,12156,15067,12010,15028,11776,14981,11500,14942,11205,14902,10752,14861,10393,14812,9991,14752,9570,14682,9252,14603,8808,14519,8445,14431,8145,15209,11449,15208,11451,15202,11451,15190,11438,15163,11384,15117,11274,15055,10979,14994,10648,14932,10343,14871,9936,14803,9532,14729,9218,14645,8742,14556,8381,14461,8020,14365,7603,15273,10603,15272,10607,15267,10619,15256,10631,15231,10614,15182,10535,15118,10389,15042,10167,14963,9787,14883,9447,14800,9115,14710,8665,14615,8318,14514,7911,14411,7507,14279,7198,15314,9675,15313,9683,15309,9712,15298,9759,15277,9797,15229,9773,15166,9668,15084,9487,14995,9274,14898,8910,14800,8539,14697,8234,14590,7790,14479,7409,14367,7067,14178,6621,15337,8619,15337,8631,15333,8677,15325,8769,15305,8871,15264,8940,15202,8909,15119,8775,15022,8565,14916,8328,14804,8009,14688,7614,14569,7287,14448,6888,14321,6483,14088,6171,15350,7402,15350,7419,15347,7480,15340,7613,15322,7804,15287,7973,15229,8057,15148,8012,15046,7846,14933,7611,14810,7357,14682,7069,14552,6656,14421,6316,14251,5948,14007,5528,15356,5942,15356,5977,15353,6119,15348,6294,15332,6551,15302,6824,15249,7044,15171,7122,15070,7050,14949,6861,14818,6611,14679,6349,14538,6067,14398,5651,14189,5311,13935,4958,15359,4123,15359,4153,15356,4296,15353,4646,15338,5160,15311,5508,15263,5829,15188,6042,15088,6094,14966,6001,14826,5796,14678,5543,14527,5287,14377,4985,14133,4586,13869,4257,15360,1563,15360,1642,15358,2076,15354,2636,15341,3350,15317,4019,15273,4429,15203,4732,15105,4911,14981,4932,14836,4818,14679,4621,14517,4386,14359,4156,14083,3795,13808,3437,15360,122,15360,137,15358,285,15355,636,15344,1274,15322,2177,15281,2765,15215,3223,15120,3451,14995,3569,14846,3567,14681,3466,14511,3305,14344,3121,14037,2800,13753,2467,15360,0,15360,1,15359,21,15355,89,15346,253,15325,479,15287,796,15225,1148,15133,1492,15008,1749,14856,1882,14685,1886,14506,1783,14324,1608,13996,1398,13702,1183]),ms=null;function $R(){return ms===null&&(ms=new ra(WR,16,16,vr,ji),ms.name="DFG_LUT",ms.minFilter=pn,ms.magFilter=pn,ms.wrapS=ds,ms.wrapT=ds,ms.generateMipmaps=!1,ms.needsUpdate=!0),ms}var bd=class{constructor(t={}){let{canvas:e=sx(),context:n=null,depth:s=!0,stencil:r=!1,alpha:o=!1,antialias:a=!1,premultipliedAlpha:l=!0,preserveDrawingBuffer:c=!1,powerPreference:h="default",failIfMajorPerformanceCaveat:u=!1,reversedDepthBuffer:d=!1,outputBufferType:f=Mi}=t;this.isWebGLRenderer=!0;let p;if(n!==null){if(typeof WebGLRenderingContext<"u"&&n instanceof WebGLRenderingContext)throw new Error("THREE.WebGLRenderer: WebGL 1 is not supported since r163.");p=n.getContextAttributes().alpha}else p=o;let y=f,m=new Set([zu,Bu,Fu]),g=new Set([Mi,Ki,pa,Yr,Ou,Uu]),b=new Uint32Array(4),T=new Int32Array(4),x={textures:[],min:[],max:[],resolution:[]},C=null,A=null,_=[],E=[],F=null;this.domElement=e,this.debug={checkShaderErrors:!0,diagnostics:{keywords:!1},onShaderError:null},this.autoClear=!0,this.autoClearColor=!0,this.autoClearDepth=!0,this.autoClearStencil=!0,this.sortObjects=!0,this.clippingPlanes=[],this.localClippingEnabled=!1,this.toneMapping=ps,this.toneMappingExposure=1,this.transmissionResolutionScale=1;let L=this,I=!1,V=null,$=null,D=null,H=null;this._outputColorSpace=Qn;let q=0,G=0,ct=null,K=-1,Q=null,et=new an,ft=new an,ht=null,tt=new Re(0),yt=0,xt=e.width,Lt=e.height,wt=1,Ht=null,se=null,Kt=new an(0,0,xt,Lt),re=new an(0,0,xt,Lt),ie=!1,ot=new Gr,vt=new cu,_t=!1,Ft=!1,Dt=new Ze,ee=new z,Bt=new an,me={background:null,fog:null,environment:null,overrideMaterial:null,isScene:!0},de=!1;function xe(){return ct===null?wt:1}let O=n;function St(w,B){return e.getContext(w,B)}let $t,he,Tt,Ue,Yt,te,R,S,X,dt,at,Mt,Et,nt,st,mt,U,rt,it,Rt,bt,Ct,Jt;try{let w={alpha:!0,depth:s,stencil:r,antialias:a,premultipliedAlpha:l,preserveDrawingBuffer:c,powerPreference:h,failIfMajorPerformanceCaveat:u};if("setAttribute"in e&&e.setAttribute("data-engine",`three.js r${"187"}`),e.addEventListener("webglcontextlost",Xt,!1),e.addEventListener("webglcontextrestored",le,!1),e.addEventListener("webglcontextcreationerror",Nt,!1),O===null){let B="webgl2";if(O=St(B,w),O===null)throw St(B)?new Error("THREE.WebGLRenderer: Error creating WebGL context with your selected attributes."):new Error("THREE.WebGLRenderer: Error creating WebGL context.")}ae()}catch(w){throw e.removeEventListener("webglcontextlost",Xt,!1),e.removeEventListener("webglcontextrestored",le,!1),e.removeEventListener("webglcontextcreationerror",Nt,!1),ce("WebGLRenderer: "+w.message),w}function ae(){$t=new nC(O),$t.init(),bt=new FR(O,$t),he=new $A(O,$t,t,bt),Tt=new OR(O,$t),he.reversedDepthBuffer&&d&&Tt.buffers.depth.setReversed(!0),$=O.createFramebuffer(),D=O.createFramebuffer(),H=O.createFramebuffer(),Ue=new rC(O),Yt=new SR,te=new UR(O,$t,Tt,Yt,he,bt,Ue),R=new eC(L),S=new aT(O),Ct=new VA(O,S),X=new iC(O,S,Ue,Ct),dt=new aC(O,X,S,Ct,Ue),rt=new oC(O,he,te),st=new XA(Yt),at=new bR(L,R,$t,he,Ct,st),Mt=new HR(L,Yt),Et=new wR,nt=new PR($t),U=new HA(L,R,Tt,dt,p,l),mt=new kR(L,dt,he),Jt=new VR(O,Ue,he,Tt),it=new WA(O,$t,Ue),Rt=new sC(O,$t,Ue),Ue.programs=at.programs,L.capabilities=he,L.extensions=$t,L.properties=Yt,L.renderLists=Et,L.shadowMap=mt,L.state=Tt,L.info=Ue}y!==Mi&&(F=new cC(y,e.width,e.height,a,s,r));let ut=new Bm(L,O);this.xr=ut,this.getContext=function(){return O},this.getContextAttributes=function(){return O.getContextAttributes()},this.forceContextLoss=function(){let w=$t.get("WEBGL_lose_context");w&&w.loseContext()},this.forceContextRestore=function(){let w=$t.get("WEBGL_lose_context");w&&w.restoreContext()},this.getPixelRatio=function(){return wt},this.setPixelRatio=function(w){w!==void 0&&(wt=w,this.setSize(xt,Lt,!1))},this.getSize=function(w){return w.set(xt,Lt)},this.setSize=function(w,B,j=!0){if(ut.isPresenting){ne("WebGLRenderer: Can't change size while VR device is presenting.");return}xt=w,Lt=B,e.width=Math.floor(w*wt),e.height=Math.floor(B*wt),j===!0&&(e.style.width=w+"px",e.style.height=B+"px"),F!==null&&F.setSize(e.width,e.height),this.setViewport(0,0,w,B)},this.getDrawingBufferSize=function(w){return w.set(xt*wt,Lt*wt).floor()},this.setDrawingBufferSize=function(w,B,j){xt=w,Lt=B,wt=j,e.width=Math.floor(w*j),e.height=Math.floor(B*j),this.setViewport(0,0,w,B)},this.setEffects=function(w){if(y===Mi){ce("WebGLRenderer: setEffects() requires outputBufferType set to HalfFloatType or FloatType.");return}if(w){for(let B=0;B<w.length;B++)if(w[B].isOutputPass===!0){ne("WebGLRenderer: OutputPass is not needed in setEffects(). Tone mapping and color space conversion are applied automatically.");break}}F.setEffects(w||[])},this.getCurrentViewport=function(w){return w.copy(et)},this.getViewport=function(w){return w.copy(Kt)},this.setViewport=function(w,B,j,Y){w.isVector4?Kt.set(w.x,w.y,w.z,w.w):Kt.set(w,B,j,Y),Tt.viewport(et.copy(Kt).multiplyScalar(xe()).round())},this.getScissor=function(w){return w.copy(re)},this.setScissor=function(w,B,j,Y){w.isVector4?re.set(w.x,w.y,w.z,w.w):re.set(w,B,j,Y),Tt.scissor(ft.copy(re).multiplyScalar(xe()).round())},this.getScissorTest=function(){return ie},this.setScissorTest=function(w){Tt.setScissorTest(ie=w)},this.setOpaqueSort=function(w){Ht=w},this.setTransparentSort=function(w){se=w},this.getClearColor=function(w){return w.copy(U.getClearColor())},this.setClearColor=function(){U.setClearColor(...arguments)},this.getClearAlpha=function(){return U.getClearAlpha()},this.setClearAlpha=function(){U.setClearAlpha(...arguments)},this.clear=function(w=!0,B=!0,j=!0){let Y=0;if(w){let Z=!1;if(ct!==null){let Pt=ct.texture.format;Z=m.has(Pt)}if(Z){let Pt=ct.texture.type,kt=g.has(Pt),It=U.getClearColor(),Ot=U.getClearAlpha(),Zt=It.r,ue=It.g,Me=It.b;kt?(b[0]=Zt,b[1]=ue,b[2]=Me,b[3]=Ot,O.clearBufferuiv(O.COLOR,0,b)):(T[0]=Zt,T[1]=ue,T[2]=Me,T[3]=Ot,O.clearBufferiv(O.COLOR,0,T))}else Y|=O.COLOR_BUFFER_BIT}B&&(Y|=O.DEPTH_BUFFER_BIT,this.state.buffers.depth.setMask(!0)),j&&(Y|=O.STENCIL_BUFFER_BIT,this.state.buffers.stencil.setMask(4294967295)),Y!==0&&O.clear(Y)},this.clearColor=function(){this.clear(!0,!1,!1)},this.clearDepth=function(){this.clear(!1,!0,!1)},this.clearStencil=function(){this.clear(!1,!1,!0)},this.setNodesHandler=function(w){w.setRenderer(this),V=w},this.dispose=function(){e.removeEventListener("webglcontextlost",Xt,!1),e.removeEventListener("webglcontextrestored",le,!1),e.removeEventListener("webglcontextcreationerror",Nt,!1),U.dispose(),Et.dispose(),nt.dispose(),te.dispose(),Yt.dispose(),R.dispose(),dt.dispose(),X.dispose(),Ct.dispose(),Jt.dispose(),at.dispose(),ut.dispose(),ut.removeEventListener("sessionstart",hc),ut.removeEventListener("sessionend",es),xs.stop()};function Xt(w){w.preventDefault(),bm("WebGLRenderer: Context Lost."),I=!0}function le(){bm("WebGLRenderer: Context Restored."),I=!1;let w=Ue.autoReset,B=mt.enabled,j=mt.autoUpdate,Y=mt.needsUpdate,Z=mt.type;ae(),Ue.autoReset=w,mt.enabled=B,mt.autoUpdate=j,mt.needsUpdate=Y,mt.type=Z}function Nt(w){ce("WebGLRenderer: A WebGL context could not be created. Reason: ",w.statusMessage)}function _e(w){let B=w.target;B.removeEventListener("dispose",_e),Ke(B)}function Ke(w){qn(w),Yt.remove(w)}function qn(w){let B=Yt.get(w).programs;B!==void 0&&(B.forEach(function(j){at.releaseProgram(j)}),w.isShaderMaterial&&at.releaseShaderCache(w))}this.renderBufferDirect=function(w,B,j,Y,Z,Pt){B===null&&(B=me);let kt=Z.isMesh&&Z.matrixWorld.determinantAffine()<0,It=Ca(w,B,j,Y,Z);Tt.setMaterial(Y,kt);let Ot=j.index,Zt=1;if(Y.wireframe===!0){if(Ot=X.getWireframeAttribute(j),Ot===void 0)return;Zt=2}let ue=j.drawRange,Me=j.attributes.position,qt=ue.start*Zt,we=(ue.start+ue.count)*Zt;Pt!==null&&(qt=Math.max(qt,Pt.start*Zt),we=Math.min(we,(Pt.start+Pt.count)*Zt)),Ot!==null?(qt=Math.max(qt,0),we=Math.min(we,Ot.count)):Me!=null&&(qt=Math.max(qt,0),we=Math.min(we,Me.count));let rn=we-qt;if(rn<0||rn===1/0)return;Ct.setup(Z,Y,It,j,Ot);let ze,Ge=it;if(Ot!==null&&(ze=S.get(Ot),Ge=Rt,Ge.setIndex(ze)),Z.isMesh)Y.wireframe===!0?(Tt.setLineWidth(Y.wireframeLinewidth*xe()),Ge.setMode(O.LINES)):Ge.setMode(O.TRIANGLES);else if(Z.isLine){let bn=Y.linewidth;bn===void 0&&(bn=1),Tt.setLineWidth(bn*xe()),Z.isLineSegments?Ge.setMode(O.LINES):Z.isLineLoop?Ge.setMode(O.LINE_LOOP):Ge.setMode(O.LINE_STRIP)}else Z.isPoints?Ge.setMode(O.POINTS):Z.isSprite&&Ge.setMode(O.TRIANGLES);if(Z.isBatchedMesh)if($t.get("WEBGL_multi_draw"))Ge.renderMultiDraw(Z._multiDrawStarts,Z._multiDrawCounts,Z._multiDrawCount);else{let bn=Z._multiDrawStarts,Vt=Z._multiDrawCounts,mn=Z._multiDrawCount,Ae=Ot?S.get(Ot).bytesPerElement:1,bs=Yt.get(Y).currentProgram.getUniforms();for(let gn=0;gn<mn;gn++)bs.setValue(O,"_gl_DrawID",gn),Ge.render(bn[gn]/Ae,Vt[gn])}else if(Z.isInstancedMesh)Ge.renderInstances(qt,rn,Z.count);else if(j.isInstancedBufferGeometry){let bn=j._maxInstanceCount!==void 0?j._maxInstanceCount:1/0,Vt=Math.min(j.instanceCount,bn);Ge.renderInstances(qt,rn,Vt)}else Ge.render(qt,rn)};function Ta(w,B,j,Y){V!==null&&w.isNodeMaterial&&V.setObject(Y,w),_t===!0&&st.setState(w,j,!1),w.transparent===!0&&w.side===$n&&w.forceSinglePass===!1?(w.side=ni,w.needsUpdate=!0,ns(w,B,Y),w.side=xr,w.needsUpdate=!0,ns(w,B,Y),w.side=$n):ns(w,B,Y)}this.compile=function(w,B,j=null){j===null&&(j=w),V!==null&&V.renderStart(w,B,j),A=nt.get(j),A.init(B),E.push(A),j.traverseVisible(function(Z){Z.isLight&&Z.layers.test(B.layers)&&(A.pushLight(Z),Z.castShadow&&A.pushShadow(Z))}),w!==j&&w.traverseVisible(function(Z){Z.isLight&&Z.layers.test(B.layers)&&(A.pushLight(Z),Z.castShadow&&A.pushShadow(Z))}),A.setupLights(),V!==null&&V.updateLights(A.state.lightsArray),Ft=this.localClippingEnabled,_t=st.init(this.clippingPlanes,Ft),_t===!0&&st.setGlobalState(this.clippingPlanes,B),V!==null&&mt.render(A.state.shadowsArray,j,B);let Y=new Set;return w.traverse(function(Z){if(!(Z.isMesh||Z.isPoints||Z.isLine||Z.isSprite))return;let Pt=Z.material;if(Pt)if(Array.isArray(Pt))for(let kt=0;kt<Pt.length;kt++){let It=Pt[kt];Ta(It,j,B,Z),Y.add(It)}else Ta(Pt,j,B,Z),Y.add(Pt)}),A=E.pop(),V!==null&&V.renderEnd(),Y},this.compileAsync=function(w,B,j=null){let Y=this.compile(w,B,j);return new Promise(Z=>{function Pt(){if(Y.forEach(function(kt){let Ot=Yt.get(kt).currentProgram;(Ot===void 0||Ot.isReady())&&Y.delete(kt)}),Y.size===0){Z(w);return}setTimeout(Pt,10)}$t.get("KHR_parallel_shader_compile")!==null?Pt():setTimeout(Pt,10)})};let so=null;function Zd(w){so&&so(w)}function hc(){xs.stop()}function es(){xs.start()}let xs=new Bx;xs.setAnimationLoop(Zd),typeof self<"u"&&xs.setContext(self),this.setAnimationLoop=function(w){so=w,ut.setAnimationLoop(w),w===null?xs.stop():xs.start()},ut.addEventListener("sessionstart",hc),ut.addEventListener("sessionend",es),this.render=function(w,B){if(B!==void 0&&B.isCamera!==!0){ce("WebGLRenderer.render: camera is not an instance of THREE.Camera.");return}if(I===!0)return;V!==null&&V.renderStart(w,B);let j=ut.enabled===!0&&ut.isPresenting===!0,Y=F!==null&&(ct===null||j)&&F.begin(L,ct);if(w.matrixWorldAutoUpdate===!0&&w.updateMatrixWorld(),B.parent===null&&B.matrixWorldAutoUpdate===!0&&B.updateMatrixWorld(),ut.enabled===!0&&ut.isPresenting===!0&&(F===null||F.isCompositing()===!1)&&(ut.cameraAutoUpdate===!0&&ut.updateCamera(B),B=ut.getCamera()),w.isScene===!0&&w.onBeforeRender(L,w,B,ct),A=nt.get(w,E.length),A.init(B),A.state.textureUnits=te.getTextureUnits(),E.push(A),Dt.multiplyMatrices(B.projectionMatrix,B.matrixWorldInverse),B.isArrayCamera?vt.setFromArrayCamera(B):ot.setFromProjectionMatrix(Dt,ki,B.reversedDepth),Ft=this.localClippingEnabled,_t=st.init(this.clippingPlanes,Ft),C=Et.get(w,_.length),C.init(),_.push(C),this.info.render.frame++,ut.enabled===!0&&ut.isPresenting===!0){let kt=L.xr.getDepthSensingMesh();kt!==null&&vs(kt,B,-1/0,L.sortObjects)}vs(w,B,0,L.sortObjects),C.finish(),V!==null&&V.updateLights(A.state.lightsArray),L.sortObjects===!0&&C.sort(Ht,se),de=ut.enabled===!1||ut.isPresenting===!1||ut.hasDepthSensing()===!1,de&&U.addToRenderList(C,w),this.info.autoReset===!0&&this.info.reset(),_t===!0&&st.beginShadows();let Z=A.state.shadowsArray;if(mt.render(Z,w,B),_t===!0&&st.endShadows(),(Y&&F.hasRenderPass())===!1){let kt=C.opaque,It=C.transmissive;if(A.setupLights(),B.isArrayCamera){let Ot=B.cameras;if(It.length>0)for(let Zt=0,ue=Ot.length;Zt<ue;Zt++){let Me=Ot[Zt];Ui(kt,It,w,Me)}de&&U.render(w);for(let Zt=0,ue=Ot.length;Zt<ue;Zt++){let Me=Ot[Zt];Ea(C,w,Me,Me.viewport)}}else It.length>0&&Ui(kt,It,w,B),de&&U.render(w),Ea(C,w,B)}ct!==null&&G===0&&(te.updateMultisampleRenderTarget(ct),te.updateRenderTargetMipmap(ct)),Y&&F.end(L),w.isScene===!0&&w.onAfterRender(L,w,B),Ct.resetDefaultState(),K=-1,Q=null,E.pop(),E.length>0?(A=E[E.length-1],te.setTextureUnits(A.state.textureUnits),_t===!0&&st.setGlobalState(L.clippingPlanes,A.state.camera)):A=null,_.pop(),_.length>0?C=_[_.length-1]:C=null,V!==null&&V.renderEnd()};function vs(w,B,j,Y){if(w.visible===!1)return;if(w.layers.test(B.layers)){if(w.isGroup)j=w.renderOrder;else if(w.isLOD)w.autoUpdate===!0&&w.update(B);else if(w.isLight)A.pushLight(w),w.castShadow&&A.pushShadow(w);else if(w.isSprite){let kt=B.isArrayCamera?vt:ot;if(!w.frustumCulled||w.intersectsFrustum(kt)){Y&&Bt.setFromMatrixPosition(w.matrixWorld).applyMatrix4(Dt);let It=dt.update(w),Ot=w.material;Ot.visible&&C.push(w,It,Ot,j,Bt.z,null,B)}}else if(w.isMesh||w.isLine||w.isPoints){let kt=B.isArrayCamera?vt:ot;if(!w.frustumCulled||w.intersectsFrustum(kt)){let It=dt.update(w),Ot=w.material;if(Y&&(w.boundingSphere!==void 0?(w.boundingSphere===null&&w.computeBoundingSphere(),Bt.copy(w.boundingSphere.center)):(It.boundingSphere===null&&It.computeBoundingSphere(),Bt.copy(It.boundingSphere.center)),Bt.applyMatrix4(w.matrixWorld).applyMatrix4(Dt)),Array.isArray(Ot)){let Zt=It.groups;for(let ue=0,Me=Zt.length;ue<Me;ue++){let qt=Zt[ue],we=Ot[qt.materialIndex];we&&we.visible&&C.push(w,It,we,j,Bt.z,qt,B)}}else Ot.visible&&C.push(w,It,Ot,j,Bt.z,null,B)}}}let Pt=w.children;for(let kt=0,It=Pt.length;kt<It;kt++)vs(Pt[kt],B,j,Y)}function Ea(w,B,j,Y){let{opaque:Z,transmissive:Pt,transparent:kt}=w;A.setupLightsView(j),_t===!0&&st.setGlobalState(L.clippingPlanes,j),Y&&Tt.viewport(et.copy(Y)),Z.length>0&&ln(Z,B,j),Pt.length>0&&ln(Pt,B,j),kt.length>0&&ln(kt,B,j),Tt.buffers.depth.setTest(!0),Tt.buffers.depth.setMask(!0),Tt.buffers.color.setMask(!0),Tt.setPolygonOffset(!1)}function Ui(w,B,j,Y){if((j.isScene===!0?j.overrideMaterial:null)!==null)return;if(A.state.transmissionRenderTarget[Y.id]===void 0){let qt=$t.has("EXT_color_buffer_half_float")||$t.has("EXT_color_buffer_float");A.state.transmissionRenderTarget[Y.id]=new _i(1,1,{generateMipmaps:!0,type:qt?ji:Mi,minFilter:Gs,samples:Math.max(4,he.samples),stencilBuffer:r,resolveDepthBuffer:!1,resolveStencilBuffer:!1,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,colorSpace:Te.workingColorSpace})}let Pt=A.state.transmissionRenderTarget[Y.id],kt=Y.viewport||et;Pt.setSize(kt.z*L.transmissionResolutionScale,kt.w*L.transmissionResolutionScale);let It=L.getRenderTarget(),Ot=L.getActiveCubeFace(),Zt=L.getActiveMipmapLevel();L.setRenderTarget(Pt),L.getClearColor(tt),yt=L.getClearAlpha(),yt<1&&L.setClearColor(16777215,.5),L.clear(),de&&U.render(j);let ue=L.toneMapping;L.toneMapping=ps;let Me=Y.viewport;if(Y.viewport!==void 0&&(Y.viewport=void 0),A.setupLightsView(Y),_t===!0&&st.setGlobalState(L.clippingPlanes,Y),ln(w,j,Y),te.updateMultisampleRenderTarget(Pt),te.updateRenderTargetMipmap(Pt),$t.has("WEBGL_multisampled_render_to_texture")===!1){let qt=!1;for(let we=0,rn=B.length;we<rn;we++){let ze=B[we],{object:Ge,geometry:bn,material:Vt,group:mn}=ze;if(Vt.side===$n&&Ge.layers.test(Y.layers)){let Ae=Vt.side;Vt.side=ni,Vt.needsUpdate=!0,dn(Ge,j,Y,bn,Vt,mn),Vt.side=Ae,Vt.needsUpdate=!0,qt=!0}}qt===!0&&(te.updateMultisampleRenderTarget(Pt),te.updateRenderTargetMipmap(Pt))}L.setRenderTarget(It,Ot,Zt),L.setClearColor(tt,yt),Me!==void 0&&(Y.viewport=Me),L.toneMapping=ue}function ln(w,B,j){let Y=B.isScene===!0?B.overrideMaterial:null;for(let Z=0,Pt=w.length;Z<Pt;Z++){let kt=w[Z],{object:It,geometry:Ot,group:Zt}=kt,ue=kt.material;ue.allowOverride===!0&&Y!==null&&(ue=Y),It.layers.test(j.layers)&&dn(It,B,j,Ot,ue,Zt)}}function dn(w,B,j,Y,Z,Pt){V!==null&&Z.isNodeMaterial&&V.setObject(w,Z),w.onBeforeRender(L,B,j,Y,Z,Pt),w.modelViewMatrix.multiplyMatrices(j.matrixWorldInverse,w.matrixWorld),w.normalMatrix.getNormalMatrix(w.modelViewMatrix),Z.onBeforeRender(L,B,j,Y,w,Pt),Z.transparent===!0&&Z.side===$n&&Z.forceSinglePass===!1?(Z.side=ni,Z.needsUpdate=!0,L.renderBufferDirect(j,B,Y,Z,w,Pt),Z.side=xr,Z.needsUpdate=!0,L.renderBufferDirect(j,B,Y,Z,w,Pt),Z.side=$n):L.renderBufferDirect(j,B,Y,Z,w,Pt),w.onAfterRender(L,B,j,Y,Z,Pt)}function fn(w){let B=0;for(let j of w)j.texture!==null&&B++;return B}function ns(w,B,j){B.isScene!==!0&&(B=me);let Y=Yt.get(w),Z=A.state.lights,Pt=A.state.shadowsArray,kt=Z.state.version,It=at.getParameters(w,Z.state,Pt,B,j,A.state.lightProbeGridArray),Ot=at.getProgramCacheKey(It),Zt=Y.programs;Y.environment=w.isMeshStandardMaterial||w.isMeshLambertMaterial||w.isMeshPhongMaterial?B.environment:null,Y.fog=B.fog;let ue=w.isMeshStandardMaterial||w.isMeshLambertMaterial&&!w.envMap||w.isMeshPhongMaterial&&!w.envMap;Y.envMap=R.get(w.envMap||Y.environment,ue),Y.envMapRotation=Y.environment!==null&&w.envMap===null?B.environmentRotation:w.envMapRotation,Zt===void 0&&(w.addEventListener("dispose",_e),Zt=new Map,Y.programs=Zt,Y.programVariants=new Map);let Me=Zt.get(Ot);if(Me!==void 0){if(Y.currentProgram===Me&&Y.lightsStateVersion===kt)return Aa(w,It),Me}else It.uniforms=at.getUniforms(w),V!==null&&w.isNodeMaterial&&V.build(w,j,It),w.onBeforeCompile(It,L),Me=at.acquireProgram(It,Ot),Zt.set(Ot,Me),Y.uniforms=It.uniforms;let qt=Y.uniforms;return(!w.isShaderMaterial&&!w.isRawShaderMaterial||w.clipping===!0)&&(qt.clippingPlanes=st.uniform),Aa(w,It),Y.needsLights=Xs(w),Y.lightsStateVersion=kt,Y.needsLights&&(qt.ambientLightColor.value=Z.state.ambient,qt.lightProbe.value=Z.state.probe,qt.sunLights.value=Z.state.sun,qt.sunLightShadows.value=Z.state.sunShadow,qt.directionalLights.value=Z.state.directional,qt.directionalLightShadows.value=Z.state.directionalShadow,qt.spotLights.value=Z.state.spot,qt.spotLightShadows.value=Z.state.spotShadow,qt.rectAreaLights.value=Z.state.rectArea,qt.ltc_1.value=Z.state.rectAreaLTC1,qt.ltc_2.value=Z.state.rectAreaLTC2,qt.pointLights.value=Z.state.point,qt.pointLightShadows.value=Z.state.pointShadow,qt.hemisphereLights.value=Z.state.hemi,qt.sunShadowMatrix.value=Z.state.sunShadowMatrix,qt.sunShadowCascade.value=Z.state.sunShadowCascade,qt.directionalShadowMatrix.value=Z.state.directionalShadowMatrix,qt.spotLightMatrix.value=Z.state.spotLightMatrix,qt.spotLightMap.value=Z.state.spotLightMap,qt.pointShadowMatrix.value=Z.state.pointShadowMatrix),Y.numLightProbeGrids=fn(A.state.lightProbeGridArray),Y.currentProgram=Me,Y.uniformsList=null,Me}function oi(w,B,j,Y,Z){let Pt=Yt.get(w),kt=Pt.currentProgram.id+","+Y+","+Z,It=Pt.programVariants.get(kt);return It===void 0?(It=ns(w,B,j),Pt.programVariants.set(kt,It)):(Pt.currentProgram=It,Pt.uniformsList=null,Pt.outputColorSpace=Y,Pt.toneMapping=Z),It}function $s(w){if(w.uniformsList===null){let B=w.currentProgram.getUniforms();w.uniformsList=ma.seqWithValue(B.seq,w.uniforms)}return w.uniformsList}function Aa(w,B){let j=Yt.get(w);j.outputColorSpace=B.outputColorSpace,j.batching=B.batching,j.batchingColor=B.batchingColor,j.instancing=B.instancing,j.instancingColor=B.instancingColor,j.instancingMorph=B.instancingMorph,j.skinning=B.skinning,j.morphTargets=B.morphTargets,j.morphNormals=B.morphNormals,j.morphColors=B.morphColors,j.morphTargetsCount=B.morphTargetsCount,j.numClippingPlanes=B.numClippingPlanes,j.numIntersection=B.numClipIntersection,j.vertexAlphas=B.vertexAlphas,j.vertexTangents=B.vertexTangents,j.toneMapping=B.toneMapping}function Ca(w,B,j,Y,Z){B.isScene!==!0&&(B=me),te.resetTextureUnits();let Pt=B.fog,kt=Y.isMeshStandardMaterial||Y.isMeshLambertMaterial||Y.isMeshPhongMaterial?B.environment:null,It=ct===null?L.outputColorSpace:ct.isXRRenderTarget===!0?ct.texture.colorSpace:Te.workingColorSpace,Ot=Y.isMeshStandardMaterial||Y.isMeshLambertMaterial&&!Y.envMap||Y.isMeshPhongMaterial&&!Y.envMap,Zt=R.get(Y.envMap||kt,Ot),ue=Y.vertexColors===!0&&!!j.attributes.color&&j.attributes.color.itemSize===4,Me=!!j.attributes.tangent&&(!!Y.normalMap||Y.anisotropy>0),qt=!!j.morphAttributes.position,we=!!j.morphAttributes.normal,rn=!!j.morphAttributes.color,ze=ps;Y.toneMapped&&(ct===null||ct.isXRRenderTarget===!0)&&(ze=L.toneMapping);let Ge=j.morphAttributes.position||j.morphAttributes.normal||j.morphAttributes.color,bn=Ge!==void 0?Ge.length:0,Vt=Yt.get(Y),mn=A.state.lights;if(_t===!0&&(Ft===!0||w!==Q)){let He=w===Q&&Y.id===K;st.setState(Y,w,He)}let Ae=!1,bs=!1;Y.version===Vt.__version?Vt.needsLights&&Vt.lightsStateVersion!==mn.state.version||Z.isBatchedMesh&&Vt.batching===!1||!Z.isBatchedMesh&&Vt.batching===!0||Z.isBatchedMesh&&Vt.batchingColor===!0&&Z._colorsTexture===null||Z.isBatchedMesh&&Vt.batchingColor===!1&&Z._colorsTexture!==null||Z.isInstancedMesh&&Vt.instancing===!1||!Z.isInstancedMesh&&Vt.instancing===!0||Z.isSkinnedMesh&&Vt.skinning===!1||!Z.isSkinnedMesh&&Vt.skinning===!0||Z.isInstancedMesh&&Vt.instancingColor===!0&&Z.instanceColor===null||Z.isInstancedMesh&&Vt.instancingColor===!1&&Z.instanceColor!==null||Z.isInstancedMesh&&Vt.instancingMorph===!0&&Z.morphTexture===null||Z.isInstancedMesh&&Vt.instancingMorph===!1&&Z.morphTexture!==null||Vt.envMap!==Zt||Y.fog===!0&&Vt.fog!==Pt||Vt.numClippingPlanes!==void 0&&(Vt.numClippingPlanes!==st.numPlanes||Vt.numIntersection!==st.numIntersection)||Vt.vertexAlphas!==ue||Vt.vertexTangents!==Me||Vt.morphTargets!==qt||Vt.morphNormals!==we||Vt.morphColors!==rn||Vt.morphTargetsCount!==bn||Vt.numLightProbeGrids!==fn(A.state.lightProbeGridArray)?Ae=!0:(Vt.outputColorSpace!==It||Vt.toneMapping!==ze)&&(bs=!0):(Ae=!0,Vt.__version=Y.version);let gn=Vt.currentProgram;(Ae===!0||bs===!0)&&(gn=bs===!0?oi(Y,B,Z,It,ze):ns(Y,B,Z),V&&Y.isNodeMaterial&&V.onUpdateProgram(Y,gn,Vt));let ao=!1,is=!1,Ss=!1,ve=gn.getUniforms(),cn=Vt.uniforms;if(Tt.useProgram(gn.program)&&(ao=!0,is=!0,Ss=!0),Y.id!==K&&(K=Y.id,is=!0),ao||Q!==w){Tt.buffers.depth.getReversed()&&w.reversedDepth!==!0&&(w._reversedDepth=!0,w.updateProjectionMatrix()),ve.setValue(O,"projectionMatrix",w.projectionMatrix),ve.setValue(O,"viewMatrix",w.matrixWorldInverse);let yn=ve.map.cameraPosition;yn!==void 0&&yn.setValue(O,ee.setFromMatrixPosition(w.matrixWorld)),he.logarithmicDepthBuffer&&ve.setValue(O,"logDepthBufFC",2/(Math.log(w.far+1)/Math.LN2)),(Y.isMeshPhongMaterial||Y.isMeshToonMaterial||Y.isMeshLambertMaterial||Y.isMeshBasicMaterial||Y.isMeshStandardMaterial||Y.isShaderMaterial)&&ve.setValue(O,"isOrthographic",w.isOrthographicCamera===!0),Q!==w&&(Q=w,is=!0,Ss=!0)}if(Vt.needsLights&&(mn.state.sunShadowMap.length>0&&ve.setValue(O,"sunShadowMap",mn.state.sunShadowMap,te),mn.state.directionalShadowMap.length>0&&ve.setValue(O,"directionalShadowMap",mn.state.directionalShadowMap,te),mn.state.spotShadowMap.length>0&&ve.setValue(O,"spotShadowMap",mn.state.spotShadowMap,te),mn.state.pointShadowMap.length>0&&ve.setValue(O,"pointShadowMap",mn.state.pointShadowMap,te)),Z.isSkinnedMesh){ve.setOptional(O,Z,"bindMatrix"),ve.setOptional(O,Z,"bindMatrixInverse");let He=Z.skeleton;He&&(He.boneTexture===null&&He.computeBoneTexture(),ve.setValue(O,"boneTexture",He.boneTexture,te))}Z.isBatchedMesh&&(ve.setOptional(O,Z,"batchingTexture"),ve.setValue(O,"batchingTexture",Z._matricesTexture,te),ve.setOptional(O,Z,"batchingIdTexture"),ve.setValue(O,"batchingIdTexture",Z._indirectTexture,te),ve.setOptional(O,Z,"batchingColorTexture"),Z._colorsTexture!==null&&ve.setValue(O,"batchingColorTexture",Z._colorsTexture,te));let Yn=j.morphAttributes;if((Yn.position!==void 0||Yn.normal!==void 0||Yn.color!==void 0)&&rt.update(Z,j,gn),(is||Vt.receiveShadow!==Z.receiveShadow)&&(Vt.receiveShadow=Z.receiveShadow,ve.setValue(O,"receiveShadow",Z.receiveShadow)),(Y.isMeshStandardMaterial||Y.isMeshLambertMaterial||Y.isMeshPhongMaterial)&&Y.envMap===null&&B.environment!==null&&(cn.envMapIntensity.value=B.environmentIntensity),cn.dfgLUT!==void 0&&(cn.dfgLUT.value=$R()),is){if(ve.setValue(O,"toneMappingExposure",L.toneMappingExposure),Vt.needsLights&&ro(cn,Ss),Pt&&Y.fog===!0&&Mt.refreshFogUniforms(cn,Pt),Mt.refreshMaterialUniforms(cn,Y,wt,Lt,A.state.transmissionRenderTarget[w.id]),Vt.needsLights&&Vt.numLightProbeGrids>0){let He=x,yn=0;for(let Hn of A.state.lightProbeGridArray)Hn.texture!==null&&(He.textures[yn]=Hn.texture,He.min[yn]=Hn.boundingBox.min,He.max[yn]=Hn.boundingBox.max,He.resolution[yn]=Hn.resolution,yn++);for(let Hn in He)He[Hn].length=yn;cn.probesSH.value=He.textures,cn.probesMin.value=He.min,cn.probesMax.value=He.max,cn.probesResolution.value=He.resolution}ma.upload(O,$s(Vt),cn,te)}if(Y.isShaderMaterial&&Y.uniformsNeedUpdate===!0&&(ma.upload(O,$s(Vt),cn,te),Y.uniformsNeedUpdate=!1),Y.isSpriteMaterial&&ve.setValue(O,"center",Z.center),ve.setValue(O,"modelViewMatrix",Z.modelViewMatrix),ve.setValue(O,"normalMatrix",Z.normalMatrix),ve.setValue(O,"modelMatrix",Z.matrixWorld),Y.uniformsGroups!==void 0){let He=Y.uniformsGroups;for(let yn=0,Hn=He.length;yn<Hn;yn++){let uc=He[yn];Jt.update(uc,gn),Jt.bind(uc,gn)}}return gn}function ro(w,B){w.ambientLightColor.needsUpdate=B,w.lightProbe.needsUpdate=B,w.sunLights.needsUpdate=B,w.sunLightShadows.needsUpdate=B,w.directionalLights.needsUpdate=B,w.directionalLightShadows.needsUpdate=B,w.pointLights.needsUpdate=B,w.pointLightShadows.needsUpdate=B,w.spotLights.needsUpdate=B,w.spotLightShadows.needsUpdate=B,w.rectAreaLights.needsUpdate=B,w.hemisphereLights.needsUpdate=B}function Xs(w){return w.isMeshLambertMaterial||w.isMeshToonMaterial||w.isMeshPhongMaterial||w.isMeshStandardMaterial||w.isShadowMaterial||w.isShaderMaterial&&w.lights===!0}this.getActiveCubeFace=function(){return q},this.getActiveMipmapLevel=function(){return G},this.getRenderTarget=function(){return ct},this.setRenderTargetTextures=function(w,B,j){let Y=Yt.get(w);Y.__autoAllocateDepthBuffer=w.resolveDepthBuffer===!1,Y.__autoAllocateDepthBuffer===!1&&(Y.__useRenderToTexture=!1),Yt.get(w.texture).__webglTexture=B,Yt.get(w.depthTexture).__webglTexture=Y.__autoAllocateDepthBuffer?void 0:j,Y.__hasExternalTextures=!0},this.setRenderTargetFramebuffer=function(w,B){let j=Yt.get(w);j.__webglFramebuffer=B,j.__useDefaultFramebuffer=B===void 0},this.setRenderTarget=function(w,B=0,j=0){ct=w,q=B,G=j;let Y=null,Z=!1,Pt=!1;if(w){let It=Yt.get(w);if(It.__useDefaultFramebuffer!==void 0){Tt.bindFramebuffer(O.FRAMEBUFFER,It.__webglFramebuffer),et.copy(w.viewport),ft.copy(w.scissor),ht=w.scissorTest,Tt.viewport(et),Tt.scissor(ft),Tt.setScissorTest(ht),K=-1;return}else if(It.__webglFramebuffer===void 0)te.setupRenderTarget(w);else if(It.__hasExternalTextures)te.rebindTextures(w,Yt.get(w.texture).__webglTexture,Yt.get(w.depthTexture).__webglTexture);else if(w.depthBuffer){let ue=w.depthTexture;if(It.__boundDepthTexture!==ue){if(ue!==null&&Yt.has(ue)&&(w.width!==ue.image.width||w.height!==ue.image.height))throw new Error("THREE.WebGLRenderer: Attached DepthTexture is initialized to the incorrect size.");te.setupDepthRenderbuffer(w)}}let Ot=w.texture;(Ot.isData3DTexture||Ot.isDataArrayTexture||Ot.isCompressedArrayTexture)&&(Pt=!0);let Zt=Yt.get(w).__webglFramebuffer;w.isWebGLCubeRenderTarget?(Array.isArray(Zt[B])?Y=Zt[B][j]:Y=Zt[B],Z=!0):w.samples>0&&te.useMultisampledRTT(w)===!1?Y=Yt.get(w).__webglMultisampledFramebuffer:Array.isArray(Zt)?Y=Zt[j]:Y=Zt,et.copy(w.viewport),ft.copy(w.scissor),ht=w.scissorTest}else et.copy(Kt).multiplyScalar(wt).floor(),ft.copy(re).multiplyScalar(wt).floor(),ht=ie;if(j!==0&&(Y=$),Tt.bindFramebuffer(O.FRAMEBUFFER,Y)&&Tt.drawBuffers(w,Y),Tt.viewport(et),Tt.scissor(ft),Tt.setScissorTest(ht),Z){let It=Yt.get(w.texture);O.framebufferTexture2D(O.FRAMEBUFFER,O.COLOR_ATTACHMENT0,O.TEXTURE_CUBE_MAP_POSITIVE_X+B,It.__webglTexture,j)}else if(Pt){let It=B;for(let Ot=0;Ot<w.textures.length;Ot++){let Zt=Yt.get(w.textures[Ot]);O.framebufferTextureLayer(O.FRAMEBUFFER,O.COLOR_ATTACHMENT0+Ot,Zt.__webglTexture,j,It)}}else if(w!==null&&j!==0){let It=Yt.get(w.texture);O.framebufferTexture2D(O.FRAMEBUFFER,O.COLOR_ATTACHMENT0,O.TEXTURE_2D,It.__webglTexture,j)}K=-1};function oo(w){let B=Yt.get(w);return(B.__readFormat!==w.format||B.__readType!==w.type)&&(B.__readFormat=w.format,B.__readType=w.type,B.__formatReadable=he.textureFormatReadable(w.format),B.__typeReadable=he.textureTypeReadable(w.type)),B}this.readRenderTargetPixels=function(w,B,j,Y,Z,Pt,kt,It=0){if(!(w&&w.isWebGLRenderTarget)){ce("WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");return}let Ot=Yt.get(w).__webglFramebuffer;if(w.isWebGLCubeRenderTarget&&kt!==void 0&&(Ot=Ot[kt],Array.isArray(Ot)&&(Ot=Ot[0])),Ot){Tt.bindFramebuffer(O.FRAMEBUFFER,Ot);try{let Zt=w.textures[It],ue=Zt.format,Me=Zt.type;w.textures.length>1&&O.readBuffer(O.COLOR_ATTACHMENT0+It);let qt=oo(Zt);if(qt.__formatReadable===!1){ce("WebGLRenderer.readRenderTargetPixels: renderTarget is not in RGBA or implementation defined format.");return}if(qt.__typeReadable===!1){ce("WebGLRenderer.readRenderTargetPixels: renderTarget is not in UnsignedByteType or implementation defined type.");return}B>=0&&B<=w.width-Y&&j>=0&&j<=w.height-Z&&O.readPixels(B,j,Y,Z,bt.convert(ue),bt.convert(Me),Pt)}finally{let Zt=ct!==null?Yt.get(ct).__webglFramebuffer:null;Tt.bindFramebuffer(O.FRAMEBUFFER,Zt)}}},this.readRenderTargetPixelsAsync=async function(w,B,j,Y,Z,Pt,kt,It=0){if(!(w&&w.isWebGLRenderTarget))throw new Error("THREE.WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");let Ot=Yt.get(w).__webglFramebuffer;if(w.isWebGLCubeRenderTarget&&kt!==void 0&&(Ot=Ot[kt],Array.isArray(Ot)&&(Ot=Ot[0])),Ot)if(B>=0&&B<=w.width-Y&&j>=0&&j<=w.height-Z){Tt.bindFramebuffer(O.FRAMEBUFFER,Ot);let Zt=w.textures[It],ue=Zt.format,Me=Zt.type;w.textures.length>1&&O.readBuffer(O.COLOR_ATTACHMENT0+It);let qt=oo(Zt);if(qt.__formatReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in RGBA or implementation defined format.");if(qt.__typeReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in UnsignedByteType or implementation defined type.");let we=O.createBuffer();O.bindBuffer(O.PIXEL_PACK_BUFFER,we),O.bufferData(O.PIXEL_PACK_BUFFER,Pt.byteLength,O.STREAM_READ),O.readPixels(B,j,Y,Z,bt.convert(ue),bt.convert(Me),0),O.bindBuffer(O.PIXEL_PACK_BUFFER,null);let rn=ct!==null?Yt.get(ct).__webglFramebuffer:null;Tt.bindFramebuffer(O.FRAMEBUFFER,rn);let ze=O.fenceSync(O.SYNC_GPU_COMMANDS_COMPLETE,0);return O.flush(),await ox(O,ze,4),O.bindBuffer(O.PIXEL_PACK_BUFFER,we),O.getBufferSubData(O.PIXEL_PACK_BUFFER,0,Pt),O.bindBuffer(O.PIXEL_PACK_BUFFER,null),O.deleteBuffer(we),O.deleteSync(ze),Pt}else throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: requested read bounds are out of range.")},this.copyFramebufferToTexture=function(w,B=null,j=0){let Y=Math.pow(2,-j),Z=Math.floor(w.image.width*Y),Pt=Math.floor(w.image.height*Y),kt=B!==null?B.x:0,It=B!==null?B.y:0;te.setTexture2D(w,0),O.copyTexSubImage2D(O.TEXTURE_2D,j,0,0,kt,It,Z,Pt),Tt.unbindTexture()},this.copyTextureToTexture=function(w,B,j=null,Y=null,Z=0,Pt=0){let kt,It,Ot,Zt,ue,Me,qt,we,rn,ze=w.isCompressedTexture?w.mipmaps[Pt]:w.image;if(j!==null)kt=j.max.x-j.min.x,It=j.max.y-j.min.y,Ot=j.isBox3?j.max.z-j.min.z:1,Zt=j.min.x,ue=j.min.y,Me=j.isBox3?j.min.z:0;else{let ve=Math.pow(2,-Z);kt=Math.floor(ze.width*ve),It=Math.floor(ze.height*ve),w.isDataArrayTexture?Ot=ze.depth:w.isData3DTexture?Ot=Math.floor(ze.depth*ve):Ot=1,Zt=0,ue=0,Me=0}Y!==null?(qt=Y.x,we=Y.y,rn=Y.z):(qt=0,we=0,rn=0);let Ge=bt.convert(B.format),bn=bt.convert(B.type),Vt;B.isData3DTexture?(te.setTexture3D(B,0),Vt=O.TEXTURE_3D):B.isDataArrayTexture||B.isCompressedArrayTexture?(te.setTexture2DArray(B,0),Vt=O.TEXTURE_2D_ARRAY):(te.setTexture2D(B,0),Vt=O.TEXTURE_2D),Tt.activeTexture(O.TEXTURE0),Tt.pixelStorei(O.UNPACK_FLIP_Y_WEBGL,B.flipY),Tt.pixelStorei(O.UNPACK_PREMULTIPLY_ALPHA_WEBGL,B.premultiplyAlpha),Tt.pixelStorei(O.UNPACK_ALIGNMENT,B.unpackAlignment);let mn=Tt.getParameter(O.UNPACK_ROW_LENGTH),Ae=Tt.getParameter(O.UNPACK_IMAGE_HEIGHT),bs=Tt.getParameter(O.UNPACK_SKIP_PIXELS),gn=Tt.getParameter(O.UNPACK_SKIP_ROWS),ao=Tt.getParameter(O.UNPACK_SKIP_IMAGES);Tt.pixelStorei(O.UNPACK_ROW_LENGTH,ze.width),Tt.pixelStorei(O.UNPACK_IMAGE_HEIGHT,ze.height),Tt.pixelStorei(O.UNPACK_SKIP_PIXELS,Zt),Tt.pixelStorei(O.UNPACK_SKIP_ROWS,ue),Tt.pixelStorei(O.UNPACK_SKIP_IMAGES,Me);let is=w.isDataArrayTexture||w.isData3DTexture,Ss=B.isDataArrayTexture||B.isData3DTexture;if(w.isDepthTexture){let ve=Yt.get(w),cn=Yt.get(B),Yn=Yt.get(ve.__renderTarget),He=Yt.get(cn.__renderTarget);Tt.bindFramebuffer(O.READ_FRAMEBUFFER,Yn.__webglFramebuffer),Tt.bindFramebuffer(O.DRAW_FRAMEBUFFER,He.__webglFramebuffer);for(let yn=0;yn<Ot;yn++)is&&(O.framebufferTextureLayer(O.READ_FRAMEBUFFER,O.COLOR_ATTACHMENT0,Yt.get(w).__webglTexture,Z,Me+yn),O.framebufferTextureLayer(O.DRAW_FRAMEBUFFER,O.COLOR_ATTACHMENT0,Yt.get(B).__webglTexture,Pt,rn+yn)),O.blitFramebuffer(Zt,ue,Zt+kt,ue+It,qt,we,qt+kt,we+It,O.DEPTH_BUFFER_BIT,O.NEAREST);Tt.bindFramebuffer(O.READ_FRAMEBUFFER,null),Tt.bindFramebuffer(O.DRAW_FRAMEBUFFER,null)}else if(Z!==0||w.isRenderTargetTexture||Yt.has(w)){let ve=Yt.get(w),cn=Yt.get(B);Tt.bindFramebuffer(O.READ_FRAMEBUFFER,D),Tt.bindFramebuffer(O.DRAW_FRAMEBUFFER,H);for(let Yn=0;Yn<Ot;Yn++)is?O.framebufferTextureLayer(O.READ_FRAMEBUFFER,O.COLOR_ATTACHMENT0,ve.__webglTexture,Z,Me+Yn):O.framebufferTexture2D(O.READ_FRAMEBUFFER,O.COLOR_ATTACHMENT0,O.TEXTURE_2D,ve.__webglTexture,Z),Ss?O.framebufferTextureLayer(O.DRAW_FRAMEBUFFER,O.COLOR_ATTACHMENT0,cn.__webglTexture,Pt,rn+Yn):O.framebufferTexture2D(O.DRAW_FRAMEBUFFER,O.COLOR_ATTACHMENT0,O.TEXTURE_2D,cn.__webglTexture,Pt),Z!==0?O.blitFramebuffer(Zt,ue,Zt+kt,ue+It,qt,we,qt+kt,we+It,O.COLOR_BUFFER_BIT,O.NEAREST):Ss?O.copyTexSubImage3D(Vt,Pt,qt,we,rn+Yn,Zt,ue,kt,It):O.copyTexSubImage2D(Vt,Pt,qt,we,Zt,ue,kt,It);Tt.bindFramebuffer(O.READ_FRAMEBUFFER,null),Tt.bindFramebuffer(O.DRAW_FRAMEBUFFER,null)}else Ss?w.isDataTexture||w.isData3DTexture?O.texSubImage3D(Vt,Pt,qt,we,rn,kt,It,Ot,Ge,bn,ze.data):B.isCompressedArrayTexture?O.compressedTexSubImage3D(Vt,Pt,qt,we,rn,kt,It,Ot,Ge,ze.data):O.texSubImage3D(Vt,Pt,qt,we,rn,kt,It,Ot,Ge,bn,ze):w.isDataTexture?O.texSubImage2D(O.TEXTURE_2D,Pt,qt,we,kt,It,Ge,bn,ze.data):w.isCompressedTexture?O.compressedTexSubImage2D(O.TEXTURE_2D,Pt,qt,we,ze.width,ze.height,Ge,ze.data):O.texSubImage2D(O.TEXTURE_2D,Pt,qt,we,kt,It,Ge,bn,ze);Tt.pixelStorei(O.UNPACK_ROW_LENGTH,mn),Tt.pixelStorei(O.UNPACK_IMAGE_HEIGHT,Ae),Tt.pixelStorei(O.UNPACK_SKIP_PIXELS,bs),Tt.pixelStorei(O.UNPACK_SKIP_ROWS,gn),Tt.pixelStorei(O.UNPACK_SKIP_IMAGES,ao),Pt===0&&B.generateMipmaps===!0&&B.mipmapsAutoUpdate===!0&&O.generateMipmap(Vt),Tt.unbindTexture()},this.initRenderTarget=function(w){Yt.get(w).__webglFramebuffer===void 0&&te.setupRenderTarget(w)},this.initTexture=function(w){w.isCubeTexture?te.setTextureCube(w,0):w.isData3DTexture?te.setTexture3D(w,0):w.isDataArrayTexture||w.isCompressedArrayTexture?te.setTexture2DArray(w,0):te.setTexture2D(w,0),Tt.unbindTexture()},this.resetState=function(){q=0,G=0,ct=null,Tt.reset(),Ct.reset()},typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}get coordinateSystem(){return ki}get outputColorSpace(){return this._outputColorSpace}set outputColorSpace(t){this._outputColorSpace=t;let e=this.getContext();e.drawingBufferColorSpace=Te._getDrawingBufferColorSpace(t),e.unpackColorSpace=Te._getUnpackColorSpace()}};var Kx={type:"change"},Gm={type:"start"},jx={type:"end"},wd=new zr,Jx=new gi,XR=Math.cos(70*yd.DEG2RAD),Pn=new z,ri=2*Math.PI,Oe={NONE:-1,ROTATE:0,DOLLY:1,PAN:2,TOUCH_ROTATE:3,TOUCH_PAN:4,TOUCH_DOLLY_PAN:5,TOUCH_DOLLY_ROTATE:6},zm=1e-6,Td=class extends zl{constructor(t,e=null){super(t,e),this.state=Oe.NONE,this.target=new z,this.cursor=new z,this.minDistance=0,this.maxDistance=1/0,this.minZoom=0,this.maxZoom=1/0,this.minTargetRadius=0,this.maxTargetRadius=1/0,this.minPolarAngle=0,this.maxPolarAngle=Math.PI,this.minAzimuthAngle=-1/0,this.maxAzimuthAngle=1/0,this.enableDamping=!1,this.dampingFactor=.05,this.enableZoom=!0,this.zoomSpeed=1,this.enableRotate=!0,this.rotateSpeed=1,this.keyRotateSpeed=1,this.enablePan=!0,this.panSpeed=1,this.screenSpacePanning=!0,this.keyPanSpeed=7,this.zoomToCursor=!1,this.autoRotate=!1,this.autoRotateSpeed=2,this.keys={LEFT:"ArrowLeft",UP:"ArrowUp",RIGHT:"ArrowRight",BOTTOM:"ArrowDown"},this.mouseButtons={LEFT:Si.ROTATE,MIDDLE:Si.DOLLY,RIGHT:Si.PAN},this.touches={ONE:Oi.ROTATE,TWO:Oi.DOLLY_PAN},this.target0=this.target.clone(),this.position0=this.object.position.clone(),this.zoom0=this.object.zoom,this._cursorStyle="auto",this._domElementKeyEvents=null,this._lastPosition=new z,this._lastQuaternion=new yi,this._lastTargetPosition=new z,this._quat=new yi().setFromUnitVectors(t.up,new z(0,1,0)),this._quatInverse=this._quat.clone().invert(),this._spherical=new ca,this._sphericalDelta=new ca,this._scale=1,this._panOffset=new z,this._rotateStart=new gt,this._rotateEnd=new gt,this._rotateDelta=new gt,this._panStart=new gt,this._panEnd=new gt,this._panDelta=new gt,this._dollyStart=new gt,this._dollyEnd=new gt,this._dollyDelta=new gt,this._dollyDirection=new z,this._mouse=new gt,this._performCursorZoom=!1,this._pointers=[],this._pointerPositions={},this._controlActive=!1,this._onPointerMove=YR.bind(this),this._onPointerDown=qR.bind(this),this._onPointerUp=ZR.bind(this),this._onContextMenu=nP.bind(this),this._onMouseWheel=jR.bind(this),this._onKeyDown=QR.bind(this),this._onTouchStart=tP.bind(this),this._onTouchMove=eP.bind(this),this._onMouseDown=KR.bind(this),this._onMouseMove=JR.bind(this),this._interceptControlDown=iP.bind(this),this._interceptControlUp=sP.bind(this),this.domElement!==null&&this.connect(this.domElement),this.update()}set cursorStyle(t){this._cursorStyle=t,t==="grab"?this.domElement.style.cursor="grab":this.domElement.style.cursor="auto"}get cursorStyle(){return this._cursorStyle}connect(t){super.connect(t),this.domElement.addEventListener("pointerdown",this._onPointerDown),this.domElement.addEventListener("pointercancel",this._onPointerUp),this.domElement.addEventListener("contextmenu",this._onContextMenu),this.domElement.addEventListener("wheel",this._onMouseWheel,{passive:!1}),this.domElement.ownerDocument.addEventListener("keydown",this._interceptControlDown,{passive:!0,capture:!0}),this.domElement.style.touchAction="none"}disconnect(){this.state=Oe.NONE,this.domElement.removeEventListener("pointerdown",this._onPointerDown),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.domElement.removeEventListener("pointercancel",this._onPointerUp),this.domElement.removeEventListener("wheel",this._onMouseWheel),this.domElement.removeEventListener("contextmenu",this._onContextMenu),this.stopListenToKeyEvents(),this.domElement.ownerDocument.removeEventListener("keydown",this._interceptControlDown,{capture:!0}),this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{capture:!0}),this._controlActive=!1,this._pointers.length=0,this._pointerPositions={},this.domElement.style.touchAction="",this.domElement.style.cursor="auto"}dispose(){this.disconnect()}getPolarAngle(){return this._spherical.phi}getAzimuthalAngle(){return this._spherical.theta}getDistance(){return this.object.position.distanceTo(this.target)}listenToKeyEvents(t){t.addEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=t}stopListenToKeyEvents(){this._domElementKeyEvents!==null&&(this._domElementKeyEvents.removeEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=null)}saveState(){this.target0.copy(this.target),this.position0.copy(this.object.position),this.zoom0=this.object.zoom}reset(){this.target.copy(this.target0),this.object.position.copy(this.position0),this.object.zoom=this.zoom0,this.object.updateProjectionMatrix(),this.dispatchEvent(Kx),this.update(),this.state=Oe.NONE}pan(t,e){this._pan(t,e),this.update()}dollyIn(t){this._dollyIn(t),this.update()}dollyOut(t){this._dollyOut(t),this.update()}rotateLeft(t){this._rotateLeft(t),this.update()}rotateUp(t){this._rotateUp(t),this.update()}update(t=null){let e=this.object.position;Pn.copy(e).sub(this.target),Pn.applyQuaternion(this._quat),this._spherical.setFromVector3(Pn),this.autoRotate&&this.state===Oe.NONE&&this._rotateLeft(this._getAutoRotationAngle(t)),this.enableDamping?(this._spherical.theta+=this._sphericalDelta.theta*this.dampingFactor,this._spherical.phi+=this._sphericalDelta.phi*this.dampingFactor):(this._spherical.theta+=this._sphericalDelta.theta,this._spherical.phi+=this._sphericalDelta.phi);let n=this.minAzimuthAngle,s=this.maxAzimuthAngle;isFinite(n)&&isFinite(s)&&(n<-Math.PI?n+=ri:n>Math.PI&&(n-=ri),s<-Math.PI?s+=ri:s>Math.PI&&(s-=ri),n<=s?this._spherical.theta=Math.max(n,Math.min(s,this._spherical.theta)):this._spherical.theta=this._spherical.theta>(n+s)/2?Math.max(n,this._spherical.theta):Math.min(s,this._spherical.theta)),this._spherical.phi=Math.max(this.minPolarAngle,Math.min(this.maxPolarAngle,this._spherical.phi)),this._spherical.makeSafe(),this.enableDamping===!0?this.target.addScaledVector(this._panOffset,this.dampingFactor):this.target.add(this._panOffset),this.target.sub(this.cursor),this.target.clampLength(this.minTargetRadius,this.maxTargetRadius),this.target.add(this.cursor);let r=!1;if(this.zoomToCursor&&this._performCursorZoom||this.object.isOrthographicCamera)this._spherical.radius=this._clampDistance(this._spherical.radius);else{let o=this._spherical.radius;this._spherical.radius=this._clampDistance(this._spherical.radius*this._scale),r=o!=this._spherical.radius}if(Pn.setFromSpherical(this._spherical),Pn.applyQuaternion(this._quatInverse),e.copy(this.target).add(Pn),this.object.lookAt(this.target),this.enableDamping===!0?(this._sphericalDelta.theta*=1-this.dampingFactor,this._sphericalDelta.phi*=1-this.dampingFactor,this._panOffset.multiplyScalar(1-this.dampingFactor)):(this._sphericalDelta.set(0,0,0),this._panOffset.set(0,0,0)),this.zoomToCursor&&this._performCursorZoom){let o=null;if(this.object.isPerspectiveCamera){let a=Pn.length();o=this._clampDistance(a*this._scale);let l=a-o;this.object.position.addScaledVector(this._dollyDirection,l),this.object.updateMatrixWorld(),r=!!l}else if(this.object.isOrthographicCamera){let a=new z(this._mouse.x,this._mouse.y,0);a.unproject(this.object);let l=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),this.object.updateProjectionMatrix(),r=l!==this.object.zoom;let c=new z(this._mouse.x,this._mouse.y,0);c.unproject(this.object),this.object.position.sub(c).add(a),this.object.updateMatrixWorld(),o=Pn.length()}else console.warn("WARNING: OrbitControls.js encountered an unknown camera type - zoom to cursor disabled."),this.zoomToCursor=!1;o!==null&&(this.screenSpacePanning?this.target.set(0,0,-1).transformDirection(this.object.matrix).multiplyScalar(o).add(this.object.position):(wd.origin.copy(this.object.position),wd.direction.set(0,0,-1).transformDirection(this.object.matrix),Math.abs(this.object.up.dot(wd.direction))<XR?this.object.lookAt(this.target):(Jx.setFromNormalAndCoplanarPoint(this.object.up,this.target),wd.intersectPlane(Jx,this.target))))}else if(this.object.isOrthographicCamera){let o=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),o!==this.object.zoom&&(this.object.updateProjectionMatrix(),r=!0)}return this._scale=1,this._performCursorZoom=!1,r||this._lastPosition.distanceToSquared(this.object.position)>zm||8*(1-this._lastQuaternion.dot(this.object.quaternion))>zm||this._lastTargetPosition.distanceToSquared(this.target)>zm?(this.dispatchEvent(Kx),this._lastPosition.copy(this.object.position),this._lastQuaternion.copy(this.object.quaternion),this._lastTargetPosition.copy(this.target),!0):!1}_getAutoRotationAngle(t){return t!==null?ri/60*this.autoRotateSpeed*t:ri/60/60*this.autoRotateSpeed}_getZoomScale(t){let e=Math.abs(t*.01);return Math.pow(.95,this.zoomSpeed*e)}_rotateLeft(t){this._sphericalDelta.theta-=t}_rotateUp(t){this._sphericalDelta.phi-=t}_panLeft(t,e){Pn.setFromMatrixColumn(e,0),Pn.multiplyScalar(-t),this._panOffset.add(Pn)}_panUp(t,e){this.screenSpacePanning===!0?Pn.setFromMatrixColumn(e,1):(Pn.setFromMatrixColumn(e,0),Pn.crossVectors(this.object.up,Pn)),Pn.multiplyScalar(t),this._panOffset.add(Pn)}_pan(t,e){let n=this.domElement;if(this.object.isPerspectiveCamera){let s=this.object.position;Pn.copy(s).sub(this.target);let r=Pn.length();r*=Math.tan(this.object.fov/2*Math.PI/180),this._panLeft(2*t*r/n.clientHeight,this.object.matrix),this._panUp(2*e*r/n.clientHeight,this.object.matrix)}else this.object.isOrthographicCamera?(this._panLeft(t*(this.object.right-this.object.left)/this.object.zoom/n.clientWidth,this.object.matrix),this._panUp(e*(this.object.top-this.object.bottom)/this.object.zoom/n.clientHeight,this.object.matrix)):(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - pan disabled."),this.enablePan=!1)}_dollyOut(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale/=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_dollyIn(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale*=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_updateZoomParameters(t,e){if(!this.zoomToCursor)return;this._performCursorZoom=!0;let n=this.domElement.getBoundingClientRect(),s=t-n.left,r=e-n.top,o=n.width,a=n.height;this._mouse.x=s/o*2-1,this._mouse.y=-(r/a)*2+1,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()}_clampDistance(t){return Math.max(this.minDistance,Math.min(this.maxDistance,t))}_handleMouseDownRotate(t){this._rotateStart.set(t.clientX,t.clientY)}_handleMouseDownDolly(t){this._updateZoomParameters(t.clientX,t.clientY),this._dollyStart.set(t.clientX,t.clientY)}_handleMouseDownPan(t){this._panStart.set(t.clientX,t.clientY)}_handleMouseMoveRotate(t){this._rotateEnd.set(t.clientX,t.clientY),this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(ri*this._rotateDelta.x/e.clientHeight),this._rotateUp(ri*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd),this.update()}_handleMouseMoveDolly(t){this._dollyEnd.set(t.clientX,t.clientY),this._dollyDelta.subVectors(this._dollyEnd,this._dollyStart),this._dollyDelta.y>0?this._dollyOut(this._getZoomScale(this._dollyDelta.y)):this._dollyDelta.y<0&&this._dollyIn(this._getZoomScale(this._dollyDelta.y)),this._dollyStart.copy(this._dollyEnd),this.zoomToCursor&&(this._performCursorZoom=!0,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()),this.update()}_handleMouseMovePan(t){this._panEnd.set(t.clientX,t.clientY),this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd),this.update()}_handleMouseWheel(t){this._updateZoomParameters(t.clientX,t.clientY),t.deltaY<0?this._dollyIn(this._getZoomScale(t.deltaY)):t.deltaY>0&&this._dollyOut(this._getZoomScale(t.deltaY)),this.update()}_handleKeyDown(t){let e=!1;switch(t.code){case this.keys.UP:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(ri*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,this.keyPanSpeed),e=!0;break;case this.keys.BOTTOM:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(-ri*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,-this.keyPanSpeed),e=!0;break;case this.keys.LEFT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(ri*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(this.keyPanSpeed,0),e=!0;break;case this.keys.RIGHT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(-ri*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(-this.keyPanSpeed,0),e=!0;break}e&&(t.preventDefault(),this.update())}_handleTouchStartRotate(t){if(this._pointers.length===1)this._rotateStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._rotateStart.set(n,s)}}_handleTouchStartPan(t){if(this._pointers.length===1)this._panStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panStart.set(n,s)}}_handleTouchStartDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyStart.set(0,r)}_handleTouchStartDollyPan(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enablePan&&this._handleTouchStartPan(t)}_handleTouchStartDollyRotate(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enableRotate&&this._handleTouchStartRotate(t)}_handleTouchMoveRotate(t){if(this._pointers.length==1)this._rotateEnd.set(t.pageX,t.pageY);else{let n=this._getSecondPointerPosition(t),s=.5*(t.pageX+n.x),r=.5*(t.pageY+n.y);this._rotateEnd.set(s,r)}this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(ri*this._rotateDelta.x/e.clientHeight),this._rotateUp(ri*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd)}_handleTouchMovePan(t){if(this._pointers.length===1)this._panEnd.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panEnd.set(n,s)}this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd)}_handleTouchMoveDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyEnd.set(0,r),this._dollyDelta.set(0,Math.pow(this._dollyEnd.y/this._dollyStart.y,this.zoomSpeed)),this._dollyOut(this._dollyDelta.y),this._dollyStart.copy(this._dollyEnd);let o=(t.pageX+e.x)*.5,a=(t.pageY+e.y)*.5;this._updateZoomParameters(o,a)}_handleTouchMoveDollyPan(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enablePan&&this._handleTouchMovePan(t)}_handleTouchMoveDollyRotate(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enableRotate&&this._handleTouchMoveRotate(t)}_addPointer(t){this._pointers.push(t.pointerId)}_removePointer(t){delete this._pointerPositions[t.pointerId];for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId){this._pointers.splice(e,1);return}}_isTrackingPointer(t){for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId)return!0;return!1}_trackPointer(t){let e=this._pointerPositions[t.pointerId];e===void 0&&(e=new gt,this._pointerPositions[t.pointerId]=e),e.set(t.pageX,t.pageY)}_getSecondPointerPosition(t){let e=t.pointerId===this._pointers[0]?this._pointers[1]:this._pointers[0];return this._pointerPositions[e]}_customWheelEvent(t){let e=t.deltaMode,n={clientX:t.clientX,clientY:t.clientY,deltaY:t.deltaY};switch(e){case 1:n.deltaY*=16;break;case 2:n.deltaY*=100;break}return t.ctrlKey&&!this._controlActive&&(n.deltaY*=10),n}};function qR(i){this.enabled!==!1&&(this._pointers.length===0&&(this.domElement.setPointerCapture(i.pointerId),this.domElement.ownerDocument.addEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.addEventListener("pointerup",this._onPointerUp)),!this._isTrackingPointer(i)&&(this._addPointer(i),i.pointerType==="touch"?this._onTouchStart(i):this._onMouseDown(i),this._cursorStyle==="grab"&&(this.domElement.style.cursor="grabbing")))}function YR(i){this.enabled!==!1&&(i.pointerType==="touch"?this._onTouchMove(i):this._onMouseMove(i))}function ZR(i){switch(this._removePointer(i),this._pointers.length){case 0:this.domElement.releasePointerCapture(i.pointerId),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.dispatchEvent(jx),this.state=Oe.NONE,this._cursorStyle==="grab"&&(this.domElement.style.cursor="grab");break;case 1:let t=this._pointers[0],e=this._pointerPositions[t];this._onTouchStart({pointerId:t,pageX:e.x,pageY:e.y});break}}function KR(i){let t;switch(i.button){case 0:t=this.mouseButtons.LEFT;break;case 1:t=this.mouseButtons.MIDDLE;break;case 2:t=this.mouseButtons.RIGHT;break;default:t=-1}switch(t){case Si.DOLLY:if(this.enableZoom===!1)return;this._handleMouseDownDolly(i),this.state=Oe.DOLLY;break;case Si.ROTATE:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=Oe.PAN}else{if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=Oe.ROTATE}break;case Si.PAN:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=Oe.ROTATE}else{if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=Oe.PAN}break;default:this.state=Oe.NONE}this.state!==Oe.NONE&&this.dispatchEvent(Gm)}function JR(i){switch(this.state){case Oe.ROTATE:if(this.enableRotate===!1)return;this._handleMouseMoveRotate(i);break;case Oe.DOLLY:if(this.enableZoom===!1)return;this._handleMouseMoveDolly(i);break;case Oe.PAN:if(this.enablePan===!1)return;this._handleMouseMovePan(i);break}}function jR(i){this.enabled===!1||this.enableZoom===!1||this.state!==Oe.NONE||(i.preventDefault(),this.dispatchEvent(Gm),this._handleMouseWheel(this._customWheelEvent(i)),this.dispatchEvent(jx))}function QR(i){this.enabled!==!1&&this._handleKeyDown(i)}function tP(i){switch(this._trackPointer(i),this._pointers.length){case 1:switch(this.touches.ONE){case Oi.ROTATE:if(this.enableRotate===!1){this.state=Oe.NONE;break}this._handleTouchStartRotate(i),this.state=Oe.TOUCH_ROTATE;break;case Oi.PAN:if(this.enablePan===!1){this.state=Oe.NONE;break}this._handleTouchStartPan(i),this.state=Oe.TOUCH_PAN;break;default:this.state=Oe.NONE}break;case 2:switch(this.touches.TWO){case Oi.DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchStartDollyPan(i),this.state=Oe.TOUCH_DOLLY_PAN;break;case Oi.DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchStartDollyRotate(i),this.state=Oe.TOUCH_DOLLY_ROTATE;break;default:this.state=Oe.NONE}break;default:this.state=Oe.NONE}this.state!==Oe.NONE&&this.dispatchEvent(Gm)}function eP(i){switch(this._trackPointer(i),this.state){case Oe.TOUCH_ROTATE:if(this.enableRotate===!1)return;this._handleTouchMoveRotate(i),this.update();break;case Oe.TOUCH_PAN:if(this.enablePan===!1)return;this._handleTouchMovePan(i),this.update();break;case Oe.TOUCH_DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchMoveDollyPan(i),this.update();break;case Oe.TOUCH_DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchMoveDollyRotate(i),this.update();break;default:this.state=Oe.NONE}}function nP(i){this.enabled!==!1&&i.preventDefault()}function iP(i){i.key==="Control"&&(this._controlActive=!0,this.domElement.ownerDocument.addEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}function sP(i){i.key==="Control"&&(this._controlActive=!1,this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}var ys=64,_a=16,Qx=2*Math.PI,Hm=["M0-1 .78.8 0 .42-.78.8Z","M0-1C.2-.6.66-.25.66.25A.66.66 0 0 1-.66.25C-.66-.25-.2-.6 0-1Z","M0-1 .62.05 0 .95-.62.05Z","M0-1 .6-.35.6.8-.6.8-.6-.35Z","M0-1 .24-.25.98.35.98.65.2.4.14.9-.14.9-.2.4-.98.65-.98.35-.24-.25Z"],Jr=["M.8 0A.8.8 0 0 1-.8 0 .8.8 0 0 1 .8 0Z","M.46-.8.92 0 .46.8-.46.8-.92 0-.46-.8Z","M0-.98.98 0 0 .98-.98 0Z","M0-.92.88.68-.88.68Z","M-.3-.9.3-.9.3-.3.9-.3.9.3.3.3.3.9-.3.9-.3.3-.9.3-.9-.3-.3-.3Z"],ya="M-.72-.5A.22.22 0 0 1-.5-.72H.5A.22.22 0 0 1 .72-.5V.5A.22.22 0 0 1 .5.72H-.5A.22.22 0 0 1-.72.5Z",Qt={plain:-1,down:20,dot:21,shadow:22,place:23,halo:24,point:31,taskOpen:25,taskAwarded:26,taskStarted:27,taskDone:28,taskLost:29,taskCancelled:30,stop:240,wait:241,go:242,prominent:243,origin:244,destination:245};function xa(i,t,e){return i%Hm.length*4+(t?2:0)+(e?1:0)}function Ed(i){return 32+Math.min(i,100)}function nc(i){return Ed(i)+100}var Ad=_a,tv=null;function ev(){let i=new Hr(tv??=iv());return i.colorSpace=wi,i.premultiplyAlpha=!0,i.flipY=!1,i.minFilter=fa,i.magFilter=pn,i}function nv(i,t,e){let n=(tv??=iv()).getContext("2d").getImageData(i%_a*ys,Math.floor(i/_a)*ys,ys,ys),{data:s}=n;for(let o=0;o<s.length;o+=4)s.set(t.map((a,l)=>s[o]*a+s[o+1]*e[l]),o);let r=document.createElement("canvas");return r.width=r.height=ys,r.getContext("2d").putImageData(n,0,0),r}function iv(){let i=document.createElement("canvas");i.width=i.height=ys*_a;let t=i.getContext("2d",{willReadFrequently:!0}),e=(l,c)=>{t.save(),t.translate((l%_a+.5)*ys,(Math.floor(l/_a)+.5)*ys),t.scale(.4*ys,.4*ys),t.lineJoin=t.lineCap="round",c(),t.restore()},n=(l,c=!1)=>{t.fillStyle=c?"#0f0":"#f00",t.fill(l)},s=(l,c,h=!1)=>{t.strokeStyle=h?"#0f0":"#f00",t.lineWidth=c,t.stroke(l)};for(let l=0;l<Hm.length;l++)[Jr[l],Hm[l]].forEach((c,h)=>{let u=new Path2D(c);e(xa(l,h===1,!0),()=>{s(u,.4,!0),n(u)}),e(xa(l,h===1,!1),()=>{s(u,.4,!0),n(u,!0),t.clip(u),s(u,.52)})});let r=new Path2D(Jr[0]),o=new Path2D("M-.36-.36.36.36M.36-.36-.36.36");e(Qt.down,()=>{s(r,.5,!0),n(r),s(o,.26,!0)}),e(Qt.dot,()=>n(r)),e(Qt.halo,()=>s(r,.16)),e(Qt.shadow,()=>{let l=t.createRadialGradient(0,0,0,0,0,1);l.addColorStop(0,"#f00"),l.addColorStop(1,"transparent"),t.fillStyle=l,t.fillRect(-1,-1,2,2)}),e(Qt.place,()=>{let l=new Path2D("M-.8.75V-.2L0-.85.8-.2V.75Z");s(l,.35,!0),n(l),n(new Path2D("M-.25.75V.1H.25V.75Z"),!0)}),e(Qt.point,()=>{s(r,.3),n(new Path2D("M.25 0A.25.25 0 0 1-.25 0 .25.25 0 0 1 .25 0Z"))}),oP(e,n,s),rP(e,n,s);let a=(l,c)=>{t.scale(.1,.1),t.font=`700 ${c}px system-ui, sans-serif`,t.textAlign="center",t.fillText(l>99?"99+":String(l),0,.36*c)};for(let l=1;l<=100;l++)e(Ed(l),()=>{s(r,.4,!0),n(r),t.fillStyle="#0f0",a(l,l<10?13:l>99?8:11)}),e(nc(l),()=>{t.fillStyle="#f00",a(l,l<10?16:l>99?10:14)});return i}function rP(i,t,e){let n=new Path2D(Jr[0]),s=[[Qt.stop,"M-.4 0H.4"],[Qt.wait,"M0 0V.01"],[Qt.go,"M-.32.14 0-.24.32.14"],[Qt.prominent,"M-.42 0H.42M0-.42V.42"],[Qt.origin,"M0 .42V-.38M-.32-.08 0-.42.32-.08"],[Qt.destination,"M0-.42V.38M-.32.08 0 .42.32.08"]];for(let[r,o]of s)i(r,()=>{e(n,.4,!0),t(n),e(new Path2D(o),r===Qt.prominent?.3:.22,!0)})}function oP(i,t,e){let n=new Path2D(ya),s=()=>{e(n,.45,!0),t(n,!0),e(n,.2)};i(Qt.taskOpen,s),i(Qt.taskAwarded,()=>{s(),t(new Path2D("M-.72.6V0H.72V.6Z"))}),i(Qt.taskStarted,()=>{s(),t(n)}),i(Qt.taskDone,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.38.02-.1.32.4-.3"),.22,!0)}),i(Qt.taskLost,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.32-.32.32.32M.32-.32-.32.32"),.22,!0)}),i(Qt.taskCancelled,()=>{s(),e(new Path2D("M-.35 0H.35"),.2)})}var lO=Array.from({length:49},(i,t)=>[Math.cos(t*Qx/48),Math.sin(t*Qx/48)]),aP={"agent-busy":[Jr[0],!1,""],"agent-idle":[Jr[0],!0,""],"agent-up":[Jr[0],!1,""],"agent-down":[Jr[0],!1,"M-.36-.36.36.36M.36-.36-.36.36"],"task-open":[ya,!0,""],"task-awarded":[ya,!0,"M-.5.3H.5"],"task-started":[ya,!1,""],"task-done":[ya,!1,"M-.38.02-.1.32.4-.3"],"task-lost":[ya,!1,"M-.32-.32.32.32M.32-.32-.32.32"]};function sv(i){let[t,e,n]=aP[i],s="http://www.w3.org/2000/svg",r=document.createElementNS(s,"svg");r.setAttribute("viewBox","-1 -1 2 2"),r.ariaHidden="true";let o=(a,l)=>{let c=document.createElementNS(s,"path");c.setAttribute("d",a),c.setAttribute("class",l),r.append(c)};return o(t,e?"hollow":""),n!==""&&o(n,e?"hollow wide":"detail"),r}function eo(i){let t=i.match(/[\d.]+/g).slice(0,3).map(Number);return i.startsWith("color")?t:[t[0]/255,t[1]/255,t[2]/255]}function Wm(i,t,e,n){return new si({glslVersion:Jl,uniforms:{...i,...t},vertexShader:`uniform mat4 matrix; uniform vec2 extent; uniform float pixel; ${e}`,fragmentShader:`out vec4 result; ${n}`,depthTest:!1,depthWrite:!1,transparent:!0,side:$n,blending:Iu,blendSrc:Lu,blendDst:Hl})}var ic=class{constructor(t,e){this.layout=t;this.perItem=e;this.geometry.boundingSphere=new Bs}layout;perItem;geometry=new En;capacity=0;array(t){return this.geometry.getAttribute(t).array}reserve(t){if(t<=this.capacity)return;let e=this.capacity===0?null:this.geometry.attributes;this.geometry.dispose(),this.capacity=Math.ceil(t*1.5)+64;let n=this.capacity*this.perItem;for(let[s,[r,o]]of Object.entries(this.layout)){let a=o?new Uint8Array(n*r):new Float32Array(n*r);e!==null&&a.set(e[s].array);let l=new ei(a,r,o);l.setUsage(vm),this.geometry.setAttribute(s,l)}if(this.perItem===4){let s=new Uint32Array(this.capacity*6);for(let r=0;r<this.capacity;r++)s.set([4*r,4*r+1,4*r+2,4*r+2,4*r+1,4*r+3],6*r);this.geometry.setIndex(new ei(s,1))}}send(t){this.geometry.setDrawRange(0,this.perItem===4?6*t:t);for(let[e,[n]]of Object.entries(this.layout)){let s=this.geometry.getAttribute(e);s!==void 0&&t>0&&(s.clearUpdateRanges(),s.addUpdateRange(0,t*this.perItem*n),s.needsUpdate=!0)}}},Cd=class{object;count=0;buffers=new ic({position:[3,!1],direction:[3,!1],look:[4,!1],tint:[4,!0]},1);constructor(t,e,n){this.buffers.reserve(64),this.object=new vl(this.buffers.geometry,Wm(t,{glyphs:e,depth:n},`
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
        cell = look.x < 0.0 ? vec2(-1.0) : vec2(mod(look.x, ${Ad}.0), floor(look.x / ${Ad}.0));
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
        vec4 sign = texture(glyphs, (cell + turned + 0.5) / ${Ad}.0);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a=1,l=0,c=0,h,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("direction"),y=this.buffers.array("look"),m=this.buffers.array("tint");f[3*d]=t,f[3*d+1]=e,f[3*d+2]=n,p[3*d]=h?.[u]??0,p[3*d+1]=h?.[u+1]??0,p[3*d+2]=h?.[u+2]??0,y[4*d]=s,y[4*d+1]=r,y[4*d+2]=l,y[4*d+3]=c,m[4*d]=o[0]*255,m[4*d+1]=o[1]*255,m[4*d+2]=o[2]*255,m[4*d+3]=a*255}send(){this.buffers.send(this.count)}},Vs=class{object;count=0;buffers=new ic({position:[3,!1],to:[3,!1],tint:[4,!0],look:[4,!1]},4);constructor(t){this.buffers.reserve(64),this.object=new An(this.buffers.geometry,Wm(t,{},`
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
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a,l,c=1,h=c,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("to"),y=this.buffers.array("tint"),m=this.buffers.array("look");for(let g=4*d;g<4*d+4;g++)f[3*g]=t,f[3*g+1]=e,f[3*g+2]=n,p[3*g]=s,p[3*g+1]=r,p[3*g+2]=o,y[4*g]=a[0]*255,y[4*g+1]=a[1]*255,y[4*g+2]=a[2]*255,m[4*g]=c,m[4*g+1]=h,m[4*g+2]=l,m[4*g+3]=u}send(){this.buffers.send(this.count)}},to=18,jr=250,Vm=42,Qr=4,sc='500 11.5px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif',Rd=class{object;buffers=new ic({position:[3,!1],place:[2,!1],tint:[4,!0]},4);canvas=document.createElement("canvas");context=this.canvas.getContext("2d",{willReadFrequently:!0});slots=new Map;widths=new Map;texture;scale=Math.min(devicePixelRatio,2);count=0;constructor(t){this.canvas.width=jr*Qr*this.scale,this.canvas.height=to*Vm*this.scale,this.texture=new Hr(this.canvas),this.texture.colorSpace=wi,this.texture.premultiplyAlpha=!0,this.texture.flipY=!1,this.texture.generateMipmaps=!1,this.texture.minFilter=this.texture.magFilter=pn,this.buffers.reserve(64),this.object=new An(this.buffers.geometry,Wm(t,{names:{value:this.texture}},`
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
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}measure(t){let e=this.widths.get(t);return e===void 0&&(this.context.font=sc,e=Math.ceil(Math.min(this.context.measureText(t).width+6,jr)),this.widths.set(t,e)),e}add(t,e,n,s,r=1){let o=this.measure(t),a=this.slot(t),l=this.count++;this.buffers.reserve(this.count);let c=this.buffers.array("position"),h=this.buffers.array("place"),u=this.buffers.array("tint"),d=Math.round(e*this.scale)/this.scale,f=Math.round(n*this.scale)/this.scale,p=a%Qr,y=Math.floor(a/Qr);for(let m=0;m<4;m++){let g=4*l+m,b=(m&1)*o,T=(m>>1)*to;c.set([d+b,f+T,0],3*g),h[2*g]=(p*jr+b)/(jr*Qr),h[2*g+1]=(y*to+T)/(to*Vm),u.set([s[0]*255,s[1]*255,s[2]*255,r*255],4*g)}}send(){this.buffers.send(this.count)}dispose(){this.buffers.geometry.dispose(),this.texture.dispose()}slot(t){let e=this.slots.get(t);if(e!==void 0)return this.slots.delete(t),this.slots.set(t,e),e;let n=this.slots.size;if(n>=Vm*Qr){let[a,l]=this.slots.entries().next().value;this.slots.delete(a),n=l}let{context:s,scale:r}=this;s.setTransform(r,0,0,r,n%Qr*jr*r,Math.floor(n/Qr)*to*r),s.clearRect(0,0,jr,to),s.font=sc,s.lineJoin="round",s.lineWidth=3.5,s.strokeStyle="#0f0";let o=t;for(;s.measureText(o).width>jr-6;)o=`${o.slice(0,-2)}\u2026`;return s.strokeText(o,3,13),s.fillStyle="#f00",s.fillText(o,3,13),this.slots.set(t,n),this.texture.needsUpdate=!0,n}},no=to;var rv=new z(-.28,-.8,.55).normalize(),lP=3,cP=.12;function ov(i){let t={min:new z(1/0,1/0,1/0),max:new z(-1/0,-1/0,-1/0)};for(let{header:e}of i)t.min.min(new z(...e.box.min)),t.max.max(new z(...e.box.max));return{middle:t.min.clone().lerp(t.max,.5).setZ(t.min.z),size:t.max.sub(t.min)}}var Pd=class{target=new z;object=new Zi;mode="world";depth={value:0};stretch=1;margins={above:0,below:0,beside:0};elasticity=1;width=1;height=1;start(t){let e=t.space==="volume";this.object=e?new ti(38):new Zi,this.target.set(0,0,0),this.object.position.copy(e?rv:new z(0,0,1)),this.object.up.set(0,e?0:1,e?1:0),this.depth.value=0,this.mode="world",this.elasticity=t.space!=="graph"?1:t.column("edge.from").length>0?3:1.5}resize(t,e){let{object:n}=this;if([this.width,this.height]=[t,e],n instanceof Zi){let s=t/2/this.stretch;[n.left,n.right,n.bottom,n.top]=[-s,s,-e/2,e/2],[n.near,n.far]=[-1e7,1e7]}else n.aspect=t/e;n.updateProjectionMatrix()}get scale(){let{object:t}=this;return t instanceof Zi?t.zoom:this.height/(2*Math.tan(t.fov*Math.PI/360)*t.position.distanceTo(this.target))}fit(t,e,n=1){let{object:s,target:r}=this;if(s instanceof Zi){let{above:o,below:a,beside:l}=this.margins,[c,h]=[Math.max(this.width-2*l,50),Math.max(this.height-o-a,50)],[u,d]=[c/Math.max(e.x,1e-6),h/Math.max(e.y,1e-6)],f=Math.min(Math.max(u/d,1/this.elasticity),this.elasticity);f!==this.stretch&&(this.stretch=f,this.resize(this.width,this.height));let p=Math.min(u/f,d);s.zoom*=(p/s.zoom)**n,r.lerp(new z(t.x,t.y+(o-a)/2/s.zoom,0),n),s.position.set(r.x,r.y,1e6),s.quaternion.identity()}else{let o=this.mode==="world"?rv.clone():s.position.clone().sub(r).normalize(),a=s.position.distanceTo(r),l=this.distanceFor(s,o,e);r.lerp(t,n),s.position.copy(r).addScaledVector(o,a+n*(l-a)),s.lookAt(r),this.depth.value=l,[s.near,s.far]=[l/1e3,l*100]}s.updateProjectionMatrix()}follow(t,e,n,s){let r=lv(t,e);if(r!==null){let o=r.max.clone().sub(r.min).multiplyScalar(1.25).max(n);this.fit(r.min.add(r.max).multiplyScalar(.5),o,1-Math.exp(-lP*s))}}nudge(t,e,n){let{object:s,target:r}=this;if(this.mode="free",s instanceof Zi){let o=new z(t/this.stretch,e,0).multiplyScalar(60/s.zoom);s.position.add(o),r.add(o),s.zoom*=n}else{let o=s.position.clone().sub(r).applyAxisAngle(s.up,t*.12).divideScalar(n);s.position.copy(r).add(o),s.position.z+=e*o.length()*.1,s.lookAt(r)}s.updateProjectionMatrix()}distanceFor(t,e,n){let s=new z().crossVectors(t.up,e).normalize(),r=new z().crossVectors(e,s),o=.88*Math.tan(t.fov*Math.PI/360),a=1e-6;for(let l=0;l<8;l++){let c=new z((l&1)-.5,(l>>1&1)-.5,(l>>2)-.5).multiply(n),h=Math.abs(c.dot(s))/t.aspect;a=Math.max(a,c.dot(e)+Math.max(Math.abs(c.dot(r)),h)/o)}return a}};function av(i){let{run:{header:t},size:e}=i;if(t.scenery?.coloursAgents||i.run.column("road.x").length>0)return!1;let n=[.15,.35,.55,.75,.95].map(s=>{i.moveTo(s*t.end);let r=lv([i],null);return r===null?1:(r.max.x-r.min.x)*(r.max.y-r.min.y)/Math.max(e[0]*e[1],1e-9)});return Math.max(...n)<cP}function lv(i,t){let e={min:new z(1/0,1/0,1/0),max:new z(-1/0,-1/0,-1/0)},n=new z;for(let{positions:s,status:r,moves:o}of i)for(let a=0;a<r.length;a++)(t===null?o[a]&&r[a]<2:a===t)&&(n.fromArray(s,3*a),Number.isNaN(n.x)||(e.min.min(n),e.max.max(n),e.min.z=0));return e.min.x<=e.max.x?e:null}var Id=class{constructor(t,e){this.run=t;let{width:n,height:s}=t.header.density,r=()=>{let l=new ra(new Uint8Array(n*s),n,s,Wl);return l.minFilter=l.magFilter=pn,l.unpackAlignment=1,l};this.frames=[r(),r()];let[o,a]=t.size;this.mesh=new An(new Yi(o,a),new si({uniforms:{first:{value:this.frames[0]},second:{value:this.frames[1]},part:{value:0},tint:{value:[0,0,0]},strong:{value:[0,0,0]}},vertexShader:`varying vec2 at;
        void main() { at = uv; gl_Position = projectionMatrix * modelViewMatrix * vec4(position, 1.0); }`,fragmentShader:`uniform sampler2D first; uniform sampler2D second; uniform float part;
        uniform vec3 tint; uniform vec3 strong; varying vec2 at;
        void main() {
          float many = sqrt(mix(texture2D(first, at).r, texture2D(second, at).r, part));
          gl_FragColor = vec4(mix(tint, strong, smoothstep(0.4, 1.0, many)), min(1.0, 1.2 * many));
        }`,transparent:!0,depthTest:!1,depthWrite:!1})),this.mesh.renderOrder=.5,e.add(this.mesh)}run;mesh;frames;shown=-1;update(t){let e=this.run.column("density.time"),{width:n,height:s}=this.run.header.density,r=t/this.run.header.tick,o=Math.max(qe(e,0,e.length,r),0),a=Math.min(o+1,e.length-1);if(o!==this.shown&&e.length>0){this.shown=o;let h=this.run.column("density.cells");[o,a].forEach((u,d)=>{let f=this.frames[d];f.image.data.set(h.subarray(u*n*s,(u+1)*n*s)),f.needsUpdate=!0})}let{uniforms:l}=this.mesh.material,c=e[a]-e[o];l.part.value=c>0?Math.min(Math.max((r-e[o])/c,0),1):0,l.tint.value=eo(ge("--accent")),l.strong.value=eo(ge("--orange"))}dispose(){this.frames.forEach(t=>t.dispose()),this.mesh.geometry.dispose(),this.mesh.material.dispose()}};var hP=[1,0,2],uP=["open","awarded","started","done","lost"],dP=6,fP=3,Ld=class{constructor(t,e,n){this.session=e;this.run=n;t.append(this.legend,this.lines,this.scale,this.hint,this.behind);let s=e.runs[n].header.scenery?.credit;s&&(ts(t,"div","credit").textContent=s);let r=Qa(e.runs[n]);for(let o of hP){let a=o===0&&!r?"up":ja[o];this.counts.set(o,this.addCount(`agent-${a}`,a))}for(let o of uP)this.counts.set(o,this.addCount(`task-${o}`,Oo[o]))}session;run;counts=new Map;legend=ts(null,"div","legend");lines=ts(null,"div","lines");scale=ts(null,"div","scale");hint=ts(null,"div","hint");letter=ts(this.legend,"b","letter");behind=ts(null,"div","behind");shown={marks:[],old:-1,last:-1};update(t,e,n){this.updateCounts(t),this.updateLines(t,e),this.updateHint(t,e),Li(this.letter,this.session.runs.length>1?Ye[this.run]:"");let{end:s,run:r}=t.run.header,o=r.state==="running"&&e.time>s;Li(this.behind,o?`Simulated up to ${Tn(s,1,this.session.clock)} so far`:""),this.scale.hidden=n===null,n!==null&&(Li(this.scale,n.text),this.scale.style.width=`${Math.round(n.pixels)}px`)}addCount(t,e){let n=ts(this.legend,"span",t);n.append(sv(t));let s=ts(n,"b","");return n.append(` ${e}`),s}updateCounts({run:t,world:e}){let n=[t.agentCount-e.status.length,0,0,0];e.status.forEach((r,o)=>{n[r]+=r===2||!t.coordinates(o)?1:0});let s={};for(let r of e.taskStates)s[r]=(s[r]??0)+1;for(let[r,o]of this.counts){let a=typeof r=="string",l=a?s[r]??0:n[r],c=a?e.taskStates.length===0:!e.isWork&&r===1;Li(o,ye(l))&&o.parentElement.classList.toggle("none",l===0),o.parentElement.hidden=c}}updateLines({run:t},e){let n=Di(t),[s,r]=[cv(n,e.time-dP*e.speed),cv(n,e.time)];if(n===this.shown.marks&&s===this.shown.old&&r===this.shown.last)return;this.shown={marks:n,old:s,last:r};let o=new Set;for(let l=r;l>s&&o.size<fP;l--){let c=ip(t).get(n[l]);c!==void 0&&o.add(c)}let a=[...o].map(l=>this.makeLine(t,l.filter(({time:c})=>c<=e.time)));this.lines.replaceChildren(...a.map(l=>[...this.lines.children].find(c=>c.isEqualNode(l))??l))}makeLine(t,e){let n=e[0],s=nh(t,e),r=ts(null,"button",n.kind);return r.type="button",r.title=No(s),ts(r,"time","").textContent=zn(this.session,n.time),r.append(` ${No(s,!0)}`),r.addEventListener("click",()=>this.session.select(n.task>=0?{run:this.run,kind:"task",index:n.task}:{run:this.run,kind:"agent",index:n.agent})),r}updateHint(t,e){let n=e.hovered,s=n===null?null:t.locate(n,e);if(this.hint.hidden=s===null,n!==null&&s!==null){Li(this.hint,pP(t,n));let r=Math.min(s.x+16,e.width-this.hint.offsetWidth-8);this.hint.style.transform=`translate(${Math.round(r)}px, ${Math.round(s.y+12)}px)`}}};function pP({run:i,world:t},{kind:e,index:n}){let{header:s}=i;if(e==="task"){let l=t.taskStates[n];return`${s.tasks[n]} \xB7 ${Oo[l]}`}let r=s.squads[i.column("squad")[n]??-1],o=ja[t.status[n]],a=t.held[n];return[s.agents[n]??`agent ${n+1}`,s.squads.length>1?r:"",t.isWork||o!=="idle"?o:"",a>0?tr(a,"task"):""].filter(l=>l).join(" \xB7 ")}function cv(i,t){let[e,n]=[0,i.length];for(;e<n;){let s=e+n>>1;[e,n]=i[s].time<=t?[s+1,n]:[e,s]}return e-1}function ts(i,t,e){let n=document.createElement(t);return n.className=e,i?.append(n),n}var hv=[2,3,1];function $m(i){return i===0?0:hv[(i-1)%hv.length]}function Xm(i,t,e){return i.header.scenery?.roles[t]?.isProminent?e.prominent:t===0?e.busy:e.ink}var Dd=class{constructor(t){this.world=t;let{run:e,moves:n,status:{length:s}}=t,{scenery:r}=e.header;this.roles=e.column("role"),this.shapes=this.roles.length>0?this.roles.map($m):mP(e,s),this.prominent=new Set([...this.roles.keys()].filter(a=>r?.roles[this.roles[a]]?.isProminent));let o=0;this.own=Int32Array.from(n,(a,l)=>r?.coloursAgents&&!e.coordinates(l)?o++:-1)}world;shapes;prominent;roles;own;isSpecial(t){return(this.roles[t]??0)>0}ownTint(t,e){let n=this.own[t]??-1;return n>=0?e.own[n%e.own.length]:Xm(this.world.run,this.roles[t]??0,e)}tint(t,e){let{run:n,isWork:s,lights:r}=this.world,o=this.world.status[t],a=r[t];return o===2?e.bad:o===3||a===0?e.faint:a!==void 0?[(a>>16)/255,(a>>8&255)/255,(a&255)/255]:s?n.coordinates(t)?e.faint:o===1||this.own[t]>=0?this.ownTint(t,e):e.faint:e.squads[this.shapes[t]%e.squads.length]}};function mP(i,t){let e=i.column("squad");if(i.header.squads.length>1||i.header.agents.length===0)return Uint8Array.from({length:t},(r,o)=>e[o]??0);let n=new Map,s=i.header.agents.map(r=>{let o=r.replace(/[-_ ]?\d+$/,"");return n.set(o,n.get(o)??n.size),n.get(o)});return n.size>Math.min(t/2,8)?new Uint8Array(t):Uint8Array.from(s)}var gP=.86,uv=16,yP=9,io=class{constructor(t){this.world=t;this.waiting=new Uint32Array(t.status.length),this.working=new Uint32Array(t.status.length)}world;tasks=[];waiting;working;size=uv;slots=0;gap=0;static suit({run:t,placedTasks:e}){return t.space==="graph"&&t.header.areas.length>0&&e.length===0&&t.taskCount>0}update(t,e){let{taskStates:n,taskAgents:s,taskPositions:r,positions:o}=this.world,a=t.scale*t.stretch,l=gP*a-.9*e;this.size=Math.min(Math.max(l/5,yP),uv),this.slots=Math.max(Math.floor(l/this.size),1),this.gap=.45*e+.5*this.size,this.tasks.splice(0).forEach(c=>r.fill(NaN,3*c,3*c+3)),this.waiting.fill(0),this.working.fill(0);for(let c=0;c<n.length;c++){let h=s[c];if(h>=0&&n[c]==="started")this.working[h]++;else if(h>=0&&n[c]==="awarded"){let u=this.waiting[h]++;if(u<this.slots){let d=o[3*h]-(this.gap+u*this.size)/a;r.set([d,o[3*h+1],0],3*c),this.tasks.push(c)}}}}drawLengths(t,e){let n=this.world.positions;this.waiting.forEach((s,r)=>{s>this.slots&&t.add(n[3*r],n[3*r+1],0,nc(s),18,e.ink,1,-this.gap-(this.slots-1)*this.size/2,.5*this.size+7)})}};function va(i,t,e){let n=i[3*t],s=i[3*t+1],r=i[3*t+2],o=e.matrix.elements,a=o[3]*n+o[7]*s+o[11]*r+o[15];return a>0?{x:(.5+.5*(o[0]*n+o[4]*s+o[8]*r+o[12])/a)*e.width,y:(.5-.5*(o[1]*n+o[5]*s+o[9]*r+o[13])/a)*e.height}:null}function qm(){let i=t=>eo(ge(t));return{paper:i("--paper"),ink:i("--ink"),faint:i("--faint"),line:i("--line"),busy:i("--accent"),good:i("--good"),warn:i("--orange"),bad:i("--red"),squads:["--accent","--orange","--green","--pink","--sky","--yellow"].map(i),stop:i("--stop"),go:i("--go"),prominent:i("--prominent"),own:Array.from({length:10},(t,e)=>i(`--own-${e+1}`))}}function ba(i,t,e){return[i[0]+e*(t[0]-i[0]),i[1]+e*(t[1]-i[1]),i[2]+e*(t[2]-i[2])]}function rc(i,t){let e=t/i,n=10**Math.floor(Math.log10(e));return[1,2,5,10].map(s=>s*n).find(s=>s>=e)??10*n}var _P=7,dv=8,fv=12,Sa=1,xP=[null,[Qt.stop,"stop"],[Qt.wait,"warn"],[Qt.go,"go"]];function Ym({paper:i,go:t,warn:e,stop:n}){return[{least:60,name:"free",tint:ba(i,t,.3)},{least:35,name:"slow",tint:ba(i,e,.42)},{least:15,name:"dense",tint:ba(i,ba(e,n,.45),.66)},{least:1,name:"jammed",tint:ba(i,n,.85)}]}var Nd=class{constructor(t){this.world=t;let e=r=>t.run.column(`road.${r}`),n=0;this.roads=t.linesOf("road").map((r,o)=>({pieces:r.slice(1).map(([a,l],c)=>{let[h,u]=r[c],d=Math.hypot(a-h,l-u)||1;return{ax:h,ay:u,bx:a,by:l,dx:(a-h)/d,dy:(l-u)/d}}),lanes:e("lanes")[o],firstLane:(n+=e("lanes")[o])-e("lanes")[o],width:e("width")[o],stopLine:e("stop")[o]}));let s=r=>r.sort((o,a)=>o-a)[r.length>>1];this.usual={length:s(this.roads.map(({pieces:r})=>r.reduce((o,{ax:a,ay:l,bx:c,by:h})=>o+Math.hypot(c-a,h-l),0))),width:s(this.roads.map(({width:r})=>r))}}world;roads;usual;heading=new Float32Array(3);vehicleSize({scale:t}){return Math.min(Math.max(5.5*t,this.leastWidth(t),5),26)}shift({scale:t}){return(Math.max(this.leastWidth(t)-this.usual.width*t,0)+Sa)/2}drawRoads(t,{scale:e},n,s){let r=Ym(s);this.roads.forEach((o,a)=>{let l=this.world.run.valueAt("speed",a,n),c=r.find(({least:u})=>l>=u)?.tint??s.line,h=this.widthOf(o,e);for(let{ax:u,ay:d,bx:f,by:p,dx:y,dy:m}of o.pieces){let g=(b,T,x,C=0)=>{let[A,_]=[m*(b+Sa/2)/e,-y*(b+Sa/2)/e];t.add(u+A,d+_,0,f+A,p+_,0,T,x,1,1,C)};g(h/2,c,h);for(let b=1;b<o.lanes&&h/o.lanes>=dv;b++)g(b*h/o.lanes,s.paper,1,16)}});for(let o of this.roads.filter(({stopLine:a})=>a>0)){let{bx:a,by:l,dx:c,dy:h}=o.pieces.at(-1),u=this.setback(o,e)/e;t.add(a-u*c,l-u*h,0,a,l,0,s.line,2*this.widthOf(o,e)+Sa)}}drawSignals(t,{scale:e},n,s){for(let r of this.roads){let{bx:o,by:a,dx:l,dy:c}=r.pieces.at(-1),h=this.widthOf(r,e),u=h/r.lanes,d=u>=dv,f=d?Math.min(1.2*u,22):Math.min(2.1*this.leastWidth(e),fv),p=this.setback(r,e)+(d?-.5:.4)*f;this.heading.set([l,c,0]);for(let y=0;y<r.lanes;y++){let m=(d||y===r.lanes>>1)&&xP[this.world.run.valueAt("signal",r.firstLane+y,n)],g=Sa/2+(d?(y+.5)*u:h+.4*f);m&&t.add(o,a,0,f<fv?Qt.dot:m[0],f,s[m[1]],1,g*c-p*l,-g*l-p*c,this.heading)}}}leastWidth(t){return Math.min(Math.max(this.usual.length*t/8,1.5),_P)}widthOf(t,e){return Math.max(t.width*e,this.leastWidth(e))}setback(t,e){return Math.max(t.stopLine*e,this.widthOf(t,e)+Sa/2)}};var pv=18,mv=20,Zm=10,vP=6,kd=class{canvas=k("canvas",{class:"map-key",role:"img"});width=0;height=0;draw(t,e,n,s){let{canvas:r}=this,o=r.getContext("2d"),a=[...bP(t.run,e),...SP(t.run,e),...MP(t,e)];o.font=sc;let[l,c]=[0,0],h=a.map(u=>{let d=mv+Math.ceil(o.measureText(u.name).width);return[l,c]=l>0&&l+d>n?[0,c+pv]:[l,c],l+=d+Zm,{...u,left:l-d-Zm,right:l-Zm,top:c}});this.width=Math.max(0,...h.map(({right:u})=>u)),this.height=a.length===0?0:c+pv,r.hidden=a.length===0,r.ariaLabel=`Key: ${a.map(({name:u})=>u).join(", ")}`,[r.width,r.height]=[Math.max(this.width*s,1),Math.max(this.height*s,1)],[r.style.width,r.style.height]=[`${this.width}px`,`${this.height}px`],o.scale(s,s),o.fillStyle=Km(e.paper,.85),o.fillRect(0,0,this.width,this.height),o.font=sc;for(let{name:u,tint:d,glyph:f,left:p,top:y}of h)o.fillStyle=Km(d),f===void 0?o.fillRect(p,y+6,15,7):o.drawImage(nv(f,d,e.paper),p,y+2,15,15),o.fillStyle=Km(e.faint),o.fillText(u,p+mv,y+13)}};function bP(i,t){return[...i.column("speed.time").length>0?Ym(t):[],...i.column("signal.time").length>0?[{name:"green",tint:t.go,glyph:Qt.go},{name:"red",tint:t.stop,glyph:Qt.stop}]:[]]}function SP(i,t){let e=(i.header.scenery?.roles??[]).map(({name:n,isProminent:s},r)=>({name:n,tint:Xm(i,r,t),glyph:s?Qt.prominent:xa($m(r),!0,!0)}));return e.length>1?e.slice(-vP):[]}function MP(i,{busy:t,bad:e}){return io.suit(i)?[{name:"in the queue",tint:t,glyph:Qt.taskAwarded},{name:"overdue",tint:e,glyph:Qt.taskAwarded}]:[]}function Km([i,t,e],n=1){return`rgb(${255*i} ${255*t} ${255*e} / ${n})`}function yv(i,t=!1){let e=i[0].index!==null,n=new Set(Object.keys(i[0].attributes)),s=new Set(Object.keys(i[0].morphAttributes)),r={},o={},a=i[0].morphTargetsRelative,l=new En;l.morphTargetsRelative=a;let c=0;for(let h=0;h<i.length;++h){let u=i[h],d=0,f=0;if(e!==(u.index!==null))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". All geometries must have compatible attributes; make sure index attribute exists among all geometries, or in none of them."),null;for(let p in u.attributes){if(!n.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have compatible attributes; make sure "'+p+'" attribute exists among all geometries, or in none of them.'),null;r[p]===void 0&&(r[p]=[]),r[p].push(u.attributes[p]),d++}if(d!==n.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of attributes."),null;if(a!==u.morphTargetsRelative)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". .morphTargetsRelative must be consistent throughout all geometries."),null;for(let p in u.morphAttributes){if(!s.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+".  .morphAttributes must be consistent throughout all geometries."),null;if(u.morphAttributes[p].length!==i[0].morphAttributes[p].length)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have the same number of morph targets for the "'+p+'" morph attribute.'),null;o[p]===void 0&&(o[p]=[]),o[p].push(u.morphAttributes[p]),f++}if(f!==s.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of morph attributes."),null;if(t){let p;if(e)p=u.index.count;else if(u.attributes.position!==void 0)p=u.attributes.position.count;else return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". The geometry must have either an index or a position attribute"),null;l.addGroup(c,p,h),c+=p}}if(e){let h=0,u=[];for(let d=0;d<i.length;++d){let f=i[d].index;for(let p=0;p<f.count;++p)u.push(f.getX(p)+h);h+=i[d].attributes.position.count}l.setIndex(u)}for(let h in r){let u=gv(r[h]);if(!u)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" attribute."),null;l.setAttribute(h,u)}for(let h in o){let u=o[h][0].length;if(u!==0){l.morphAttributes=l.morphAttributes||{},l.morphAttributes[h]=[];for(let d=0;d<u;++d){let f=[];for(let y=0;y<o[h].length;++y)f.push(o[h][y][d]);let p=gv(f);if(!p)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" morphAttribute."),null;l.morphAttributes[h].push(p)}}}return l}function gv(i){let t,e,n,s=-1,r=0;for(let c=0;c<i.length;++c){let h=i[c];if(t===void 0&&(t=h.array.constructor),t!==h.array.constructor)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.array must be of consistent array types across matching attributes."),null;if(e===void 0&&(e=h.itemSize),e!==h.itemSize)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.itemSize must be consistent across matching attributes."),null;if(n===void 0&&(n=h.normalized),n!==h.normalized)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.normalized must be consistent across matching attributes."),null;if(s===-1&&(s=h.gpuType),s!==h.gpuType)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.gpuType must be consistent across matching attributes."),null;r+=h.count*e}let o=new t(r),a=new ei(o,e,n),l=0;for(let c=0;c<i.length;++c){let h=i[c];if(h.isInterleavedBufferAttribute){let u=l/e;for(let d=0,f=h.count;d<f;d++)for(let p=0;p<e;p++){let y=h.getComponent(d,p);a.setComponent(d+u,p,y)}}else o.set(h.array,l);l+=h.count*e}return s!==void 0&&(a.gpuType=s),a}function oc({during:i},t){return!i||i[0]<=t&&t<i[1]}var Od=class{batches;constructor(t,e,n,s){let r=new Map;for(let o of t){let a=[o.isObstacle,o.isWalled,o.during].join();r.get(a)?.push(o)??r.set(a,[o])}this.batches=[...r.values()].map(o=>{let a=o[0],l=o.map(u=>wP(u,e,n)),c=new pr({transparent:!0,opacity:a.isObstacle?.16:a.during?.08:.05,depthTest:!1,depthWrite:!1,side:$n}),h=new An(yv(l.map(u=>u.index?u.toNonIndexed():u)),c);return h.renderOrder=-1,s.add(h),{like:a,mesh:h,edges:l.map(u=>new El(u,12).getAttribute("position").array)}})}stateAt(t){return this.batches.map(({like:e})=>Number(oc(e,t))).join("")}draw(t,e,n){for(let{like:s,mesh:r,edges:o}of this.batches){let a=s.during?n.warn:n.faint;r.visible=oc(s,e)&&!s.isWalled,r.material.color.setRGB(...a);for(let l of oc(s,e)?o:[])for(let c=0;c<l.length;c+=6)t.add(l[c],l[c+1],l[c+2],l[c+3],l[c+4],l[c+5],a,s.isWalled?3:1.2,s.isObstacle||s.isWalled?.8:.4)}}dispose(){this.batches.forEach(({mesh:t})=>t.geometry.dispose())}};function wP({form:i,low:t,high:e,corners:n},s,r){let[o,a,l]=[e[0]-t[0],e[1]-t[1],e[2]-t[2]];if(n){let h=new Vr(n.map(([d,f])=>new gt(d-r[0],f-r[1])));return(s||l<=0?new Ol(h):new kl(h,{depth:l,bevelEnabled:!1})).translate(0,0,s?0:t[2]-r[2])}return(s?i==="box"?new Yi(1,1):new wl(.5,48):i==="box"?new mr(1,1,1):i==="sphere"?new Ul(.5,18,12):new Tl(.5,.5,1,32).rotateX(Math.PI/2)).scale(o,a,s?1:l).translate((t[0]+e[0])/2-r[0],(t[1]+e[1])/2-r[1],s?0:(t[2]+e[2])/2-r[2])}var TP=[[1,.35],[1.8,.45],[.8,.18],[3,.3]],EP=3,Ud=class{constructor(t,e,n,s){this.world=t;this.lines=new Vs(e),this.lines.object.renderOrder=-2,n.add(this.lines.object);let r=t.run.header.scenery?.picture;if(r){let{min:o,max:a}=r,l=s?.handOn()??AP(t.run.column("picture")),c=new Yi(a[0]-o[0],o[1]-a[1]).translate((o[0]+a[0])/2-t.middle[0],(o[1]+a[1])/2-t.middle[1],0),h=new An(c,new pr({map:l.texture,transparent:!0,depthTest:!1,depthWrite:!1,side:$n,forceSinglePass:!0}));h.renderOrder=-3,n.add(h),this.picture={mesh:h,decoded:l}}}world;isComing=!1;lines;picture=null;isHandedOn=!1;palette=null;get isEmpty(){return this.picture===null&&this.world.run.column("outline.x").length===0}update(t){if(this.picture!==null){let{mesh:e,decoded:n}=this.picture;this.isComing=n.state==="decoding",e.visible=n.state==="ready",e.material.opacity=t.paper[0]<.5?.25:.55}if(t!==this.palette){this.palette=t,this.lines.clear();let e=this.world.run.column("outline.kind"),n=this.world.run.header.scenery?.credit?.7:1;for(let[s,r]of this.world.linesOf("outline").entries()){let[o,a]=TP[e[s]??0],l=e[s]===EP?t.busy:t.faint;r.slice(1).forEach((c,h)=>this.lines.add(...r[h],0,...c,0,l,o,n*a))}this.lines.send()}}dispose(){this.lines.object.geometry.dispose(),this.picture?.mesh.geometry.dispose(),this.isHandedOn||this.picture?.decoded.texture.dispose()}handOn(){return this.isHandedOn=!0,this.picture?.decoded}};function AP(i){let t={texture:new Gn,state:"decoding"};return createImageBitmap(new Blob([i.slice()])).then(e=>{Object.assign(t.texture,{image:e,flipY:!1,colorSpace:Qn,needsUpdate:!0}),t.state="ready"},()=>{t.state="broken"}),t}var CP=3e3,Fd=class{constructor(t,e,n,s){this.world=t;let{header:r}=t.run,o=[...r.areas??[],...r.marks.filter(({radius:a})=>a>0).map(RP)];this.areas=new Od(o,t.run.space!=="volume",t.middle,n),this.backdrop=new Ud(t,e,n,s?.backdrop??null),this.strokes=new Vs(e)}world;strokes;backdrop;areas;drawn="";reset(){this.drawn=""}dispose(){this.areas.dispose(),this.backdrop.dispose(),this.strokes.object.geometry.dispose()}update(t,e){let{space:n}=this.world.run,s=t.matrix.elements,r=t.selected?.kind==="task"?t.selected.index:-1,o=n==="map"?[t.scale,s[12],s[13],t.width,t.height]:[],a=[r,this.areas.stateAt(t.time),...o].join();this.backdrop.update(e),a!==this.drawn&&(this.drawn=a,this.strokes.clear(),n!=="graph"&&this.backdrop.isEmpty&&this.world.run.column("road.x").length===0&&this.drawGrid(t,e),this.areas.draw(this.strokes,t.time,e),this.drawPrecedences(r,e),this.strokes.send())}drawGrid(t,{line:e}){let{run:n,middle:s,size:[r,o]}=this.world,a=t.matrix.elements,l=n.space==="map",c=l?rc(t.scale,50):rc(12/Math.max(r,o,1e-6),1),h=l?[t.width/t.scale/2,t.height/t.scale/2]:[r/2,o/2],u=l?[-a[12]*h[0],-a[13]*h[1]]:[0,0];for(let[d,f]of[[0,1],[1,0]]){let[p,y]=[u[f]-h[f],u[f]+h[f]],m=Math.ceil((u[d]-h[d]+s[d])/c-1e-6),g=Math.floor((u[d]+h[d]+s[d])/c+1e-6);for(let b=m;b<=g;b++){let T=b*c-s[d],[x,C,A,_]=d===0?[T,p,T,y]:[p,T,y,T];this.strokes.add(x,C,0,A,_,0,e,1,b%5===0?.8:.35)}}}drawPrecedences(t,e){let n=this.world.run.column("edge.from"),s=this.world.run.column("edge.to"),r=this.world.taskPositions,o=n.length>CP?1:12,a=n.length>400?.2:.45;for(let l=0;l<n.length&&this.world.placedTasks.length>0;l++){let c=n[l]===t||s[l]===t,[h,u]=[3*n[l],3*s[l]];if(Number.isNaN(r[h]+r[u]))continue;let d=f=>{let p=o===1?f:f*f*(3-2*f);return[r[h]+f*(r[u]-r[h]),r[h+1]+p*(r[u+1]-r[h+1]),r[h+2]]};for(let f=0;f<o;f++)this.strokes.add(...d(f/o),...d((f+1)/o),c?e.busy:e.faint,c?2.2:1.2,c?1:a)}}};function RP({name:i,at:t,radius:e}){let n=t.map(r=>r-e),s=t.map(r=>r+e);return{name:i,form:"sphere",low:n,high:s,isObstacle:!0}}var ac=70,_v=400,_s=6,xv=[0,1,2,3],PP=[2,0,3],IP=[4,5],LP=[5,4],vv=25,bv=1,Bd=100,zd=class{constructor(t,e,n,s){this.world=t;this.setting=e;this.names=n;let{marks:r,areas:o=[]}=t.run.header;this.shown=s?.shown??this.shown,this.marks=[...r,...o].map(({name:l})=>l);let a=[...r.map(({at:l})=>l),...o.map(({form:l,low:c,high:h,corners:u})=>[...u?.find(([,d])=>d===h[1])??[l==="box"?c[0]:(c[0]+h[0])/2,h[1]],t.run.space==="volume"?h[2]:0])];this.markPositions=Float32Array.from(a.flatMap(l=>l.map((c,h)=>c-t.middle[h])))}world;setting;names;marks;markPositions;shown=new Map;covered=new Uint8Array(0);columns=0;tries=0;rows=0;update(t,e,n){let{world:s}=this,{space:r,header:{agents:o,marks:a,areas:l}}=s.run,c=this.shown;this.shown=new Map,this.names.clear();let h=this.coverSigns(t,n),u=Math.min(ac,Math.max(ac*ac/Math.max(h,1),12)),d=(x,C,A=!1)=>{(A||this.shown.size<u)&&this.place(x,t,n,C,A,c.get(`${x.kind} ${x.index}`))},{looks:f,piles:p,tasks:{notes:y,carrier:m},hasRoads:g}=this.setting;y.forEach((x,C)=>d({kind:"note",index:C},e.ink,!0)),t.selected!==null&&y.length===0&&d(t.selected,e.ink,!0),m>=0&&d({kind:"agent",index:m},e.ink,!0),f.prominent.forEach(x=>d({kind:"agent",index:x},e.prominent,this.shown.size<vv));let b=x=>h<=2*ac||s.taskStates[x]==="started",T=s.status.reduce((x,C)=>x+(C===2?1:0),0);this.tries=0;for(let x=0;x<o.length&&T>0&&this.tries<_v;x++)s.status[x]===2&&d({kind:"agent",index:x},e.bad,T<=u);if(this.marks.forEach((x,C)=>{let A=l[C-a.length],_=(p.counts[C]??0)>0;(A===void 0||oc(A,t.time))&&d({kind:"mark",index:C},_?e.ink:e.faint,_&&a.length<u)}),s.run.hasLights&&o.length>ac||g&&h>vv){this.names.send();return}for(let x of c.keys()){let[C,A]=x.split(" ");(C==="agent"&&!p.has(Number(A))||C==="task"&&b(Number(A)))&&d({kind:C,index:Number(A)},C==="agent"?e.ink:e.faint)}this.tries=0;for(let x=0;x<o.length&&this.shown.size<u&&this.tries<_v;x++)s.status[x]<3&&!p.has(x)&&d({kind:"agent",index:x},e.ink);for(let x of r==="graph"?s.placedTasks:[])this.shown.size<u&&b(x)&&d({kind:"task",index:x},e.faint);this.names.send()}coverSigns(t,e){this.columns=Math.ceil(t.width/_s),this.rows=Math.ceil(t.height/_s),this.covered.length!==this.columns*this.rows&&(this.covered=new Uint8Array(this.columns*this.rows)),this.covered.fill(0),t.texts.forEach(h=>this.cover(...h,Bd));let n=0,s=(h,u)=>{let d=va(h,u,t);d!==null&&d.x>=0&&d.y>=0&&d.x<=t.width&&d.y<=t.height&&(n++,this.cover(d.x-.35*e,d.y-.35*e,.7*e,.7*e,bv))},{status:r,positions:o,placedTasks:a,taskPositions:l,run:c}=this.world;return r.forEach((h,u)=>s(o,u)),c.space==="graph"&&a.forEach(h=>s(l,h)),n}place(t,e,n,s,r,o){let{shown:a}=this,l=`${t.kind} ${t.index}`,c=this.textOf(t),h=a.has(l)||c===""?null:this.locate(t,e);if(h===null||h.x<0||h.y<0||h.x>e.width||h.y>e.height)return;this.tries++;let u=this.names.measure(c),d=.5*(r?Math.max(n,22):n)+1,f=[[h.x+d,h.y-no/2],[h.x-d-u,h.y-no/2],[h.x-u/2,h.y+d-2],[h.x-u/2,h.y-d-no+2],[h.x+3,h.y+2],[h.x-2,h.y-no]],p=o===void 0?this.sidesOf(t):[o,...this.sidesOf(t)];for(let y of p){let[m,g]=f[y],b=r?Bd-1:y===o?3*bv:0;if(this.coverAt(m+2,g+3,u-4,no-6)<=b){this.cover(m,g+2,u,no-4,Bd),this.names.add(c,m,g,s,r?1:.85),a.set(l,y);return}}}textOf({kind:t,index:e}){let{header:n}=this.world.run,s=t==="mark"?this.setting.piles.counts[e]??0:0;return(t==="agent"?n.agents[e]:t==="task"?n.tasks[e]:t==="note"?this.setting.tasks.notes[e].text:s>0?`${this.marks[e]}: ${s}`:this.marks[e])??""}locate({kind:t,index:e},n){let{positions:s,taskPositions:r}=this.world;return t==="note"?va(Float32Array.from(this.setting.tasks.notes[e].at),0,n):va(t==="agent"?s:t==="task"?r:this.markPositions,e,n)}sidesOf({kind:t,index:e}){let{header:{marks:n,areas:s},space:r}=this.world.run;if(t==="mark"&&n[e]?.kind==="exit"){let[a,l]=[0,1].map(c=>this.markPositions[3*e+c]/this.world.size[c]);return[Math.abs(a)>Math.abs(l)?a>0?0:1:l>0?3:2,...xv]}return t==="mark"&&r!=="volume"&&s[e-n.length]?.form==="box"?r==="graph"?IP:LP:this.setting.hasQueues?PP:xv}cover(t,e,n,s,r){let o=Math.min(Math.floor((t+n)/_s),this.columns-1),a=Math.min(Math.floor((e+s)/_s),this.rows-1);for(let l=Math.max(Math.floor(e/_s),0);l<=a;l++)for(let c=Math.max(Math.floor(t/_s),0);c<=o;c++)this.covered[l*this.columns+c]=r}coverAt(t,e,n,s){let[r,o]=[Math.floor((t+n)/_s),Math.floor((e+s)/_s)];if(t<0||e<0||r>=this.columns||o>=this.rows)return Bd;let a=0;for(let l=Math.floor(e/_s);l<=o;l++)for(let c=Math.floor(t/_s);c<=r;c++)a+=this.covered[l*this.columns+c];return a}};var Sv=1/1e3,Gd=class{constructor(t){this.world=t;let{run:{header:{marks:e}},middle:n,size:s}=t;this.counts=new Uint32Array(e.length),this.marks=new Int32Array(t.status.length).fill(-1),this.reach=Sv*Math.max(s[0],s[1]),e.forEach(({kind:r,at:o,name:a},l)=>{for(let c of r==="depot"&&a!==""?[-.5,.5]:[])for(let h of[-.5,.5])this.depots.set(this.squareOf(o[0]-n[0]+c*this.reach,o[1]-n[1]+h*this.reach),l)})}world;counts;marks;depots=new Map;reach;update(){let{positions:t,status:e,run:n}=this.world;this.counts.fill(0);for(let s=0;s<e.length&&this.depots.size>0;s++){let r=e[s]<2?this.depots.get(this.squareOf(t[3*s],t[3*s+1]))??-1:-1;this.marks[s]=r,r>=0&&!n.coordinates(s)&&this.counts[r]++}this.counts.forEach((s,r)=>{this.counts[r]=s>1?s:0})}has(t){let e=this.marks[t];return e>=0&&(this.counts[e]>0||this.world.run.coordinates(t))}squareOf(t,e){return Math.floor(t/this.reach)*4/Sv+Math.floor(e/this.reach)}};var Mv=320,DP=550,wv=1200,NP=12,kP=220,Tv=36,Ev=40,Av={message:Mv,lost:Mv,award:DP,crash:wv,recovery:wv/2},Hd=class{constructor(t,e){this.run=t;this.pulses=e?.pulses??[],this.last=e?.last??NaN}run;still=matchMedia("(prefers-reduced-motion: reduce)");pulses;last;get isAnimating(){return this.pulses.length>0}update(t,e){this.pulses=this.pulses.filter(({kind:o,start:a})=>t.now-a<Av[o]);let n=e-this.last,s=t.isPlaying?n>0&&n<.5*t.speed:n!==0,r=t.isPlaying?this.last:e-1.5*this.run.header.tick;this.last=e,s&&(this.addFaults(r,e,t.now),this.addMessages(r,e,t.now))}draw(t,e,n,s,r){for(let{kind:o,from:a,to:l,start:c}of this.pulses){let h=Math.min((s-c)/Av[o],1),[u,d,f]=[n[3*l],n[3*l+1],n[3*l+2]];if(o==="crash"||o==="recovery"){let _=this.still.matches?60:24+130*(1-(1-h)**2);e.add(u,d,f,Qt.halo,_,o==="crash"?r.bad:r.good,1-h);continue}let[p,y,m]=[n[3*a],n[3*a+1],n[3*a+2]],g=_=>[p+_*(u-p),y+_*(d-y),m+_*(f-m)],b=o==="lost"?.5:1,T=this.still.matches?b:Math.min(h*1.3,1)*b,x=this.still.matches?0:Math.max(T-.4,0),C=o==="award"?r.warn:o==="lost"?r.bad:r.busy,A=h>.7?(1-h)/.3:1;o==="award"&&(t.add(p,y,m,u,d,f,C,1.5,.4*A),e.add(u,d,f,Qt.halo,18+22*h,C,A*h)),t.add(...g(x),...g(T),C,o==="award"?4:1.6,0,(o==="award"?1:.7)*A)}}addFaults(t,e,n){let{header:s}=this.run,r=this.run.column("moment.time"),o=this.run.column("moment.kind"),a=this.run.column("moment.agent"),l=this.pulses.filter(({kind:h})=>h==="crash"||h==="recovery").length,c=qe(r,0,r.length,e/s.tick);for(let h=c;h>=0&&r[h]>t/s.tick;h--){let u=s.momentKinds[o[h]];(u==="crash"||u==="recovery")&&a[h]>=0&&l++<NP&&this.pulses.push({kind:u,from:a[h],to:a[h],start:n})}}addMessages(t,e,n){let{header:s}=this.run,r=this.run.column("message.sent"),o=this.run.column("message.received"),a=this.run.column("message.from"),l=this.run.column("message.to"),c=this.run.column("message.kind"),h=s.messageKinds.map(p=>/award|accept/i.test(p)),u=this.pulses.filter(({kind:p})=>p==="award").length,d=this.pulses.filter(({kind:p})=>p==="message"||p==="lost").length,f=qe(r,0,r.length,e/s.tick);for(let p=f;p>=0&&r[p]>t/s.tick;p--){if(a[p]<0||l[p]<0||a[p]===l[p])continue;let y=g=>g.from===a[p]&&g.to===l[p];if(this.pulses.some(g=>y(g)&&n-g.start<kP))continue;let m=h[c[p]]?"award":o[p]===4294967295?"lost":"message";if((m==="award"?u++<Ev:d++<Tv)&&this.pulses.push({kind:m,from:a[p],to:l[p],start:n}),u>Ev&&d>Tv)return}}};function lc(i,t,e,n,s,r){let{run:o}=t,[a,l]=o.rows("path",e),c=o.column("path.time"),h=Math.max(n/o.header.tick,c[a]),u=Math.min(s/o.header.tick,c[l-1]),d=Math.max(Math.min(s,o.header.end)/o.header.tick-h,1),f=y=>r.first+(r.last-r.first)*(y-h)/d,p=qe(c,a,l,h);for(let y=t.placeOf("path",p);p+1<l&&c[p]<u;p++){let m=t.placeOf("path",p+1),[g,b]=[c[p],c[p+1]-c[p]];if(b>0){let[T,x]=[Math.max(g,h),Math.min(g+b,u)],[C,A]=[(T-g)/b,(x-g)/b],[_,E,F]=[m[0]-y[0],m[1]-y[1],m[2]-y[2]];i.add(y[0]+C*_,y[1]+C*E,y[2]+C*F,y[0]+A*_,y[1]+A*E,y[2]+A*F,r.tint,r.width,f(T),f(x),r.dash)}y=m}}function Vd(i,t,e,[n,s],r,o){t.moves[e]&&n<r&&lc(i,t,e,n,Math.min(r,s),{tint:o,width:2.4,first:.9,last:.9}),t.moves[e]&&r<s&&lc(i,t,e,Math.max(r,n),s,{tint:o,width:1.6,first:.7,last:.7,dash:8})}function Cv({run:i},t,e){let[n,s]=i.rows("change",t),r=i.column("change.time"),o=c=>i.header.changeKinds[i.column("change.kind")[c]]==="started",a=qe(r,n,s,e/i.header.tick);if(i.taskAt(t,e)?.kind==="completed")return[i.seconds(r[Math.max(a-1,n)]),i.seconds(r[a])];let l=a+1;for(;l<s&&o(l);)l++;return[o(a)?i.seconds(r[a]):e,l<s?i.seconds(r[l]):1/0]}var OP={future:Qt.dot,open:Qt.taskOpen,awarded:Qt.taskAwarded,started:Qt.taskStarted,done:Qt.taskDone,lost:Qt.taskLost,cancelled:Qt.taskCancelled},Wd=class{constructor(t,e,n,s){this.world=t;this.looks=e;this.sprites=n;this.lines=s}world;looks;sprites;lines;notes=[];carrier=-1;draw(t,e,{selected:n},s,r){let{run:o,taskPositions:a,taskStates:l}=this.world,c=o.space==="graph",h=n?.kind==="task"?n.index:-1,u=o.column("task.placed")[h]===2;for(let d of t){let f=l[d],p=3*d;if(f==="future"&&!c||o.hasLights&&f!=="lost")continue;let y=f==="future"||(f==="done"||f==="cancelled")&&!c;this.sprites.add(a[p],a[p+1],a[p+2],OP[f],y?.65*e:e,this.tintOf(d,s,r),(y?.5:1)*(u&&d!==h?.4:1))}if(this.notes.length=0,this.carrier=h>=0&&!c&&l[h]!=="lost"?this.world.taskAgents[h]:-1,this.carrier>=0&&Vd(this.lines,this.world,this.carrier,Cv(this.world,h,s),s,this.looks.ownTint(this.carrier,r)),u&&this.drawEnds(h,e,this.tintOf(h,s,r),r),!Number.isNaN(a[3*h]??NaN)){let d=3*h;this.sprites.add(a[d],a[d+1],a[d+2],Qt.halo,2*e,r.ink)}}drawHoldings({selected:t},e){let{taskAgents:n,taskPositions:s,positions:r,taskStates:o,placedTasks:a,moves:l}=this.world;for(let c of t===null?[]:a){let h=n[c];(t.kind==="task"?t.index===c&&!l[h]:t.index===h)&&h>=0&&(o[c]==="awarded"||o[c]==="started")&&!Number.isNaN(r[3*h])&&this.lines.add(r[3*h],r[3*h+1],r[3*h+2],s[3*c],s[3*c+1],s[3*c+2],e.warn,1.5,.8,.8,5)}}tintOf(t,e,n){let{run:s,taskStates:r,taskAgents:o}=this.world,a=r[t],l=s.column("task.due")[t]??4294967295;return a==="done"?n.good:a==="future"||a==="cancelled"?n.faint:a==="lost"||e>s.seconds(l)?n.bad:a==="open"?n.warn:this.looks.ownTint(o[t],n)}drawEnds(t,e,n,s){let[r,o]=[this.world.placeOf("task",t),this.world.placeOf("task",t,"to")],[a,l]=this.world.run.header.scenery?.taskEnds??["start","end"];this.lines.add(...r,...o,s.ink,1.2,.6,.6,4),this.sprites.add(...r,Qt.origin,1.3*e,n),this.sprites.add(...o,Qt.destination,1.5*e,n);let c=this.world.run.header.tasks[t];this.notes.push({text:`${c}: ${a}`,at:r},{text:`${c}: ${l}`,at:o})}};var UP=2.5,jm=2e3,FP=100,BP=400,zP=[0,0,0],GP=16,$d=class{constructor(t,e,{surface:n,glyphs:s,depth:r,names:o},a){this.run=t;this.world=new dh(t,e);let l=this.world.status.length;this.looks=new Dd(this.world),this.piles=new Gd(this.world),this.roads=t.column("road.x").length>0?new Nd(this.world):null,this.queues=io.suit(this.world)?new io(this.world):null,this.order=Uint32Array.from({length:l},(p,y)=>y),this.depths=new Float32Array(l),this.ground=new Fd(this.world,n,this.scene,a?.ground??null),this.lines=new Vs(n),this.sprites=new Cd(n,s,r),this.flashes=new Vs(n),this.tasks=new Wd(this.world,this.looks,this.sprites,this.lines);let{looks:c,piles:h,tasks:u}=this,d={looks:c,piles:h,tasks:u,hasRoads:this.roads!==null,hasQueues:this.queues!==null};this.labels=o&&new zd(this.world,d,o,a?.labels??null),this.pulses=new Hd(t,a?.pulses??null),[this.ground.strokes,this.lines,this.flashes,this.sprites,o].filter(p=>p!==null).forEach(({object:p},y)=>{p.renderOrder=y,this.scene.add(p)})}run;scene=new yl;world;ground;lines;sprites;flashes;labels;pulses;looks;piles;tasks;roads;queues;order;depths;palette=qm();get isAnimating(){return this.pulses.isAnimating||this.ground.backdrop.isComing}dispose(){this.ground.dispose(),[this.lines,this.flashes,this.sprites].forEach(({object:t})=>t.geometry.dispose())}readTheme(){this.palette=qm(),this.ground.reset()}update(t){let{lines:e,sprites:n,flashes:s,palette:r}=this,o=Math.min(t.time,this.run.header.end);this.ground.update(t,r),e.clear(),n.clear(),s.clear();let a=this.roads?.vehicleSize(t)??this.sizeFor(t,this.isGraph?40:22);this.isGraph&&this.world.placedTasks.length>0&&this.world.lift(.7*a/t.scale),this.piles.update(),this.queues?.update(t,a),this.roads===null?this.drawLinks():this.roads.drawRoads(e,t,o,r),this.drawTrails(t,o),this.tasks.drawHoldings(t,r),this.drawMarks(),this.tasks.draw(this.queues?.tasks??this.world.placedTasks,this.queues?.size??(this.isGraph?this.sizeFor(t,22):Math.min(13,a+2)),t,o,r),this.queues?.drawLengths(n,r),this.drawAgents(t,a),this.pulses.update(t,o),this.pulses.draw(s,n,this.world.positions,t.now,r),e.send(),n.send(),s.send(),this.labels?.update(t,r,a)}locate(t,e){return va(t.kind==="agent"?this.world.positions:this.world.taskPositions,t.index,e)}pick(t,e,n){let s=null,r=GP,o=(c,h,u)=>{for(let d of h){let f=this.locate({kind:c,index:d},n),p=f===null?1/0:Math.hypot(f.x-t,f.y-e)+u;p<r&&(r=p,s={kind:c,index:d})}};o("agent",this.order,0);let{placedTasks:a,taskStates:l}=this.world;return o("task",this.queues?.tasks??a.filter(c=>this.isGraph||l[c]!=="future"),2),s}get isGraph(){return this.run.space==="graph"}sizeFor(t,e){let{world:n}=this,[s,r]=n.size,o=n.status.length+(this.isGraph?n.placedTasks.length:0),a=Math.max(s,1e-9)*Math.max(r,1e-9)*t.scale**2*t.stretch;return Math.min(Math.max(.4*Math.sqrt(a/Math.max(o,1)),o>jm?5.5:9),e)}drawLinks(){let t=this.run.column("link.from"),e=this.run.column("link.to"),{positions:n,status:s}=this.world,{bad:r,line:o}=this.palette,a=t.length>1e3?.3:.8;for(let l=0;l<t.length;l++){let[c,h]=[3*t[l],3*e[l]],u=s[t[l]]>=2||s[e[l]]>=2;this.lines.add(n[c],n[c+1],n[c+2],n[h],n[h+1],n[h+2],u?r:o,1.3,u?.5:a,u?.5:a,u?6:0)}}drawTrails(t,e){let{world:n,palette:s,looks:r,lines:o}=this,a=Math.min(UP*t.speed,this.run.header.planned/8),l=this.run.hasLights?.25:.55,{scenery:c}=this.run.header,h=c?.coloursAgents===!0&&n.status.length<=FP&&!t.selected,[u,d]=c?.credit?[1.8,.85]:[1,.3];for(let p=0;p<n.status.length&&n.status.length<=jm&&!this.roads;p++)if(n.moves[p]&&n.status[p]<3){let y=r.tint(p,s);lc(o,n,p,e-a,e,{tint:y,width:1.6,first:0,last:l}),h&&lc(o,n,p,e,1/0,{tint:y,width:u,first:d,last:d,dash:8})}let{selected:f}=t;f?.kind==="agent"&&Vd(o,n,f.index,[0,1/0],e,r.ownTint(f.index,s))}drawMarks(){let{middle:t}=this.world;for(let{at:e,kind:n,radius:s}of this.run.header.marks)s===0&&!(n==="exit"&&this.roads)&&this.sprites.add(e[0]-t[0],e[1]-t[1],e[2]-t[2],n==="depot"?Qt.place:Qt.point,n==="depot"?20:14,this.palette.faint)}drawAgents(t,e){let{sprites:n,palette:s,looks:{prominent:r},tasks:{carrier:o}}=this,a=this.world.positions;this.run.space==="volume"&&(this.sortByDepth(t),this.drawHeights(e));let[l,c]=[t.hovered,t.selected].map(u=>u?.kind==="agent"?u.index:-1),h=this.roads?.shift(t)??0;for(let u of this.order){let d=this.piles.has(u)&&u!==c&&u!==l&&u!==o;!Number.isNaN(a[3*u])&&!d&&!r.has(u)&&this.drawAgent(u,e,h)}this.roads?.drawSignals(n,t,Math.min(t.time,this.run.header.end),s),r.forEach(u=>Number.isNaN(a[3*u])||this.drawAgent(u,e,h));for(let[u,d]of[[l,.5],[c,1],[o,.6]])if(!Number.isNaN(a[3*u]??NaN)){let f=3*u;n.add(a[f],a[f+1],a[f+2],Qt.halo,1.4*e+22,s.ink,d)}}drawAgent(t,e,n){let{sprites:s,looks:r}=this,{positions:o,status:a,isWork:l,moves:c,directions:h}=this.world,u=3*t,d=a[t],f=r.tint(t,this.palette);if(d>=2){let x=d===2;s.add(o[u],o[u+1],o[u+2],x?Qt.down:Qt.dot,x?Math.max(1.15*e,16):.5*e,f,x?1:.4);return}if(this.run.hasLights){this.drawLight(t,e,f);return}let p=n>0?n/(Math.hypot(h[u],h[u+1])||1):0,[y,m]=[p*h[u+1],-p*h[u]];if(r.prominent.has(t)){s.add(o[u],o[u+1],o[u+2],Qt.shadow,Math.max(2.4*e,48),f,.55,y,m),s.add(o[u],o[u+1],o[u+2],Qt.prominent,Math.max(1.2*e,20),f,1,y,m);return}let g=d===1||!l,b=r.isSpecial(t),T=a.length>jm&&!this.roads?Qt.plain:xa(r.shapes[t],c[t],g);s.add(o[u],o[u+1],o[u+2],T,b?e+4:e,f,1,y,m,c[t]?h:void 0,u),this.drawCount(t,e,g)}drawCount(t,e,n){let{sprites:s,palette:r,queues:o,world:{positions:a,moves:l}}=this,c=3*t,h=o===null?this.world.held[t]:o.working[t];if(h>(o===null?0:1)&&e>=26&&!l[t]){let u=n?r.paper:r.ink,d=this.looks.shapes[t]%5===3?-.11*e:0;s.add(a[c],a[c+1],a[c+2],nc(h),.62*e,u,1,0,d)}else h>1&&e>17&&s.add(a[c],a[c+1],a[c+2],Ed(h),16,r.ink,1,.45*e,.45*e)}drawLight(t,e,n){let{positions:s,lights:r}=this.world,[o,a,l]=[s[3*t],s[3*t+1],s[3*t+2]];r[t]!==0&&(this.sprites.add(o,a,l,Qt.shadow,2.2*e,n,.7),this.sprites.add(o,a,l,Qt.dot,e+2,zP,.6)),this.sprites.add(o,a,l,Qt.dot,r[t]===0?.6*e:e,n)}sortByDepth(t){let e=t.matrix.elements,n=this.world.positions,{depths:s}=this;for(let r=0;r<s.length;r++)s[r]=e[3]*n[3*r]+e[7]*n[3*r+1]+e[11]*n[3*r+2];this.order.sort((r,o)=>s[o]-s[r])}drawHeights(t){let{positions:e,status:n}=this.world,{ink:s,faint:r}=this.palette;for(let o=0;o<n.length;o++){let a=3*o;n[o]<3&&!Number.isNaN(e[a])&&(this.sprites.add(e[a],e[a+1],0,Qt.shadow,.6*t,s,.3),n.length<=BP&&!this.run.hasLights&&this.lines.add(e[a],e[a+1],0,e[a],e[a+1],e[a+2],r,1,.1,.35))}}};Te.enabled=!1;function Rv(){try{return new bd({antialias:!1,alpha:!1})}catch{return null}}function Pv(){return{matrix:{value:new Ze},extent:{value:new gt},pixel:{value:1},paper:{value:[0,0,0]}}}var Iv=30,HP=34,Ma=12,VP=1.4,Xd=class{constructor(t){this.session=t;if(this.renderer===null){this.element.append("This browser has no WebGL, which draws the world. Everything else works.");return}this.element.prepend(this.renderer.domElement,this.key.canvas),this.renderer.autoClear=!1,this.renderer.domElement.addEventListener("webglcontextrestored",()=>this.redraw()),this.followButton.addEventListener("click",()=>this.toggleFollow()),document.getElementById("whole").addEventListener("click",()=>this.fit())}session;element=document.getElementById("world");frames=0;renderer=Rv();surface=Pv();glyphs={value:ev()};camera=new Pd;key=new kd;keyAt={left:0,top:0};texts=[];middle=new z;size=new z;followButton=document.getElementById("follow");panes=[];shape="";hovered=null;still=null;frame=0;lastDraw=0;update(t){this.renderer!==null&&(t.has("runs")&&this.setRuns(this.session.runs),(t.has("runs")||t.has("layout"))&&this.resize(),this.draw())}fit(){this.camera.mode="world",this.redraw()}toggleFollow(){this.camera.mode=this.camera.mode==="agents"?"free":"agents",this.redraw()}nudge(t,e,n){this.camera.nudge(t,e,n),this.redraw()}copy(t=null){let e=document.createElement("canvas");if(this.renderer===null)return e;let{mode:n}=this.camera;this.still=t,this.camera.mode=t!==null&&n==="free"?"world":n,this.resize(),this.draw();let s=this.renderer.domElement;[e.width,e.height]=[s.width,s.height];let r=e.getContext("2d");r.drawImage(s,0,0);let o=this.surface.pixel.value;r.drawImage(this.key.canvas,this.keyAt.left*o,this.keyAt.top*o);let a=this.element.querySelector(".credit")?.textContent??"";return Object.assign(r,{font:`${11*o}px sans-serif`,textAlign:"right",fillStyle:"grey"}),r.fillText(a,e.width-Ma*o,e.height-Ma*o),this.still=null,e}get wholeSize(){return this.still??{width:this.element.clientWidth,height:this.element.clientHeight}}get time(){return this.still?.time??this.session.time}get paneSize(){let{width:t,height:e}=this.wholeSize;return{width:Math.max(t/Math.max(this.panes.length,1),1),height:Math.max(e,1)}}redraw(){this.renderer!==null&&(this.frame||=requestAnimationFrame(()=>this.draw()))}setRuns(t){if(t.length===0)return;let e=t.map(o=>`${o.header.run.id}-${o.space}`).join(),n=e.split(",")[0]!==this.shape.split(",")[0],s=this.measure(t);if(n&&this.camera.start(t[0]),e===this.shape){this.panes.forEach((o,a)=>{if(s||o.picture.run!==t[a]){let{picture:l,density:c}=o;Object.assign(o,this.paint(t[a],o.names,l)),l.dispose(),c?.dispose()}});return}this.shape=e,this.panes.forEach(o=>{o.controls.dispose(),o.names.dispose(),o.picture.dispose(),o.density?.dispose(),o.element.remove()}),this.panes=t.map((o,a)=>this.addPane(o,a));let r=this.panes[0]?.picture.world;n&&r!==void 0&&av(r)&&(this.camera.mode="agents")}measure(t){let{middle:e,size:n}=ov(t),s=this.middle.clone().sub(e);return this.size.copy(n),this.middle.copy(e),this.camera.target.add(s),this.camera.object.position.add(s),s.length()>0}addPane(t,e){let n=this.session.runs[0].space==="volume",s=document.createElement("div");s.className="pane",s.tabIndex=0,s.role="application",s.ariaLabel=`World of ${t.header.run.name}`,this.element.append(s);let r=new Td(this.camera.object,s);r.target=this.camera.target,r.enableRotate=n,r.screenSpacePanning=!n,r.zoomToCursor=!0,r.zoomSpeed=1.6,r.maxPolarAngle=n?Math.PI*.49:Math.PI,r.mouseButtons={LEFT:n?Si.ROTATE:Si.PAN,MIDDLE:Si.DOLLY,RIGHT:Si.PAN},r.touches={ONE:n?Oi.ROTATE:Oi.PAN,TWO:Oi.DOLLY_PAN},this.camera.object.lookAt(this.camera.target),r.addEventListener("change",()=>{this.camera.mode="free",this.redraw()});let o=new Rd(this.surface),a=new Ld(s,this.session,e),l={element:s,controls:r,hud:a,names:o,...this.paint(t,o,null)};return this.listenTo(l,e),l}paint(t,e,n){let s={middle:this.middle,size:this.size},r={surface:this.surface,glyphs:this.glyphs,depth:this.camera.depth,names:e},o=new $d(t,s,r,n);return{picture:o,density:t.header.density===null?null:new Id(t,o.scene)}}listenTo(t,e){let{element:n}=t,s=null,r=o=>{let a=n.getBoundingClientRect();return t.picture.pick(o.clientX-a.left,o.clientY-a.top,this.viewOf(e))};n.addEventListener("pointerdown",o=>{s=o}),n.addEventListener("pointerup",o=>{if(s!==null&&Math.hypot(o.clientX-s.clientX,o.clientY-s.clientY)<4){let a=o.button===0?r(o):null;this.session.select(a===null?null:{run:e,...a})}s=null}),n.addEventListener("pointermove",o=>{let a=o.buttons===0?r(o):null;(a?.kind!==this.hovered?.item.kind||a?.index!==this.hovered?.item.index)&&(this.hovered=a===null?null:{run:e,item:a},n.classList.toggle("over",a!==null),this.redraw())}),n.addEventListener("pointerleave",()=>{this.hovered=null,this.redraw()}),n.addEventListener("dblclick",()=>this.fit())}resize(){let{width:t,height:e}=this.paneSize,n=this.renderer,s=this.still===null?Math.min(devicePixelRatio,2):2;n.setPixelRatio(s),n.setSize(this.wholeSize.width,this.wholeSize.height),this.surface.pixel.value=s,this.surface.extent.value.set(t*s/2,e*s/2),this.surface.paper.value=[...eo(ge("--paper"))],this.camera.resize(t,e),this.panes.forEach((r,o)=>{r.element.style.left=`${o*t}px`,r.element.style.width=`${t}px`,r.picture.readTheme()}),this.arrangeTexts(t,e,s)}arrangeTexts(t,e,n){let{key:s}=this,r=this.panes[0]?.picture,o=t>VP*e&&r?.run.space!=="graph";r!==void 0&&s.draw(r.world,r.palette,o?0:t-2*Ma,n);let[a,l]=this.still===null?[t<640?Iv+16:Iv,HP]:[0,0],c=Math.min(20,.045*e);this.keyAt={left:Ma,top:o?a+Ma:e-l-s.height},Object.assign(s.canvas.style,{left:`${this.keyAt.left}px`,top:`${this.keyAt.top}px`}),this.texts=[[0,0,t,a],[0,e-l,t,l],[Ma,this.keyAt.top,s.width,s.height]],this.camera.margins={above:a+c+4,below:l+c+4+(o?0:s.height),beside:Math.min(60,.05*t)+(o?s.width:0)}}viewOf(t){let{session:e}=this,{object:n}=this.camera;return n.updateMatrixWorld(),this.surface.matrix.value.multiplyMatrices(n.projectionMatrix,n.matrixWorldInverse),{matrix:this.surface.matrix.value,...this.paneSize,scale:this.camera.scale,stretch:this.camera.stretch,time:this.time,speed:e.speed,isPlaying:e.isPlaying&&this.still===null,now:performance.now(),texts:this.texts,selected:this.selectedIn(t),hovered:this.hovered?.run===t?this.hovered.item:null}}selectedIn(t){let{selection:e,runs:n}=this.session;if(e===null||e.run===t)return e;let s=e.kind==="agent"?"agents":"tasks",r=n[e.run]?.header[s][e.index],o=this.panes[t]?.picture.run.header[s]??[],a=o[e.index]===r?e.index:o.indexOf(r??"");return a<0?null:{kind:e.kind,index:a}}draw(){cancelAnimationFrame(this.frame),this.frame=0,this.frames++;let{session:t}=this,e=this.renderer,{width:n,height:s}=this.paneSize;e.setScissorTest(!1),e.setClearColor(WP.fromArray(this.surface.paper.value)),e.clear(),this.panes.forEach(({picture:r})=>r.world.moveTo(Math.min(this.time,r.run.header.end))),this.aim(),this.panes.forEach(({picture:r,density:o,hud:a},l)=>{let c=this.viewOf(l);r.update(c),o?.update(c.time),e.setViewport(l*n,0,n,s),e.setScissor(l*n,0,n,s),e.setScissorTest(!0),e.render(r.scene,this.camera.object),a.update(r,c,r.run.space==="map"?$P(c.scale):null)}),this.panes.some(({picture:r})=>r.isAnimating)&&!t.isPlaying&&this.redraw()}aim(){let{camera:t,session:e}=this,n=performance.now(),s=e.isPlaying&&this.still===null?(n-this.lastDraw)/1e3:1/0;if(this.lastDraw=n,t.mode==="world")t.fit(new z(0,0,this.size.z/2),this.size);else if(t.mode==="agents"){let r=this.selectedIn(0),o=r?.kind==="agent",a=this.size.clone().multiplyScalar(o?.3:.1);t.follow(this.panes.map(({picture:l})=>l.world),o?r.index:null,a,s)}this.followButton.ariaPressed=String(t.mode==="agents")}},WP=new Re;function $P(i){let t=rc(i,60);if(t<.01)return null;let e=t>=1e3?`${ye(t/1e3)} km`:`${ye(t)} m`;return{pixels:t*i,text:e}}var XP={running:"begun",completed:"ended",failed:"failed",interrupted:"been interrupted"},br=i=>document.getElementById(i),Pe=new Hc(Sg());Q0(()=>Pe.changed("layout"));var cc=new Xd(Pe),qd=new vh(Pe),Ws=new Vc($y(Pe),br("actions"),()=>Pe.changed("layout")),Yd=new pc(Pe,()=>Ws.current,i=>Ws.show(i)),qP=new Wc(Pe,qd,cc),YP=new Yc(Pe,Pe.backend.isServer?()=>Ws.show("what-if"):null),Qm=br("notice"),tg="",wa=i=>{Qm.textContent=i||tg,Qm.classList.toggle("bad",i===""),i!==""&&setTimeout(()=>Qm.textContent===i&&wa(""),6e3)},ZP=()=>{let i=Pe.runs[0],t=i.seconds(i.column("change.time")[0]??0);if(Pe.begin===0&&t>Pe.end/2){Pe.seek(t);for(let e=1-t/Pe.end;e>0&&e<.4;e*=2.2)qd.changeSpeed(-1)}},Lv=!0,KP=new Zc(Pe,{tell(i){i.join(" ")!==tg&&(tg=i.join(" "),wa(""))},opened(){Pe.setSpeed(qd.sensibleSpeed),Pe.isLive?Pe.follow():Pe.seek(Pe.begin),Pe.play(Pe.isLive||!matchMedia("(prefers-reduced-motion: reduce)").matches),Pe.isPlaying&&!Pe.isLive&&ZP(),Lv&&(Lv=!1,Ws.show(yy(Pe.runs[0]))),Yd.apply()},ended(i){let{run:t}=i.header,e=Pe.runs.length>1?`Run ${Ye[Pe.runs.indexOf(i)]}`:"The run";wa(`${e} has ${XP[t.state]}${t.endReason&&`: ${t.endReason}`}.`)}});Pe.listen(i=>{i.has("runs")&&(KP.update(),Ky(Pe)),Ws.isSingle&&i.has("selection")&&Pe.selection!==null&&Ws.current!=="what-if"&&Ws.show("story"),YP.update(i),cc.update(i),qd.update(i),Ws.update(i),Yd.update()});br("copy").before(ky(Pe,cc,wa));br("copy").hidden=["file:","about:"].includes(location.protocol);Yy(Pe,cc);br("theme").addEventListener("click",ey);br("help").addEventListener("click",()=>qP.show());br("copy").addEventListener("click",()=>{let i=Yd.write();navigator.clipboard.writeText(i).then(()=>wa("The link to this view is copied."),()=>wa("The address above leads to this view."))});new ResizeObserver(()=>Pe.changed("layout")).observe(br("world"));Yd.open();Pe.wanted.length===0&&Ws.show("runs");Object.assign(window,{taskswarm:{session:Pe,get frames(){return cc.frames}}});})();
